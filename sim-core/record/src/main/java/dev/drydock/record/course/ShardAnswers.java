package dev.drydock.record.course;

import dev.drydock.record.Action;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows in constant memory whether each shard answers. The {@link OperationStats} of all operations cannot show that, since
 * the other shards go on answering. Shards are indexed from 0.
 */
public final class ShardAnswers {
    private static final long NEVER = -1;

    private final Window window;
    private final boolean countsFirstWait;
    private final Shard[] shards;
    private Outage longest = Outage.NONE;
    private int worst;
    private boolean rescued;

    private long answers;

    /** Operations that were given up before the last answer of their shard. */
    private long passingLosses;

    private static final class Shard {
        final Stall all = new Stall("operation");
        final Stall writes = new Stall("write");
        final Stall reads = new Stall("read");
        int waiting;
        long losses;
        long lastAnswer = NEVER;
        long lastEnd;

        /** Since when operations have gone without an answer. */
        long since = Outage.NEVER;

        /** The last pause in which no operation was waiting, after one was given up. */
        long idle;
    }

    /** @param running true if the shards are at work at time 0, so that an outage can begin before their first answer */
    public ShardAnswers(int count, Window window, boolean running) {

        this.window = window;
        this.countsFirstWait = running || window.warmupNanos() > 0;
        this.shards = new Shard[count];
        Arrays.setAll(shards, any -> new Shard());
    }

    /** Records the start of an operation. */
    public void invoked(int index, long now) {
        Shard shard = shards[index];
        shard.since = Math.min(shard.since, now);
        if (shard.waiting == 0 && shard.losses > 0) {
            shard.idle = now - shard.lastEnd;
        }
        shard.waiting++;
    }

    /** Records the end of an operation. */
    public void ended(int index, long now, Operation operation) {
        Shard shard = shards[index];
        boolean answered = operation.outcome() == Outcome.OK || OperationStats.isRefused(operation);
        shard.all.add(operation.intendedNanos(), now, answered ? Outcome.OK : Outcome.INFO);
        if (!(operation.action() instanceof Action.Cas)) {
            (operation.action() instanceof Action.Read ? shard.reads : shard.writes)
                    .add(operation.intendedNanos(), now, operation.outcome());
        }
        if (answered && (countsFirstWait || shard.lastAnswer != NEVER)) {
            // A shard with few operations may have recovered long before the next one came.
            count(index, rescued ? Outage.NEVER : now - shard.idle);
        }
        shard.waiting--;
        shard.lastEnd = now;
        shard.idle = 0;
        if (answered) {

            answers++;
            passingLosses += shard.losses;
            shard.losses = 0;
            shard.lastAnswer = now;
            shard.since = shard.waiting > 0 ? now : Outage.NEVER;
        } else {
            shard.losses++;
        }
    }

    /** See {@link OperationStats#markRescued}. */
    public void markRescued() {
        rescued = true;
    }

    private void count(int shard, long answer) {
        Outage next = longest.with(Math.max(shards[shard].since, window.warmupNanos()), answer, window.endNanos());
        worst = next.nanos() > longest.nanos() ? shard : worst;
        longest = next;
    }

    /** Replaces the outage that is to be explained by that of the worst shard. */
    public void record(OperationCauses causes, Recording recording) {
        causes.outageIsOf(worst);
        recording.outage(OperationCauses.OPERATIONS, Measures.OUTAGE, longest);
    }

    /** Returns when a shard last answered; -1 if it never has. */
    public long lastAnswer(int shard) {
        return shards[shard].lastAnswer;
    }

    /** Says how a shard has stopped answering since some time after this one; empty if it has not, or if chance explains it. */
    public Optional<String> stallAfter(int index, long time) {
        Shard shard = shards[index];
        return Stream.of(shard.all, shard.writes, shard.reads)
                .filter(stall -> stall.lastsAfter(time, usualLoss(), shards.length))
                .findFirst()
                .map(Stall::words);
    }

    /** Returns true if a shard may have stopped answering after this time, even if too few operations were lost to tell. */
    public boolean isInDoubtAfter(int index, long time) {
        return shards[index].all.mayLastAfter(time, usualLoss(), shards.length);
    }

    private double usualLoss() {
        return passingLosses / (double) Math.max(1, answers + passingLosses);
    }

    /** Makes the outage that of the worst shard, and removes the times that the answer of any shard would end. */
    public void measure(Map<String, Double> measures) {
        for (int shard = 0; shard < shards.length; shard++) {
            count(shard, Outage.NEVER);
        }
        measures.computeIfPresent(Measures.OUTAGE, (name, ofAll) -> (double) longest.nanos());
        measures.remove(Measures.UNAVAILABILITY);
        measures.remove(Measures.RECOVERY);
    }

    /** Adds the outage if it had not ended with the load, after {@link #measure}. */
    public void censored(Map<String, Double> measures, Map<String, Double> times) {
        if (longest.open() && measures.containsKey(Measures.OUTAGE)) {
            times.put(Measures.OUTAGE, (double) longest.nanos());
        }
    }
}
