package dev.drydock.sim.service.queue;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The laws of one queue. They compare what its broker reported with what the broker holds at the end. */
public final class QueueLaws {
    public static final String ACCOUNTED = "Every message is accounted for";
    public static final String NOT_LOST = "Nothing confirmed is lost";
    public static final String FOLLOWED = "No message is lost between queues";
    public static final String IN_ORDER = "Order within a partition";

    private final String queue;
    /** By partition: the serial number of the message that ended last. */
    private final long[] latest;

    /** The serial numbers of the messages that reach their partition late, and so are exempt from its order. */
    final Set<Long> delayed = new TreeSet<>();

    long published;
    long confirmed;
    /** Number of messages that the broker refused, or no longer has. */
    long gone;

    long settled;
    long deadLetters;
    /** Number of messages that are followed from here; and of those that have ended, or are found in some queue at the end. */
    long followed;

    long found;
    /** Number of messages that were handled after they had left their partition. */
    long detoured;

    private long lost;
    private String firstLoss;
    private long ordered;
    private String disorder;
    private long held;
    private long open;

    QueueLaws(String queue, int partitions) {
        this.queue = queue;
        this.latest = new long[partitions];
    }

    /** Notes a confirmed message that the broker dropped before it had ended. */
    void lost(long serial, long now, String why) {
        if (lost++ == 0) {
            firstLoss = String.format(Locale.ROOT, "message %,d at %.3f s, because %s", serial, now / 1e9, why);
        }
    }

    /** Notes that a message of a partition is done for the first time, or given up. */
    void ended(int partition, long serial) {
        if (!delayed.isEmpty() && delayed.remove(serial)) {
            return;
        }
        ordered++;
        if (serial < latest[partition] && disorder == null) {
            disorder = overtaken(partition, serial);
        }
        latest[partition] = serial;
    }

    private String overtaken(int partition, long serial) {
        return String.format(
                Locale.ROOT,
                "message %,d of partition %d ended after message %,d, which was published later",
                serial,
                partition,
                latest[partition]);
    }

    /** Counts a message that the broker holds at the end of the trial. */
    void holds(boolean hasEnded) {
        held++;
        open += hasEnded ? 0 : 1;
    }

    /** Returns the number of messages that the broker holds and that have not ended. */
    public long open() {
        return open;
    }

    private String unaccounted() {
        return published == gone + held
                ? null
                : String.format(
                        Locale.ROOT,
                        "%,d messages were published and %,d have left, but the broker holds %,d",
                        published,
                        gone,
                        held);
    }

    private String strays() {
        return followed == found
                ? null
                : String.format(
                        Locale.ROOT,
                        "%,d messages arrived, but %,d have ended or are held by some queue",
                        followed,
                        found);
    }

    private String losses() {
        if (lost > 0) {
            return CountText.grouped(lost, "confirmed message")
                    + (lost == 1 ? " was lost: " : " were lost, first ")
                    + firstLoss;
        }
        long missing = published - settled - open;
        return missing <= 0
                ? null
                : "the broker no longer has " + CountText.grouped(missing, "message") + " that no consumer handled";
    }

    /** Returns whether the laws held in all these queues; nothing if there are none. */
    public static List<Verdict> verdicts(List<QueueLaws> queues) {
        List<Verdict> verdicts = new ArrayList<>();
        if (!queues.isEmpty()) {
            verdicts.add(verdict(
                    ACCOUNTED,
                    queues,
                    QueueLaws::unaccounted,
                    new Evidence(
                            queues.stream().mapToLong(each -> each.published).sum(), "message"),
                    "each of %s was refused, acknowledged, dead-lettered or reported as lost, or is still held"));
            boolean dead = queues.stream().anyMatch(each -> each.deadLetters > 0);
            verdicts.add(verdict(
                    NOT_LOST,
                    queues,
                    QueueLaws::losses,
                    new Evidence(
                            queues.stream().mapToLong(each -> each.confirmed).sum(), "confirmed message"),
                    "each of %s was handled" + (dead ? ", became a dead letter," : "") + " or is still held"));
        }
        long followed = queues.stream().mapToLong(each -> each.followed).max().orElse(0);
        if (followed > 0) {
            verdicts.add(verdict(
                    FOLLOWED,
                    queues,
                    QueueLaws::strays,
                    new Evidence(followed, "message"),
                    "each of %s ended once, or is held by some queue"));
        }
        if (queues.stream().anyMatch(each -> each.latest.length > 0)) {
            long detoured = queues.stream().mapToLong(each -> each.detoured).sum();
            verdicts.add(verdict(
                    IN_ORDER,
                    queues,
                    each -> each.disorder,
                    new Evidence(queues.stream().mapToLong(each -> each.ordered).sum(), "message"),
                    "%s ended in the order of their partitions, apart from duplicates"
                            + (detoured == 0 ? "" : "; a retry in another topic does not keep the order of its key")));
        }
        return verdicts;
    }

    private static Verdict verdict(
            String law, List<QueueLaws> queues, Function<QueueLaws, String> check, Evidence evidence, String held) {
        for (QueueLaws each : queues) {
            String wrong = check.apply(each);
            if (wrong != null) {
                return Verdict.broken(law, "in the queue " + each.queue + ", " + wrong);
            }
        }
        return Verdict.held(law, evidence, held);
    }
}
