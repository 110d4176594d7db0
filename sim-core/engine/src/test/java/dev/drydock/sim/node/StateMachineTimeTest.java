package dev.drydock.sim.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.RequestId;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.node.Script.Text;
import dev.drydock.sim.node.Script.Timer;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StateMachineTimeTest {
    private static final long MICRO = 1_000;
    private static final ClientRequest PUT = new ClientRequest(new RequestId(0, 1), new KeyValueCommand.Put("k", "v"));

    /** Applies in 100 us, takes a snapshot in 1 ms and restores one in 2 ms, with 1 us for each byte. */
    private final Script script = new Script(
            DiskSpec.INSTANT,
            new CpuSpec(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    micros(100),
                    micros(1_000),
                    micros(2_000),
                    OptionalLong.of(1_000_000)),
            ClockSpec.TRUE);

    private static Optional<Distribution> micros(long time) {
        return Optional.of(Distribution.constant(time * MICRO));
    }

    @Test
    void inputsWaitOnlyForTheEntryThatIsBeingApplied() {
        script.onInput = (input, effects) -> {
            if (input instanceof Input.Request<Text>) {
                effects.setTimer(Timer.A, 50 * MICRO, 50 * MICRO);
                effects.applyAndReply(1, PUT);
                effects.apply(2, PUT);
                effects.readClock();
            }
        };
        script.node.start();
        script.request(0, PUT);
        script.receive(10 * MICRO, "a");
        script.simulation.run();
        assertThat(script.inputs).containsExactly("0 us: request", "0 us: clock 0", "100 us: a", "100 us: A");
        assertThat(script.heard).singleElement().asString().startsWith("100 us: ");
    }

    @Test
    void snapshotsTakeLongerWithTheirSizeAndACrashEndsTheWork() {
        List<Bytes> taken = new ArrayList<>();
        script.onInput = (input, effects) -> {
            if (input instanceof Input.Request<Text>) {
                effects.takeSnapshot(1);
            } else if (input instanceof Input.SnapshotTaken<Text>(long token, Bytes data)) {
                taken.add(data);
                effects.restore(data);
            }
        };
        script.node.start();
        script.request(0, PUT);
        script.receive(MICRO, "a");
        script.request(10_000 * MICRO, PUT);
        script.receive(10_001 * MICRO, "lost");
        script.node.crash(false);
        script.node.start();
        script.receive(10_002 * MICRO, "b");
        script.simulation.run();
        assertThat(taken.getFirst().size()).isPositive();
        assertThat(script.inputs)
                .contains((3_000 + 2 * taken.getFirst().size()) + " us: a")
                .endsWith("10000 us: snapshot 1", "10002 us: b");
    }
}
