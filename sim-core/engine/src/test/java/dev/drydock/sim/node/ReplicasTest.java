package dev.drydock.sim.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.Start;
import dev.drydock.sim.disk.DiskSpec;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ReplicasTest {
    private final Replicas replicas = new Replicas(2);

    private Map<String, Double> measures(boolean led) {
        Map<String, Double> measures = new TreeMap<>();
        replicas.measure(led, node -> true, measures);
        return measures;
    }

    @Test
    void whatWasNotMeasuredHasNoValue() {
        assertThat(measures(true)).isEmpty();
        replicas.applies(0, 1);
        assertThat(measures(false)).isEmpty();
        assertThat(measures(true)).containsOnlyKeys("follower.lag", "follower.lagAtEnd");
    }

    @Test
    void aReceivedSnapshotBringsAFollowerUpToItsLastEntry() {
        replicas.applies(0, 40);
        replicas.takes(0, Bytes.of((byte) 1));
        replicas.applies(0, 43);
        replicas.restores(0, Bytes.of((byte) 1), false);
        replicas.restores(1, Bytes.of((byte) 1), true);
        assertThat(measures(true))
                .isEqualTo(Map.of(
                        "follower.lag", 43.0, "follower.lagAtEnd", 3.0, "snapshots.taken", 1.0, "snapshots.sent", 1.0));
        replicas.markWarmup();
        assertThat(measures(true)).containsEntry("follower.lag", 3.0).containsEntry("snapshots.sent", 0.0);
    }

    @Test
    void anExceptionHaltsANodeOnlyAfterADiskHasForgotten() {
        Script script = new Script(DiskSpec.INSTANT, CpuSpec.INSTANT, ClockSpec.TRUE);
        script.onStart = (start, effects) -> effects.persist(new Script.Line("x"));
        script.onInput = (input, effects) -> {
            throw new IllegalStateException("impossible");
        };
        script.node.start();
        assertThatThrownBy(() -> script.receive(0, "a")).hasMessage("impossible");
        script.node.wipe();
        script.node.start();
        assertThat(script.starts.getLast()).isEqualTo(script.starts.getFirst());
        assertThat(script.starts.getLast().condition()).isEqualTo(Start.Condition.INTACT);
        script.receive(1, "b");
        assertThat(script.node.isHalted()).isTrue();
    }
}
