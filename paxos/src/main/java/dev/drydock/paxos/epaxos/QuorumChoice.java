package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.EPaxosMessage.Ping;
import dev.drydock.paxos.epaxos.EPaxosMessage.Pong;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Chooses the quorums of a thrifty replica: the nearest of the peers that answer its pings in time. Repeated messages go to
 * all peers, so neither safety nor progress depends on the choice.
 *
 * <p>Distance is the shortest round trip so far. By the latest one, all replicas would rush to whichever peer had the
 * shortest queue.
 */
final class QuorumChoice {

    /** Peers whose round trips differ by no more are equally near. */
    private static final long TIE_NANOS = 1_000_000;

    /** Longer than any round trip, with room for sums. */
    private static final long UNKNOWN = Long.MAX_VALUE / 4;

    /** A peer is late if it answers this fraction of {@code resend} after a fast quorum. */
    private static final int GRACES_PER_RESEND = 8;

    private final EPaxosOptions options;
    private final Timeouts timeouts;

    QuorumChoice(EPaxosOptions options, Timeouts timeouts) {
        this.options = options;
        this.timeouts = timeouts;
    }

    void start(Step step) {
        if (options.thrifty()) {
            List<Long> unknown = List.copyOf(Collections.nCopies(step.replicas().size(), UNKNOWN));
            update(
                    step,
                    Thrift.NONE
                            .withRoundTrips(unknown)
                            .withDelays(List.copyOf(Collections.nCopies(unknown.size(), 0L))));
            beginRound(step);
        }
    }

    /** Ends the last round of pings, and reads the clock for the next. */
    void beginRound(Step step) {
        if (options.thrifty()) {
            choose(step);
            update(step, step.state().thrift().withPingDue(true));
            step.effects().readClock();
        }
    }

    /** Answers at once, which shows the distance, and again after the pending writes, which shows a stalled disk. */
    void onPing(Step step, NodeId from, Ping ping) {
        step.explain(() -> "answers the ping with which " + from + " looks for its nearest quorum");
        step.send(from, new Pong(ping.sentAt(), false));
        step.effects().awaitPersisted();
        step.send(from, new Pong(ping.sentAt(), true));
    }

    void onPong(Step step, NodeId from, Pong pong) {
        Thrift thrift = step.state().thrift();
        if (pong.sentAt() != thrift.pingedAt()) {
            step.explain(() -> "ignores the answer of " + from + " to an earlier ping");
        } else if (pong.ready()) {
            step.explain(() -> "notes that " + from + " can be part of its quorum");
            long ready = thrift.ready() | step.bit(from);
            update(step, thrift.withReady(ready));
            if (Long.bitCount(ready) == step.replicas().fastQuorum() - 1) {
                long grace = options.resend().toNanos() / GRACES_PER_RESEND;
                step.effects().setTimer(EPaxosTimer.PING, grace, grace);
            }
        } else {
            step.explain(() -> "measures its round trip to " + from);
            update(step, thrift.withUntimed(thrift.untimed() | step.bit(from)));
            step.effects().readClock();
        }
    }

    void onClockReading(Step step, long nanos) {
        Thrift thrift = step.state().thrift();
        List<Long> shortest = new ArrayList<>(thrift.roundTrips());
        List<Long> delays = new ArrayList<>(thrift.delays());
        for (int place = 0; place < shortest.size(); place++) {
            if ((thrift.untimed() & 1L << place) != 0 && nanos >= thrift.pingedAt()) {
                shortest.set(place, Math.min(shortest.get(place), nanos - thrift.pingedAt()));
                delays.set(place, nanos - thrift.pingedAt() - shortest.get(place));
            }
        }
        ThriftBuilder timed = thrift.with()
                .roundTrips(List.copyOf(shortest))
                .delays(List.copyOf(delays))
                .untimed(0);
        if (thrift.pingDue()) {
            step.effects().cancelTimer(EPaxosTimer.PING);
            step.sendToPeers(new Ping(nanos));
            timed.pingDue(false).pingedAt(nanos).ready(0);
        }
        update(step, timed.build());
    }

    /** Chooses among the peers that have answered. If one of the old quorums has not, commands must not wait for it. */
    void onPingTimeout(Step step) {
        Thrift before = step.state().thrift();
        choose(step);
        long spared = step.state().thrift().sparedFast();
        step.explain(() -> EPaxosReasons.choosesQuorum(step.replicas().in(~spared & ~step.self())));
        long missed = ~(before.sparedFast() & before.sparedSlow()) & ~before.ready() & ~step.self();
        if (before.sparedSlow() != 0 && !step.replicas().in(missed).isEmpty()) {
            timeouts.repeatAll(step);
        }
    }

    private static void choose(Step step) {
        update(
                step,
                step.state()
                        .thrift()
                        .with()
                        .sparedFast(spared(step, step.replicas().fastQuorum() - 1))
                        .sparedSlow(spared(step, step.replicas().slowQuorum() - 1))
                        .build());
    }

    /**
     * Returns all but this number of the nearest peers; none if too few are ready. Of equally near peers, each replica
     * takes those that follow it in the group, so that all get the same load.
     */
    private static long spared(Step step, int needed) {
        Thrift thrift = step.state().thrift();
        List<Integer> ready = new ArrayList<>();
        for (int ahead = 1; ahead < step.replicas().size(); ahead++) {
            int place = (step.replicas().place() + ahead) % step.replicas().size();
            if ((thrift.ready() & 1L << place) != 0) {
                ready.add(place);
            }
        }
        if (needed == 0 || ready.size() < needed) {
            return 0;
        }
        long farthest = farthest(thrift, ready, needed);
        ready.removeIf(place -> thrift.roundTrips().get(place) > farthest);
        long chosen = 0;
        for (int place : ready.subList(0, needed)) {
            chosen |= 1L << place;
        }
        return ~chosen;
    }

    /**
     * Returns the longest round trip that is as good as those of the nearest peers. Differences below the median delay in
     * queues mean nothing, and replies that arrive together are timed one after the other.
     */
    private static long farthest(Thrift thrift, List<Integer> ready, int needed) {
        List<Long> roundTrips =
                ready.stream().map(thrift.roundTrips()::get).sorted().toList();
        List<Long> delays = ready.stream().map(thrift.delays()::get).sorted().toList();
        long farthest = roundTrips.get(needed - 1) + delays.get((delays.size() - 1) / 2);
        for (long next : roundTrips) {
            if (next > farthest && next <= farthest + TIE_NANOS) {
                farthest = next;
            }
        }
        return farthest;
    }

    private static void update(Step step, Thrift changed) {
        step.become(step.state().withThrift(changed));
    }
}
