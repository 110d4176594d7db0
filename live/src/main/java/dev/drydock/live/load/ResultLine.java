package dev.drydock.live.load;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.Symptom;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/** One line of a generator's result. Times are nanoseconds since the start of the run. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "line")
@JsonSubTypes({
    @JsonSubTypes.Type(value = ResultLine.Head.class, name = "head"),
    @JsonSubTypes.Type(value = ResultLine.Ran.class, name = "operation"),
    @JsonSubTypes.Type(value = ResultLine.Arrived.class, name = "request"),
    @JsonSubTypes.Type(value = ResultLine.Latencies.class, name = "latencies")
})
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
sealed interface ResultLine {

    /**
     * The first line.
     *
     * @param of {@code operations} or {@code requests}
     * @param valueBytes length of written values
     * @param lateness how late operations were started, as a histogram of nanoseconds
     * @param notes for readers of the run's record
     * @param heldBack true if requests waited for a free connection
     */
    record Head(String of, int valueBytes, String lateness, List<String> notes, boolean heldBack)
            implements ResultLine {
        private static final long TOLERABLE_NANOS = 1_000_000;

        /** Creates the first line for the generator's results so far. On its loop. */
        static Head of(String what, int valueBytes, LoadLoop loop) {
            Histogram late = loop.lateness();
            List<String> notes = new ArrayList<>();
            if (late.getValueAtPercentile(99) > TOLERABLE_NANOS) {
                notes.add(String.format(
                        Locale.ROOT,
                        "The load generator itself was late: it started 1 %% of the %s more than %.1f ms late, and one"
                                + " %.1f ms late. Latencies are measured from the intended start, so they"
                                + " include this delay.",
                        what,
                        late.getValueAtPercentile(99) / 1e6,
                        late.getMaxValue() / 1e6));
            }
            return new Head(what, valueBytes, LatencyTable.text(late), notes, loop.connections.ranOut());
        }
    }

    /**
     * An operation.
     *
     * @param number of the operation in its process, from 1; the written value is derived from it
     * @param key its number
     * @param seen value that it read or expected, without padding up to {@link Head#valueBytes}; null if it is in
     *     {@code text} or there is none
     * @param text value that it read or expected, if it is not a padded one
     * @param ended when it ended for its client
     * @param attempts at least 1
     * @param proof true for the final reads after the run
     * @param failures null if no attempt failed
     */
    record Ran(
            int process,
            int number,
            Kind kind,
            int key,
            String seen,
            String text,
            long intended,
            long invoked,
            long ended,
            Outcome outcome,
            int attempts,
            boolean proof,
            List<FailedAttempts> failures)
            implements ResultLine {

        /** Converts an operation; one in progress counts as given up now. */
        static Ran of(StartedOperation operation, int valueBytes, long now, boolean proof) {
            String shortened = operation.seen == null ? null : Padding.shorten(operation.seen, valueBytes);
            long ended = operation.ended == Long.MAX_VALUE ? Math.max(now, operation.invoked) : operation.ended;
            return new Ran(
                    operation.process,
                    operation.number,
                    operation.kind,
                    operation.key,
                    shortened,
                    shortened == null ? operation.seen : null,
                    operation.intended,
                    operation.invoked,
                    ended,
                    operation.outcome,
                    Math.max(1, operation.attempts),
                    proof,
                    operation.failures == null ? null : List.copyOf(operation.failures));
        }
    }

    /**
     * A request to a service.
     *
     * @param arrived intended arrival
     * @param sent when it was written to a connection, or would have been
     * @param ended when it ended; -1 if it never did
     * @param waited how long it waited at servers, according to the answer; if it never ended, how long its client waited
     * @param attempts number of attempts sent to servers, according to the answer
     * @param server the server that answered, according to the answer; null if missing
     * @param balancer number of the balancer that received it
     * @param symptom null if it succeeded
     * @param id under which its calls are reported
     */
    record Arrived(
            long arrived,
            long sent,
            long ended,
            Ended how,
            long waited,
            int attempts,
            String server,
            int balancer,
            Symptom symptom,
            long id)
            implements ResultLine {}

    /**
     * Latencies of successful operations, from intended start to completion.
     *
     * @param of {@code read}, {@code write}, {@code cas} or {@code request}
     * @param histogram of nanoseconds
     */
    record Latencies(String of, String histogram) implements ResultLine {}
}
