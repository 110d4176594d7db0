package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the faults, updates and spikes that a failure is due to. An event matters if removing it helps. Events that each
 * suffice hide one another, so one also matters if it does harm as the only event.
 */
final class EventBlame {
    /** An event matters from this share of the distance to passing on. */
    private static final double MATTERS = 0.2;

    /** Fewer trials say too little about chance. */
    private static final int FEWEST = 3;

    /** The trials beyond those of the screen, at each look. */
    private static final List<Integer> MORE_TRIALS = List.of(0, 2, 7);

    private final Screen screen;
    private final Candidates candidates;
    private final Findings findings;
    private final double share;
    private final List<Event> all;

    /** The result of the most trials, by the settings. */
    private final Map<List<String>, Rerun> latest = new HashMap<>();

    private enum Effect {
        MATTERS,
        NONE,
        UNCLEAR
    }

    /** @param share of the budget, after which it starts no further comparison */
    EventBlame(Screen screen, Candidates candidates, Findings findings, double share) {
        this.screen = screen;
        this.candidates = candidates;
        this.findings = findings;
        this.share = share;
        this.all = candidates.events();
    }

    /** Adds each event whose effect is clear to the findings, the obvious ones first. */
    void run() {
        for (Event event : all) {
            if (effect(event, List.of(), MORE_TRIALS.subList(0, 1)) == Effect.MATTERS) {
                blame(event);
            }
        }
        List<Event> withoutEffect = new ArrayList<>();
        for (Event event : all) {
            Effect among = effect(event, List.of(), MORE_TRIALS);
            List<Event> others =
                    all.stream().filter(other -> !other.equals(event)).toList();
            Effect alone = among == Effect.MATTERS || others.isEmpty() ? among : effect(event, others, MORE_TRIALS);
            if (alone == Effect.MATTERS) {
                blame(event);
            } else if (among == Effect.NONE && alone == Effect.NONE) {
                withoutEffect.add(event);
            }
        }
        if (withoutEffect.isEmpty()) {
            return;
        }
        // If any two of three crashes take the majority, no single one has an effect.
        Effect together = compare(List.of(), withoutEffect, MORE_TRIALS);
        if (together == Effect.NONE) {
            withoutEffect.forEach(event -> note(event, findings.harmless));
        } else if (together == Effect.MATTERS) {
            blameEnoughOf(withoutEffect);
        }
    }

    /** Removes one event after the other, and blames those that the failure still needs. */
    private void blameEnoughOf(List<Event> events) {
        List<Event> removed = new ArrayList<>();
        for (Event event : events.reversed()) {
            if (effect(event, removed, MORE_TRIALS) == Effect.MATTERS) {
                blame(event);
            } else {
                removed.add(event);
            }
        }
    }

    private void blame(Event event) {
        note(event, findings.blamed);
    }

    private void note(Event event, Map<Integer, Cures.Event> into) {
        List<String> set = candidates.without(List.of(event));
        Rerun rerun = latest.get(set);
        if (rerun != null) {
            into.put(
                    all.indexOf(event),
                    new Cures.Event(
                            event.key(),
                            event.word(),
                            event.target(),
                            event.at(),
                            screen.reruns().selected(set),
                            rerun.passes(),
                            screen.failure().shiftTo(rerun)));
        }
    }

    /** Returns the effect of an event when others have been removed. */
    private Effect effect(Event event, List<Event> removed, List<Integer> moreTrials) {
        return compare(
                removed, Stream.concat(removed.stream(), Stream.of(event)).toList(), moreTrials);
    }

    /** Compares two removals, and adds trials while the difference may be chance. */
    private Effect compare(List<Event> fewer, List<Event> more, List<Integer> moreTrials) {
        for (int i = 0; i < moreTrials.size() && screen.reruns().share() < share; i++) {
            int trials = screen.trials() + moreTrials.get(i);
            Optional<Rerun> without = rerun(more, trials);
            Optional<Rerun> with = without.flatMap(any -> rerun(fewer, trials));
            if (with.isEmpty()) {
                break;
            }
            double gain = without.get().gainOver(with.get());
            if (Math.abs(gain) < Screen.LEAST_GAIN) {
                return Effect.NONE;
            }
            VariantRecord run = screen.failure().record();
            VariantRecord before = fewer.isEmpty() && run.trialsDone() > trials
                    ? run
                    : with.get().record();
            if (isBeyondChance(with.get(), before, without.get())) {
                return gain >= MATTERS ? Effect.MATTERS : Effect.UNCLEAR;
            }
        }
        return Effect.UNCLEAR;
    }

    private Optional<Rerun> rerun(List<Event> removed, int trials) {
        List<String> set = candidates.without(removed);
        Optional<Rerun> result = screen.reruns().of(set, trials);
        result.ifPresent(
                rerun -> latest.merge(set, rerun, (old, next) -> old.record().trialsDone() > trials ? old : next));
        return result;
    }

    /** @param before the most trials that there are with the event */
    private static boolean isBeyondChance(Rerun with, VariantRecord before, Rerun without) {
        VariantRecord after = without.record();
        if (before.trialsDone() < FEWEST) {
            return false;
        }
        return (after.trialsDone() >= FEWEST
                        && Failure.failedChecks(after).count()
                                < Failure.failedChecks(before).count())
                || with.rulings().stream()
                        .filter(ruling -> ruling.status() == Status.BROKEN)
                        .flatMap(ruling -> ruling.samples().stream())
                        .flatMap(failed ->
                                Variants.summary(before, failed.measure().name()).stream())
                        .anyMatch(one -> Variants.summary(after, one.measure().name())
                                .filter(other -> SideEffects.differ(before, one, other))
                                .isPresent());
    }
}
