package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a {@link GuidedSearch} has tried, and what that proves. Events that a schedule repeats to reach its starting point are not counted again.
 *
 * @param schedules number of schedules
 * @param events number of events in them
 * @param acknowledgedWrites number of writes that clients saw succeed; without any, a search proves little
 * @param answeredReads number of reads that were answered
 * @param signatures number of different abstract states; a lower bound, since they are counted by their hashes
 * @param faults how often each kind of fault happened; has every kind that was possible, and no other
 * @param halts how often a node stopped itself although its journal was intact
 * @param recentSignatures number of the signatures that were first seen in the last tenth of the schedules
 * @param fairEndings number of schedules after which progress was checked
 */
public record Coverage(
        long schedules,
        long events,
        long acknowledgedWrites,
        long answeredReads,
        long signatures,
        Map<Fault, Long> faults,
        long halts,
        long recentSignatures,
        long fairEndings) {

    /** A search that finds new states at an even pace has a share of 10 % in its last tenth. */
    private static final double SETTLED = 0.01;

    public Coverage {
        faults = Collections.unmodifiableMap(new TreeMap<>(faults));
    }

    /** A reason why schedules without a violation prove nothing. */
    public enum Gap {
        NO_SCHEDULE,
        HALTS,
        NO_WRITE,
        NO_READ
    }

    /** Returns the coverage of other schedules, in which only the answers to clients were counted. */
    public static Coverage of(long schedules, long acknowledgedWrites, long answeredReads) {
        return new Coverage(schedules, 0, acknowledgedWrites, answeredReads, 0, new TreeMap<>(), 0, 0, 0);
    }

    /** Whether the schedules have this gap. */
    public boolean has(Gap gap) {
        return switch (gap) {
            case NO_SCHEDULE -> schedules == 0;
            case HALTS -> halts > 0;
            case NO_WRITE -> acknowledgedWrites == 0;
            case NO_READ -> answeredReads == 0;
        };
    }

    /** Returns the first gap. Without clients, no write or read is missing. */
    public Optional<Gap> gap(boolean hasClients) {
        return (hasClients ? Stream.of(Gap.values()) : Stream.of(Gap.NO_SCHEDULE, Gap.HALTS))
                .filter(this::has)
                .findFirst();
    }

    /**
     * Returns the verdict of the schedules. It holds if the search is complete, with no failure and no gap.
     *
     * @param isComplete whether all schedules that were asked for ran, and their check was decided
     */
    public Verdict.Status status(boolean hasFailed, boolean hasClients, boolean isComplete) {
        boolean proves = isComplete && gap(hasClients).isEmpty();
        return hasFailed ? Verdict.Status.BROKEN : proves ? Verdict.Status.HELD : Verdict.Status.UNDECIDED;
    }

    /** Returns those of the search's own invariants that the schedules could have broken. */
    public List<String> invariantsWithEvidence(boolean isLog) {
        List<String> names = new ArrayList<>(isLog && !has(Gap.NO_WRITE) ? Group.LOG_LAWS : List.of());
        names.addAll(has(Gap.NO_WRITE) ? List.of() : List.of(ClientLaws.WRITES));
        names.addAll(has(Gap.NO_READ) ? List.of() : List.of(ClientLaws.READS));
        names.addAll(fairEndings == 0 ? List.of() : List.of(FairEnding.LAW));
        return names;
    }

    /**
     * Returns true if new abstract states were still turning up: at least 1 % of them in the last tenth of the schedules.
     * If not, more schedules are less likely to help than another group or other options. That is no proof, since many
     * states share one signature.
     */
    public boolean stillFindsStates() {
        return signatures > 0 && (double) recentSignatures / signatures >= SETTLED;
    }
}
