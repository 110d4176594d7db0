package dev.drydock.sim.node;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Message;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.Optional;

/** Draws the processor time, in nanoseconds, that one node needs to move data to and from the network, and to its disk. */
record TransferCosts(CpuSpec cpu, RandomStream random) {
    /** Returns null if there are no such costs. */
    static TransferCosts of(CpuSpec cpu, Simulation simulation, String node) {
        return isSet(cpu.perSend()) || isSet(cpu.perEntry()) || isSet(cpu.perKiB()) || isSet(cpu.perSync())
                ? new TransferCosts(cpu, simulation.stream("transfers/" + node))
                : null;
    }

    private static boolean isSet(Optional<Distribution> time) {
        return time.isPresent() && time.get().mean() > 0;
    }

    long ofBatch() {
        return draw(cpu.perSync(), 1);
    }

    long ofSending(int bytes, int entries) {
        return draw(cpu.perSend(), 1) + ofContent(bytes, entries);
    }

    /** Returns the time for what a message or a request holds. */
    long ofReceiving(Object input) {
        return input instanceof Message message
                ? ofContent(message.bytes(), message.carriedEntries())
                : ofContent(((ClientRequest) input).bytes(), 0);
    }

    private long ofContent(int bytes, int entries) {
        return draw(cpu.perKiB(), bytes / 1024.0) + draw(cpu.perEntry(), entries);
    }

    private long draw(Optional<Distribution> time, double times) {
        return time.isEmpty() || times <= 0
                ? 0
                : (long) Math.min(time.get().sample(random) * times, (double) Distribution.LONGEST);
    }
}
