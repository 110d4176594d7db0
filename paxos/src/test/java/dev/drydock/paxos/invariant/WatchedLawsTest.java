package dev.drydock.paxos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.check.schedule.Word;
import dev.drydock.paxos.FamilyWords;
import dev.drydock.paxos.fast.FastTimer;
import dev.drydock.paxos.fast.FastWords;
import dev.drydock.paxos.multi.MultiPaxosTimer;
import dev.drydock.paxos.multi.MultiPaxosWords;
import dev.drydock.paxos.synod.SynodTimer;
import dev.drydock.paxos.synod.SynodWords;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.TimerName;
import dev.drydock.testing.WatchAudit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Checks that the laws of the family watch all that they read, and that their memory does not grow with a run. */
class WatchedLawsTest {
    private static final List<String> SMALL = List.of("small");
    private static final List<String> SMALL_MULTI = List.of("window=3", "snapshot-every=4");

    /** Sees every step, and fails if its law should have watched one that it does not. */
    private static final class Audited<S> implements Invariant<S> {
        private static final int PROBE_EVERY = 20;

        private final Invariant<S> law;
        private final Map<NodeId, S> earlier = new TreeMap<>();
        private int steps;

        Audited(Invariant<S> law) {
            this.law = law;
        }

        @Override
        public String name() {
            return law.name();
        }

        @Override
        public Optional<String> started(NodeId node, S state) {
            earlier.put(node, state);
            return law.started(node, state);
        }

        @Override
        public Optional<String> stepped(NodeId node, S before, S after) {
            WatchAudit<S> audit = new WatchAudit<>(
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
    void noLawMissesAChange() {
        audit(
                new SynodWords(),
                SMALL,
                Odds.STANDARD.withTimer(SynodTimer.BACKOFF, 15).withTimer(SynodTimer.RETRANSMIT, 8));
        audit(
                new FastWords(),
                SMALL,
                Odds.STANDARD
                        .withTimer(FastTimer.COORDINATOR, 4)
                        .withTimer(FastTimer.HEARTBEAT, 20)
                        .withTimer(FastTimer.RETRANSMIT, 8));
        audit(
                new MultiPaxosWords(),
                SMALL_MULTI,
                Odds.STANDARD.withTimer(MultiPaxosTimer.LEADER, 7).withTimer(MultiPaxosTimer.HEARTBEAT, 40));
    }

    private static <S, M extends Message> void audit(FamilyWords<S, M> words, List<String> options, Odds odds) {
        List<Invariant<S>> laws = words.provider().invariants().stream()
                .<Invariant<S>>map(Audited::new)
                .toList();
        Group<S, M> group = new Group<>(3, words.protocol(options), laws, words);
        new RandomSchedule(group, odds, 1).run(1_500);
        assertThat(group.violations()).isEmpty();
        assertThat(group.acknowledged()).isGreaterThan(5);
    }

    @Test
    void lawsRememberNoMoreAfterALongRun() {
        assertFlat(new SynodWords(), SMALL, List.of());
        assertFlat(new FastWords(), SMALL, List.of(FastTimer.COORDINATOR));
        assertFlat(new MultiPaxosWords(), SMALL_MULTI, List.of(MultiPaxosTimer.LEADER));
    }

    private static <S, M extends Message> void assertFlat(
            FamilyWords<S, M> words, List<String> options, List<TimerName> election) {
        List<Invariant<S>> laws = words.provider().invariants();
        Group<S, M> group = new Group<>(3, words.protocol(options), laws, words);
        group.startAll();
        election.forEach(timer -> group.timeout(1, timer));
        group.deliverAll();
        write(group, 1, 24);
        int remembered = entries(WatchAudit.memory(laws));
        write(group, 25, 216);
        assertThat(group.acknowledged()).isEqualTo(216);
        assertThat(entries(WatchAudit.memory(laws))).isEqualTo(remembered);
    }

    private static void write(Group<?, ?> group, int first, int last) {
        for (int sequence = first; sequence <= last; sequence++) {
            group.request(1, new ClientRequest(new RequestId(1, sequence), Word.write("x")));
            group.deliverAll();
        }
    }

    /** Counts the leaves of nested lists; also those that are null, since they take room. */
    private static int entries(Object memory) {
        return memory instanceof Collection<?> all
                ? all.stream().mapToInt(WatchedLawsTest::entries).sum()
                : 1;
    }
}
