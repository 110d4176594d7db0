package dev.drydock.record.course;

import dev.drydock.protocol.CommitCounts;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Messages, syncs and bytes that a group has used so far.
 *
 * @param messages number of messages between nodes
 * @param bytes total size of those messages
 * @param byType both by type of message, such as {@code AppendEntries}
 * @param syncs number of disk syncs of all nodes
 * @param journalBytes bytes appended to the journals of all nodes
 * @param checkpointBytes bytes of the checkpoints written by all nodes
 * @param overtaking number of messages that overtook another only because latencies vary
 * @param outOfOrder number of those that were rejected
 */
public record Cost(
        long messages,
        long bytes,
        SortedMap<String, OfType> byType,
        long syncs,
        long journalBytes,
        long checkpointBytes,
        long overtaking,
        long outOfOrder) {
    private static final OfType NOTHING = new OfType(0, 0);

    /** Creates a cost without messages that overtook another. */
    public Cost(
            long messages,
            long bytes,
            SortedMap<String, OfType> byType,
            long syncs,
            long journalBytes,
            long checkpointBytes) {
        this(messages, bytes, byType, syncs, journalBytes, checkpointBytes, 0, 0);
    }

    /**
     * Cost of one type of message.
     *
     * @param messages number of messages
     * @param bytes their total size
     */
    public record OfType(long messages, long bytes) {
        /** Returns the difference from an earlier count. */
        public OfType since(OfType before) {
            return new OfType(messages - before.messages, bytes - before.bytes);
        }
    }

    /**
     * Adds the measures of the cost since an earlier point in time.
     *
     * @param succeeded number of operations that succeeded since then
     */
    public void measure(Cost before, long succeeded, Map<String, Double> measures) {
        double sent = messages - before.messages;
        double size = bytes - before.bytes;
        measures.put(Measures.MESSAGES, sent);
        measures.put(Measures.BYTES_SENT, size);
        measures.put(Measures.JOURNAL_BYTES, (double) (journalBytes - before.journalBytes));
        measures.put(Measures.CHECKPOINT_BYTES, (double) (checkpointBytes - before.checkpointBytes));
        if (overtaking > before.overtaking) {
            measures.put(Measures.OUT_OF_ORDER, (double) (outOfOrder - before.outOfOrder));
        }
        if (succeeded > 0) {
            double count = succeeded;
            measures.put(Measures.MESSAGES_PER_OPERATION, sent / count);
            measures.put(Measures.BYTES_PER_OPERATION, size / count);
            measures.put(Measures.SYNCS_PER_OPERATION, (syncs - before.syncs) / count);
        }
        byType.forEach((type, all) -> {
            OfType later = all.since(before.byType.getOrDefault(type, NOTHING));
            measures.put(Measures.messagesOf(type), (double) later.messages());
            measures.put(Measures.bytesOf(type), (double) later.bytes());
        });
    }

    /** Adds the share of fast commits, if the protocol's counts in the measured time include any commit. */
    public static void measureCommits(Map<String, Long> counted, Map<String, Double> measures) {
        long fast = counted.getOrDefault(CommitCounts.FAST, 0L);
        long all = fast + counted.getOrDefault(CommitCounts.SLOW, 0L);
        if (all > 0) {
            measures.put(Measures.FAST_COMMITS, (double) fast / all);
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Cost",
                Measure.count(Measures.MESSAGES, "Messages", "Number of messages between nodes.")
                        .phrased("number of messages"),
                Measure.count(
                                Measures.OUT_OF_ORDER,
                                "Rejected out of order",
                                "Number of rejections between nodes, at most one for each earlier message that varying latencies let overtake another on that link; no value if none overtook, or on links that lose or reorder messages.")
                        .phrased("number of messages rejected out of order"),
                Measure.bytes(Measures.BYTES_SENT, "Bytes", "Total size of the messages between nodes.")
                        .phrased("total network traffic"),
                Measure.count(
                                Measures.MESSAGES_PER_OPERATION,
                                "Messages per operation",
                                "Number of messages between nodes per successful operation.")
                        .phrased("number of messages per operation")
                        .ranked(390)
                        .tolerating(0.15),
                Measure.bytes(
                                Measures.BYTES_PER_OPERATION,
                                "Bytes per operation",
                                "Size of the messages between nodes per successful operation.")
                        .phrased("network traffic per operation")
                        .ranked(400)
                        .tolerating(0.25),
                Measure.count(
                                Measures.SYNCS_PER_OPERATION,
                                "Disk syncs per operation",
                                "Number of disk syncs of all nodes per successful operation; a sync that shards share counts once.")
                        .phrased("number of disk syncs per operation")
                        .ranked(410)
                        .tolerating(0.25),
                Measure.share(
                                Measures.FAST_COMMITS,
                                "Fast commits",
                                "Share of the commits of EPaxos or Fast Paxos that took the fast path.")
                        .preferring(Measure.Better.HIGHER)
                        .phrased("share of fast commits")
                        .ranked(385),
                Measure.bytes(
                                Measures.JOURNAL_BYTES,
                                "Bytes written to journals",
                                "Amount of data that all nodes appended to their journals.")
                        .phrased("journal write volume"),
                Measure.bytes(
                                Measures.CHECKPOINT_BYTES,
                                "Checkpoint bytes",
                                "Bytes of checkpoints, including snapshots, that all nodes wrote.")
                        .phrased("size of all checkpoints"));
    }
}
