package dev.drydock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.NodeId;
import dev.drydock.testing.WatchAudit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that Raft's laws watch all that they read. */
class WatchedLawsTest {
    private static final int PROBE_EVERY = 20;

    /** Sees every step, and fails if its law should have watched one that it does not. */
    private static final class Audited implements Invariant<RaftState> {
        private final Invariant<RaftState> law;
        private final Map<NodeId, RaftState> earlier = new TreeMap<>();
        private int steps;

        Audited(Invariant<RaftState> law) {
            this.law = law;
        }

        @Override
        public String name() {
            return law.name();
        }

        @Override
        public Optional<String> started(NodeId node, RaftState state) {
            earlier.put(node, state);
            return law.started(node, state);
        }

        @Override
        public Optional<String> stepped(NodeId node, RaftState before, RaftState after) {
            WatchAudit<RaftState> audit = new WatchAudit<>(
                    law,
                    (one, next) ->
                            law.watches().map(watch -> watch.sees(one, next)).orElse(true),
                    (one, next) -> law.stepped(node, one, next));
            Optional<String> broken = audit.step(before, after);
            if (++steps % PROBE_EVERY == 0) {
                audit.probe(after, earlier.put(node, after));
            }
            return broken;
        }
    }

    @Test
    @Tag("simulation")
    void noLawMissesAChange() {
        List<Invariant<RaftState>> laws = new RaftProvider()
                .invariants().stream().<Invariant<RaftState>>map(Audited::new).toList();
        Group<RaftState, RaftMessage> group = RaftWords.group(3, new Raft(Steps.PLAIN.withSnapshots(4, 2, 64)), laws);
        new RandomSchedule(group, RaftWords.ODDS, 1).run(2_000);
        assertThat(group.violations()).isEmpty();
        assertThat(group.acknowledged()).isGreaterThan(5);
    }
}
