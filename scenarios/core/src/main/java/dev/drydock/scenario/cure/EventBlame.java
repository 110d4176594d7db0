package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Finds the faults, updates and spikes that a failure is due to. An event matters if removing it helps. Events that each
 * suffice hide one another, so one also matters if it does harm as the only event.
 */
final class EventBlame {
    /** An event matters from this share of the distance to passing on. */
    private static final double MATTERS = 0.2;

    /** Fewer trials say too little about chance. */
    private static final int FEWEST = 3;

    private final Screen screen;
    private final Candidates candidates;

    private enum Effect {
        MATTERS,
        NONE,
        UNCLEAR
    }

    EventBlame(Screen screen, Candidates candidates) {
        this.screen = screen;
        this.candidates = candidates;
    }

    /** Adds each event whose effect is clear to the findings, until this share of the budget is spent. */
    void addTo(Findings findings, double share) {
        List<Event> all = candidates.events();
        for (int i = 0; i < all.size() && screen.reruns().share() < share; i++) {
            Event event = all.get(i);
            List<String> without = candidates.without(List.of(event));
            Comparison removed = compare(List.of(), without);
            Effect effect = removed.effect();
            if (effect != Effect.MATTERS && all.size() > 1) {
                List<Event> others = new ArrayList<>(all);
                others.remove(i);
                Effect alone = compare(candidates.without(others), candidates.without(all))
                        .effect();
                effect = alone == Effect.NONE ? effect : alone;
            }
            if (effect != Effect.UNCLEAR && removed.without().isPresent()) {
                Rerun rerun = removed.without().get();
                (effect == Effect.MATTERS ? findings.blamed : findings.harmless)
                        .add(new Cures.Event(
                                event.key(),
                                event.kind().name().toLowerCase(Locale.ROOT),
                                screen.reruns().selected(without),
                                rerun.passes(),
                                screen.failure().shiftTo(rerun)));
            }
        }
    }

    private record Comparison(Effect effect, Optional<Rerun> without) {}

    /** Adds trials while a difference may be chance. */
    private Comparison compare(List<String> setWith, List<String> setWithout) {
        Optional<Rerun> without = Optional.empty();
        for (int trials : List.of(screen.trials(), screen.trials() + 2, screen.trials() + 5)) {
            Optional<Rerun> with = screen.reruns().of(setWith, trials);
            without = screen.reruns().of(setWithout, trials);
            if (with.isEmpty() || without.isEmpty()) {
                break;
            }
            double gain = without.get().gainOver(with.get());
            if (Math.abs(gain) < Screen.LEAST_GAIN) {
                return new Comparison(Effect.NONE, without);
            }
            VariantRecord run = screen.failure().record();
            VariantRecord before = setWith.isEmpty() && run.trialsDone() > trials
                    ? run
                    : with.get().record();
            if (gain >= MATTERS && isBeyondChance(with.get(), before, without.get())) {
                return new Comparison(Effect.MATTERS, without);
            }
        }
        return new Comparison(Effect.UNCLEAR, without);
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
                                .filter(other -> SideEffects.differ(one, other))
                                .isPresent());
    }
}
