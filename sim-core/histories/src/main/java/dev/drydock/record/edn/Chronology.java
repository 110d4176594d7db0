package dev.drydock.record.edn;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Puts the events of a history in order: by {@code :index} if each has its own, otherwise by time if all have one, otherwise
 * by line.
 *
 * <p>Equal times are ordered by line if the lines are in the order of time, as one logger writes them. Otherwise the lines
 * say nothing, and an end and a start at the same time are concurrent.
 */
final class Chronology {
    /** The numbers of the events, in their order. */
    final int[] order;

    /** By event. They are all different, unless equal times count as concurrent. */
    final long[] times;

    /** False if the times are only the positions of the events. */
    final boolean timed;

    /** True if the order was taken from the times, and not from lines or indexes. */
    final boolean sorted;

    final Ties ties = new Ties();

    private final EventLog log;

    Chronology(EventLog log) throws HistoryFormatException {
        this.log = log;
        int[] byIndex = byIndex();
        if (byIndex == null) {
            log.times.requireUsable();
        }
        int untimed = firstUntimed();
        timed = untimed < 0 && log.size() > 0 && log.times.isUsable();
        times = new long[log.size()];
        sorted = timed && byIndex == null && (log.ofWholeOperations || !ascends());
        if (sorted) {
            takeTimes();
            order = ascending(event -> times[event]);
            noteTies();
            return;
        }
        order = byIndex != null ? byIndex : inOrderOfLines();
        if (log.times.isUsable() && (byIndex != null || !timed)) {
            checkAgainstTimes(byIndex == null ? untimed : -1);
        }
        long last = Long.MIN_VALUE;
        long given = 0;
        for (int position = 0; position < order.length; position++) {
            int event = order[position];
            given = !timed ? position : log.times.has(event) ? log.times.of(event) : given;
            last = Math.max(given, last + 1);
            times[event] = last;
            if (byIndex == null && last != given) {
                ties.add(last, given);
            }
        }
    }

    /** Returns the first event that needs a time and has none, or -1. */
    private int firstUntimed() {
        int event = log.times.nextWithout(0);
        while (event < log.size() && log.type(event) == EventType.INFO) {
            event = log.times.nextWithout(event + 1);
        }
        return event < log.size() ? event : -1;
    }

    private int[] inOrderOfLines() {
        int[] events = new int[log.size()];
        for (int event = 0; event < events.length; event++) {
            events[event] = event;
        }
        return events;
    }

    /** Returns null if not all events have an index of their own. */
    private int[] byIndex() {
        if (!log.isIndexed() || log.ofWholeOperations) {
            return null;
        }
        int inOrder = 1;
        while (inOrder < log.size() && log.index(inOrder - 1) < log.index(inOrder)) {
            inOrder++;
        }
        if (inOrder >= log.size()) {
            return inOrderOfLines();
        }
        int[] found = ascending(log::index);
        for (int i = 1; i < found.length; i++) {
            int one = found[i - 1];
            int other = found[i];
            if (log.index(one) == log.index(other)) {
                log.notes.add(
                        "index",
                        () -> log.syntax.words("This ignores :index, because ") + log.where(one, other)
                                + " have the same.");
                return null;
            }
        }
        return found;
    }

    private boolean ascends() {
        long last = Long.MIN_VALUE;
        for (int event = 0; event < log.size(); event++) {
            if (log.times.has(event)) {
                if (log.times.of(event) < last) {
                    return false;
                }
                last = log.times.of(event);
            }
        }
        return true;
    }

    /** An unknown outcome needs no time; it stays behind the line before it in its process. */
    private void takeTimes() {
        Map<Integer, Long> last = new HashMap<>();
        for (int event = 0; event < times.length; event++) {
            times[event] = log.times.has(event) ? log.times.of(event) : last.getOrDefault(log.process(event), 0L);
            if (!log.ofWholeOperations) {
                last.put(log.process(event), times[event]);
            }
        }
    }

    /** Sorts the events by a number; those with the same number keep their order. */
    private int[] ascending(IntToLongFunction number) {
        long[] numbers = IntStream.range(0, log.size()).mapToLong(number).toArray();
        Arrays.sort(numbers);
        int[] found = new int[numbers.length];
        int[] taken = new int[numbers.length];
        for (int event = 0; event < found.length; event++) {
            int first = Ties.firstAtLeast(at -> numbers[at], numbers.length, number.applyAsLong(event));
            found[first + taken[first]++] = event;
        }
        return found;
    }

    private void noteTies() {
        int ended = -1;
        int begun = -1;
        for (int event : order) {
            ended = log.type(event) == EventType.OK ? event : ended;
            begun = log.type(event) == EventType.INVOKE ? event : begun;
            if (ended >= 0 && begun >= 0 && times[ended] == times[begun] && log.process(ended) != log.process(begun)) {
                String sentence = "An end and a start at the same time count as concurrent, such as those of "
                        + log.where(ended, begun) + "; a finer clock would show more.";
                log.notes.add("ties", () -> sentence);
                return;
            }
        }
    }

    /**
     * Looks for an operation that ended before an earlier one began, by the times that there are. One logger does not write
     * that, although its times may be slightly out of order.
     *
     * @param untimed an event without a time; negative if the indexes decide
     */
    private void checkAgainstTimes(int untimed) throws HistoryFormatException {
        OpenEvents open = new OpenEvents();
        int latest = -1;
        for (int event : order) {
            if (log.type(event) == EventType.INVOKE) {
                open.replace(log.process(event), event);
                continue;
            }
            if (latest >= 0 && log.times.has(event) && log.times.of(event) < log.times.of(latest)) {
                String disorder = "by their times, " + log.where(event) + " comes before " + log.where(latest);
                if (untimed >= 0) {
                    throw new HistoryFormatException(
                            log.get(untimed).place(),
                            "this must have a time, because the lines are not in order: " + disorder);
                }
                log.notes.add(
                        "order",
                        () -> log.syntax.words("The order is that of :index, although ")
                                + disorder
                                + log.syntax.words("; remove :index if the times are right."));
                return;
            }
            int begun = open.replace(log.process(event), OpenEvents.NONE);
            if (begun != OpenEvents.NONE
                    && log.times.has(begun)
                    && (latest < 0 || log.times.of(begun) > log.times.of(latest))) {
                latest = begun;
            }
        }
    }
}
