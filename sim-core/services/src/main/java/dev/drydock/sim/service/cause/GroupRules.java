package dev.drydock.sim.service.cause;

import dev.drydock.record.FaultBand;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.CallWaits;
import dev.drydock.record.course.CallWaits.Spell;
import dev.drydock.record.course.OperationCause;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides after a trial what the group explains at a service that calls it, and at those that wait for that service. */
public final class GroupRules {
    private static final long LONG_AFTER = 1_000_000_000;
    private static final double CLEARLY_MORE = 1.15;
    private static final double LITTLE_TIME = 0.2;

    private final GroupWaits waits;
    private final List<Spell> troubles;
    private final List<Spell> queues;
    private final long end;

    GroupRules(GroupWaits waits, long end) {
        this.waits = waits;
        this.troubles = waits.troubles();
        this.queues = waits.queues();
        this.end = end;
    }

    /** Returns the same as {@link CallWaits#passing}. */
    public List<FaultBand> passing() {
        return waits.passing();
    }

    /** Returns true if trouble or a queue in the group still held up calls at the end of the load. */
    public boolean holdsUpAtEnd() {
        return Stream.concat(troubles.stream(), queues.stream()).anyMatch(spell -> spell.until() >= end);
    }

    /**
     * Returns the group with the trouble or the queue that it had during most of some losses.
     *
     * @param waits count instead if there are no losses; may be null
     */
    public static Optional<Term> holdingUp(List<GroupRules> calls, LossTimes losses, LossTimes waits) {
        LossTimes times = losses.size() > 0 || waits == null ? losses : waits;
        return calls.stream().flatMap(each -> each.holdingUp(times).stream()).findFirst();
    }

    private Optional<Term> holdingUp(LossTimes times) {
        return during(troubles, OperationCause::isTrouble, times)
                .or(() -> during(queues, OperationCause::isQueue, times))
                .map(cause -> RequestKind.THE_GROUP.of(waits.terms.apply(cause)));
    }

    private Optional<OperationCause> during(List<Spell> spells, Predicate<OperationCause> which, LossTimes times) {
        // Outside of the spells, they must come at less than half of their mean rate.
        return 2 * (times.size() - met(spells, times)) < Math.max(LITTLE_TIME, spared(spells)) * times.size()
                ? waits.largest(
                        spells.stream()
                                .filter(spell -> met(List.of(spell), times) > 0)
                                .toList(),
                        which)
                : Optional.empty();
    }

    /** Returns the share of the time outside of some spells and their backlogs. */
    private double spared(List<Spell> spells) {
        long covered = 0;
        long spared = 0;
        for (Spell spell : spells) {
            spared += Math.max(0, spell.from() - covered);
            covered = Math.max(covered, spell.drained());
        }
        return (double) (spared + Math.max(0, end - covered)) / (double) end;
    }

    /** Counts the times that meet a spell or its backlog. A long wait meets short spells by chance, so those do not count. */
    private int met(List<Spell> spells, LossTimes times) {
        int met = 0;
        for (int i = 0; i < times.size(); i++) {
            long from = Math.min(end, times.arrived(i));
            long until = Math.min(end, times.lost(i));
            met += spells.stream()
                            .anyMatch(spell -> until >= spell.from()
                                    && from <= spell.drained()
                                    && 2 * (spell.until() - spell.from()) >= until - from)
                    ? 1
                    : 0;
        }
        return met;
    }

    /** Returns what calls spent the most time on. */
    Optional<Term> longestWait() {
        return waits.largest(List.of(new Spell(0, end)), any -> true).map(waits.terms);
    }

    /**
     * Returns the trouble with which some losses began, if most of them came long after it, and there had been room before it.
     *
     * @param inGroup false if they were lost in the queue of a service
     */
    Optional<Term> outlastedBy(LossTimes losses, boolean inGroup) {
        long later = IntStream.range(0, losses.size())
                .filter(i -> troubles.stream()
                        .noneMatch(spell -> spell.from() <= losses.lost(i)
                                && losses.arrived(i) <= Math.min(spell.drained(), spell.until() + LONG_AFTER)))
                .count();
        if (2 * later <= losses.size()) {
            return Optional.empty();
        }
        return troubles.stream()
                .filter(spell -> spell.from() <= losses.lost(0)
                        && losses.arrived(0) <= spell.drained()
                        && (inGroup ? !queuedBefore(spell) : servedMoreAfter(spell, losses)))
                .flatMap(spell -> waits
                        .largest(List.of(spell), OperationCause::isOfWholeGroup)
                        .or(() -> waits.largest(List.of(spell), OperationCause::isTrouble))
                        .stream())
                .findFirst()
                .map(waits.terms);
    }

    /** A full service shows its capacity by its calls. If it made as many before the trouble, it was too small anyway. */
    private boolean servedMoreAfter(Spell trouble, LossTimes losses) {
        return waits.rate(trouble.until(), losses.lost(losses.size() - 1))
                > CLEARLY_MORE * waits.rate(0, trouble.from());
    }

    private boolean queuedBefore(Spell trouble) {
        return 2
                        * queues.stream()
                                .mapToLong(spell -> Math.max(0, Math.min(spell.until(), trouble.from()) - spell.from()))
                                .sum()
                >= trouble.from();
    }
}
