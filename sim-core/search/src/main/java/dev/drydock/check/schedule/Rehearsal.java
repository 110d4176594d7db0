package dev.drydock.check.schedule;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Plays a recording in a group, to see whether it breaks a law there. Nodes may act differently in a group, where clients
 * and values have other names. What they then send is never delivered, so their unfinished work piles up, and each step can
 * take longer than the one before it.
 */
public final class Rehearsal {
    /** Nodes that have sent this many more messages than in the recording have left its course. */
    public static final int SURPLUS = 1_000;

    private final Recording recording;
    private final Group<?, ?> group;
    private final BooleanSupplier stop;
    private boolean keepsToCourse;
    private long surplus;
    private int steps;

    /**
     * @param group whose nodes are down
     * @param stop is asked after each step, and ends the rehearsal by returning true
     */
    public Rehearsal(Recording recording, Group<?, ?> group, BooleanSupplier stop) {
        this.recording = recording;
        this.group = group;
        this.stop = stop;
    }

    /** Lets it end as soon as the nodes have left the course of the recording. */
    public Rehearsal onCourse() {
        keepsToCourse = true;
        return this;
    }

    /** Returns the laws that break first, all in one step. */
    public List<String> lawsBroken() {
        List<Step> schedule = recording.schedule(Reducer.needsLosses(group));
        return laws(new Replay(group, schedule, Shortest.wantedBy(schedule), new TreeMap<>(), this::isLast));
    }

    /** Like {@link #lawsBroken}, but if there are none, returns {@link FairEnding#LAW} if the group is then stuck. */
    public List<String> lawsBrokenOrStuck() {
        Replay replay = new Replay(group, recording.schedule(true), Optional.empty(), new TreeMap<>(), this::isLast);
        replay.endFairly(false);
        return laws(replay);
    }

    /** Whether it ended because the nodes had left the course of the recording. */
    public boolean hasLeftCourse() {
        return keepsToCourse && surplus >= SURPLUS;
    }

    /** Number of steps that were played. */
    public int steps() {
        return steps;
    }

    private boolean isLast(Step step) {
        steps++;
        surplus += group.origins().messages() - recording.messagesOf(step);
        return hasLeftCourse() || stop.getAsBoolean();
    }

    private static List<String> laws(Replay replay) {
        return replay.violations().stream().map(Breach::law).toList();
    }
}
