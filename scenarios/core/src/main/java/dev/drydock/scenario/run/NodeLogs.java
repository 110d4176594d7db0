package dev.drydock.scenario.run;

import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the guests of one trial have logged. Of a long log it keeps the beginning and the end. */
public final class NodeLogs {
    /** The characters that are kept of each end of a node's log. */
    public static final int KEPT = 1_000_000;

    /** What the time in front of a line counts towards that. */
    private static final int STAMP = 16;

    private static final int LONGEST_LINE = KEPT / 10;

    private final int variant;
    private final int trial;
    private final SortedMap<Integer, Log> logs = new TreeMap<>();

    /** The log of one node, through all its boots. */
    public static final class Log {
        private final List<TraceEvent> head = new ArrayList<>();
        private final Deque<TraceEvent> tail = new ArrayDeque<>();
        private int headSize;
        private int tailSize;
        private long omitted;

        private Log() {}

        /** Returns its first lines. */
        public List<TraceEvent> head() {
            return Collections.unmodifiableList(head);
        }

        /** Returns the number of lines between {@link #head} and {@link #tail}. */
        public long omitted() {
            return omitted;
        }

        /** Returns its last lines; none if the head has all. */
        public Collection<TraceEvent> tail() {
            return Collections.unmodifiableCollection(tail);
        }

        private void add(TraceEvent line) {
            if (tail.isEmpty() && headSize + size(line) <= KEPT) {
                head.add(line);
                headSize += size(line);
                return;
            }
            tail.addLast(line);
            for (tailSize += size(line); tailSize > KEPT; omitted++) {
                tailSize -= size(tail.removeFirst());
            }
        }

        private static int size(TraceEvent line) {
            return STAMP + line.detail().length();
        }
    }

    NodeLogs(int variant, int trial, int nodes) {
        this.variant = variant;
        this.trial = trial;
        for (int node = 1; node <= nodes; node++) {
            logs.put(node, new Log());
        }
    }

    void add(TraceEvent line) {
        String text = ShortText.of(line.detail(), LONGEST_LINE);
        logs.get(
                        line.node().equals(NodeNaming.N0)
                                ? logs.size()
                                : Integer.parseInt(line.node().substring(1)))
                .add(new TraceEvent(line.timeNanos(), line.node(), line.what(), line.peer(), text));
    }

    /** Returns the variant, from 0. */
    public int variant() {
        return variant;
    }

    /** Returns the number of the trial, from 1. */
    public int trial() {
        return trial;
    }

    /** Returns the log of every node, by its number. */
    public SortedMap<Integer, Log> byNode() {
        return Collections.unmodifiableSortedMap(logs);
    }

    /** Returns true if no node has logged anything. */
    public boolean isEmpty() {
        return logs.values().stream().allMatch(log -> log.head.isEmpty());
    }
}
