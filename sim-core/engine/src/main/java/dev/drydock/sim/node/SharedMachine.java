package dev.drydock.sim.node;

import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.Device;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Port;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.processor.Processor;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The cores, the disk and the network card that nodes of many groups share. The nodes are the threads of one process, which competes
 * for the cores as one container does. Times are nanoseconds since the machine was created.
 */
public final class SharedMachine {
    /** The CPU shares that Linux gives by default. */
    private static final long WEIGHT = 1024;

    final NodeThread.Pool jobs = new NodeThread.Pool();
    NodeHost host;

    private final String name;
    private final double speed;
    private final Device device;
    private final Port port;
    private final List<SimNode<?, ?>> nodes = new ArrayList<>();
    private Processor processor;
    private long starvedNanos;

    /** The time that its nodes used on an earlier processor. */
    private long earlierNanos;

    /**
     * Creates a machine without nodes.
     *
     * @param world the simulation of the nodes and of the processor
     * @param processor its cores, on which containers may run too
     * @param speed of a core, relative to the times in {@link CpuSpec}
     */
    public SharedMachine(
            Simulation world, String name, Processor processor, double speed, DiskSpec disk, NetworkSpec network) {
        this.name = name;
        this.speed = speed;
        this.device = new Device(world, disk);
        this.port = new Port(world, network);
        computeOn(processor);
    }

    /** Lets its nodes compute on these cores from now on, such as those of a deployment's containers. */
    public void computeOn(Processor cores) {
        earlierNanos = host == null ? 0 : cpuNanos();
        processor = cores;
        host = new NodeHost(cores.addCrowded(WEIGHT), speed, (throttled, starved) -> starvedNanos += starved);
        nodes.forEach(node -> node.runOn(this));
    }

    /** Returns the control group in which its nodes compute. */
    public ControlGroup controlGroup() {
        return host.group();
    }

    /** Puts a node on it that has not started yet. */
    public void add(SimNode<?, ?> node) {
        nodes.add(node);
        node.runOn(this);
        node.disk().moveTo(device);
        Bandwidth.of(node.network).share(node.index(), port);
    }

    /** Returns the name, such as {@code m1}. */
    public String name() {
        return name;
    }

    /** Returns its nodes, in the order in which they were added. */
    public List<SimNode<?, ?>> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** Returns the number of its cores; 0 if it has as many as are wanted. */
    public double cores() {
        return processor.cores();
    }

    /** Returns the speed of a core. */
    public double speed() {
        return speed;
    }

    /** Returns the processor time of all its nodes together, without that of containers. */
    public long cpuNanos() {
        return earlierNanos + (long) host.group().usedNanos();
    }

    /** Returns the time that all its nodes together have waited for a core, each up to its last event. */
    public long cpuWaitNanos() {
        return starvedNanos;
    }

    /** Returns for how long its disk has been writing. */
    public long diskNanos() {
        return device.busyNanos();
    }

    /** Returns the part of {@link #diskNanos} that larger batches would not save. */
    public long diskUsedNanos() {
        return device.usedNanos();
    }

    /** Returns the number of its disk's syncs. One may cover many nodes. */
    public long diskSyncs() {
        return device.syncs();
    }

    /** Returns for how long its card has been sending; 0 without a bandwidth. */
    public long cardNanos() {
        return port.busyNanos();
    }

    /** Adds up the bytes that each of its nodes has sent through a card. */
    public long sentBytes() {
        return nodes.stream()
                .mapToLong(node -> Bandwidth.of(node.network).sentBytes(node.index()))
                .sum();
    }
}
