package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import java.util.List;
import java.util.function.Predicate;

/** Declares what {@link QueueStats} measures. */
public final class QueueMeasures {
    public static final String LENGTH_MEAN = "length.mean";
    public static final String LENGTH_MAX = "length.max";
    public static final String AGE = "age.max";
    public static final String UNACKED = "unacked.mean";
    public static final String BUSY = "busy";
    public static final String LAG_MEAN = "lag.mean";
    public static final String LAG_MAX = "lag.max";
    public static final String CATCH_UP = "catchUp";
    public static final String REDELIVERED = "redelivered";
    public static final String DUPLICATES = "duplicates";
    public static final String DEAD_LETTERS = "deadLetters";
    public static final String HANDLED_LATER = "handledLater";
    public static final String DELAYED_RETRIES = "delayedRetries";
    public static final String REORDERED = "reordered";
    public static final String FORWARDED = "forwarded";
    public static final String REFUSED = "refused";
    public static final String LOSSES = "losses";
    public static final String REBALANCES = "rebalances";
    public static final String PAUSE_MAX = "pause.max";
    public static final String PAUSE_TOTAL = "pause.total";

    private static final String UNTIL_DRAINED = " Includes the time after the load.";

    private QueueMeasures() {}

    /**
     * Returns true for a time or a loss of a queue that gets all its messages from other queues, such as a retry topic. Those
     * queues measure the same messages, so an answer about all queues leaves it out.
     *
     * @param measured tests whether the run has the measure with a name
     */
    public static boolean isCountedElsewhere(Measure measure, Predicate<String> measured) {
        if (measure.plainName().equals(AGE)) {
            // A queue that is meant to keep its messages has no goodput.
            return !measured.test(measure.sibling(Measures.GOODPUT));
        }
        return (measure.is(Traits.Kind.LATENCY)
                        || measure.is(Traits.Kind.LOSS)
                        || measure.plainName().equals(Measures.ERRORS))
                && measured.test(measure.sibling(FORWARDED));
    }

