package dev.drydock.sim.cluster;

import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Outcome;
import dev.drydock.record.workload.WorkloadOperation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Polls every log at one node, from offset 0 to its last known message. Polls may be stale, so it goes round the unfinished
 * logs until they have brought nothing new for some time.
 */
final class FinalPolls {
    /** A node may call a service for each message, so a poll of all keys could exceed the timeout. */
    private static final int KEYS_AT_ONCE = 8;

    private static final long PAUSE_NANOS = 200_000_000;
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    private record Position(String key, long next) {}

    private final Cluster<?, ?> cluster;
    private final FinalReads reads;
    private final int node;
    private final Map<String, Long> lastOffsets;
    private final Deque<Position> open = new ArrayDeque<>();

    private long lastNews;

    /** Since the last news: the keys that were polled, the polls that failed, and those that the network lost. */
    private int inVain;

    private int failures;
    private int losses;

    FinalPolls(Cluster<?, ?> cluster, FinalReads reads, int node) {
        this.cluster = cluster;
        this.reads = reads;
        this.node = node;
        this.lastOffsets = cluster.store.clients.lastOffsets();
        this.lastNews = cluster.simulation.now();
        lastOffsets.keySet().forEach(key -> open.add(new Position(key, 0)));
    }

    void poll() {
        if (open.isEmpty()) {
            reads.finish(node, true, false);
            return;
        }
        Map<String, Long> from = new TreeMap<>();
        while (from.size() < KEYS_AT_ONCE && !open.isEmpty()) {
            Position position = open.remove();
            from.put(position.key(), position.next());
        }
        reads.send(node, new WorkloadCommand.Poll(from), (poll, lost) -> {
            boolean news = advance(from, poll);
            boolean ok = poll.outcome() == Outcome.OK;
            lastNews = news ? cluster.simulation.now() : lastNews;
            inVain = news ? 0 : inVain + (ok ? from.size() : 0);
            failures = ok ? 0 : failures + (lost ? 0 : 1);
            losses = ok ? 0 : losses + (lost ? 1 : 0);
            goOn(ok, lost);
        });
    }

    /** Puts the unfinished keys back, and returns true if the poll has brought any of them further. */
    private boolean advance(Map<String, Long> from, WorkloadOperation poll) {
        boolean news = false;
        for (Map.Entry<String, Long> asked : from.entrySet()) {
            long next = asked.getValue();
            if (poll.result() instanceof WorkloadResult.Polled polled) {
                for (WorkloadResult.Entry entry : polled.messages().getOrDefault(asked.getKey(), List.of())) {
                    next = Math.max(next, entry.offset() + 1);
                }
            }
            news |= next > asked.getValue();
            if (next <= lastOffsets.get(asked.getKey())) {
                open.add(new Position(asked.getKey(), next));
            }
        }
        return news;
    }

    private void goOn(boolean ok, boolean lost) {
        boolean late = cluster.simulation.now() - lastNews >= PATIENCE_NANOS;
        boolean triedEnough = failures >= FinalReads.TRIES || inVain >= FinalReads.TRIES * open.size();
        if (!ok && lost && !reads.mayRepeatAfter(losses)) {
            reads.finish(node, false, true);
        } else if (late && triedEnough) {
            reads.finish(node, false, false);
        } else {
            cluster.simulation.timer(this::poll).arm(open.isEmpty() || (ok && inVain < open.size()) ? 0 : PAUSE_NANOS);
        }
    }
}
