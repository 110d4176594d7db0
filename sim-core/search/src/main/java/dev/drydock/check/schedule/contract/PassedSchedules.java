package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.check.schedule.guided.Coverage.Gap;
import dev.drydock.protocol.text.CountText;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the schedules that have broken no promise. They are evidence only if the protocol has acknowledged writes in them. */
final class PassedSchedules {
    private final SortedMap<Integer, Long> writesBySize = new TreeMap<>();
    private int schedules;
    private long reads;

    /** Adds the schedule that a group with this number of members has finished. */
    void add(int members, Group<?, ?> group) {
        schedules++;
        reads += group.answeredReads();
        writesBySize.merge(members, (long) group.acknowledged(), Long::sum);
    }

    /** The writes of a single node count only if no larger group was tried: it has nothing to agree on. */
    boolean has(Gap gap) {
        long writes = writes(writesBySize.tailMap(2).isEmpty() ? 1 : 2);
        return Coverage.of(schedules, writes, reads).has(gap);
    }

    private long writes(int fewestMembers) {
        return writesBySize.tailMap(fewestMembers).values().stream().reduce(0L, Long::sum);
    }

    /**
     * Returns that the promise is kept, or that it was not checked.
     *
     * @param each what a schedule consists of, such as {@code of 800 events}; empty if they differ
     */
    Finding finding(String each) {
        String what = (CountText.grouped(schedules, "schedule") + " " + each).strip();
        if (has(Gap.NO_WRITE)) {
            return Finding.notChecked("no group acknowledged a write in " + what
                    + ", so nothing could break this promise; start with the check Makes Progress");
        }
        String sizes = writesBySize.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return Finding.kept(what + ", with " + CountText.grouped(writes(1), "acknowledged write") + " (group sizes: "
                + sizes + ")");
    }
}