    /** Returns the declarations. */
    public static List<Measure> all() {
        return Measure.group(
                "Queue",
                Measure.count(
                                LENGTH_MEAN,
                                "Queue length, mean",
                                "Mean number of messages that wait at the broker: ready in RabbitMQ, due and not yet taken by a handler in Kafka.")
                        .preferring(Measure.Better.NEITHER)
                        .phrased("mean queue length"),
                Measure.count(LENGTH_MAX, "Queue length, max", "Max number of messages that waited at the broker.")
                        .preferring(Measure.Better.NEITHER)
                        .phrased("peak queue length")
                        .ranked(122),
                Measure.time(
                                AGE,
                                "Oldest message",
                                "Max time from a message's arrival until it was done or given up, in any queue, at any time after the warm-up. A lower bound if any message is left when the trial ends.")
                        .phrased("age of the oldest message")
                        .ranked(123),
                Measure.count(
                                UNACKED,
                                "Unacknowledged, mean",
                                "Mean number of messages that consumers of RabbitMQ hold.")
                        .preferring(Measure.Better.NEITHER)
                        .phrased("mean number of unacknowledged messages")
                        .ranked(122),
                Measure.share(
                                BUSY,
                                "Consumers busy",
                                "Share of their time in which running consumers had a message in the handler, waits for calls included.")
                        .preferring(Measure.Better.NEITHER)
                        .phrased("share of time in which consumers were busy")
                        .ranked(129),
                Measure.count(
                                LAG_MEAN,
                                "Lag, mean",
                                "Mean of Kafka's lag: the end of the log minus the committed offset, over all partitions.")
                        .phrased("mean lag"),
                Measure.count(LAG_MAX, "Lag, max", "Max of Kafka's lag, over all partitions together.")
                        .phrased("peak lag")
                        .ranked(121),
                Measure.period(
                                CATCH_UP,
                                "Time to catch up",
                                "Time from the max backlog, prefetched messages included, until at most 1% of it and 5 messages per busy consumer were left; if there are faults, outages, containers or a backlog.")
                        .with(traits -> traits.ifUnended(
                                "the consumers were still behind at the end, and need %s or more to catch up"))
                        .ranked(128),
                Measure.count(
                                REDELIVERED,
                                "Redeliveries",
                                "Number of deliveries of messages that had been delivered since they last entered the queue."
                                        + UNTIL_DRAINED)
                        .phrased("number of redeliveries")
                        .ranked(124)
                        .with(traits -> traits.ifZero("no message was redelivered")),
                Measure.count(
                                DUPLICATES,
                                "Duplicates",
                                "Number of times a message was handled successfully although it had been before."
                                        + UNTIL_DRAINED)
                        .phrased("number of duplicates")
                        .ranked(125)
                        .with(traits -> traits.ifZero("no message was handled twice")),
                Measure.count(
                                DEAD_LETTERS,
                                "Dead letters",
                                "Number of messages that expired, overflowed, were rejected, or reached a limit of deliveries or attempts; each counts once, whatever becomes of it."
                                        + UNTIL_DRAINED)
                        .phrased("number of dead letters")
                        .ranked(126)
                        .with(traits -> traits.ifZero("no message became a dead letter")),
                Measure.count(
                                HANDLED_LATER,
                                "Handled later",
                                "Number of arrivals that were handled after they had left the queue, as dead letters or for a retry."
                                        + UNTIL_DRAINED)
                        .preferring(Measure.Better.NEITHER)
                        .phrased("number of messages that were handled later")
                        .ranked(126),
                Measure.count(
                                DELAYED_RETRIES,
                                "Delayed retries",
                                "Number of times a consumer passed one of the queue's arrivals to another queue for a further attempt."
                                        + UNTIL_DRAINED)
                        .phrased("number of delayed retries")
                        .ranked(126)
                        .with(traits -> traits.ifZero("no retry was delayed")),
                Measure.count(
                                REORDERED,
                                "Out of order",
                                "Number of Kafka's new messages that were handled later, and meanwhile overtaken by one with the same key."
                                        + UNTIL_DRAINED)
                        .phrased("number of messages handled out of key order")
                        .with(traits -> traits.ifZero("every key kept its order")),
                Measure.count(
                                FORWARDED,
                                "From other queues",
                                "Number of arrivals at a queue that gets all from other queues, whose own times and losses include them.")
                        .preferring(Measure.Better.NEITHER)
                        .phrased("number of messages from other queues"),
                Measure.count(
                                REFUSED,
                                "Refused messages",
                                "Number of times the broker did not confirm a message, because the queue was full or the broker down."
                                        + UNTIL_DRAINED)
                        .phrased("number of refused messages")
                        .with(traits -> traits.ifZero("the broker confirmed every message")),
                Measure.count(
                                LOSSES,
                                "Confirmed but lost",
                                "Number of confirmed messages that vanished: neither handled nor dead letters."
                                        + UNTIL_DRAINED)
                        .phrased("number of confirmed messages that were lost")
                        .with(traits -> traits.ifZero("no confirmed message vanished")),
                Measure.count(
                                REBALANCES,
                                "Rebalances",
                                "Number of times Kafka's consumer group began to change its assignment."
                                        + UNTIL_DRAINED)
                        .phrased("number of rebalances"),
                Measure.time(
                                PAUSE_MAX,
                                "Partition paused, longest",
                                "Longest time in which a partition had no consumer, or one that was dead, frozen or hung. A lower bound if any partition is paused when the load ends.")
                        .phrased("longest partition pause")
                        .ranked(127),
                Measure.time(
                                PAUSE_TOTAL,
                                "Partition paused, total",
                                "Total time in which a partition had no working consumer; the mean over partitions. A lower bound if any is paused when the load ends.")
                        .phrased("pause time per partition"));
    }
}
