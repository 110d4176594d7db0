package dev.drydock.scenario.failure;

import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Violation;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.report.wording.Failure;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.Sharded;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Chooses which failed trial of a run gets a short story. */
public final class ShortStories {
    private ShortStories() {}

    /** The search for the story of one trial, which can take minutes. */
    @FunctionalInterface
    public interface Search {
        /**
         * Returns the story, or why there is none; empty if it has nothing to say, as when it was stopped too early.
         *
         * @param stop is asked many times a second, and ends the search by returning true, as it must from then on
         */
        Optional<ShortStory> until(BooleanSupplier stop);
    }

    /** Returns the search for the story of a run's first failed check of a group of nodes; empty if there is none. */
    public static Optional<Search> ofFailure(RunRecord record, ScenarioRun run) {
        return GuestStory.ofFailure(record, run).or(() -> ofProtocol(record, run));
    }

    private static Optional<Search> ofProtocol(RunRecord record, ScenarioRun run) {
        // Of the checks that have a story, progress matters least.
        List<Failure> failures = new ArrayList<>(Failure.of(record));
        failures.sort(Comparator.comparing(failed -> failed.what().equals(Checks.PROGRESS)));
        for (Failure failed : failures) {
            if (failed.first().isEmpty() || hasGuests(run, failed.variant())) {
                continue;
            }
            TrialSpec spec = spec(run, failed.variant());
            if (spec.cluster().isPresent() && (failed.isOfHistory() || isStuck(failed) || isLaw(spec, failed.what()))) {
                TrialRecord first = failed.first().orElseThrow();
                String name = name(run, failed.variant(), first.number());
                int shard = Math.max(1, failed.violation().map(Violation::shard).orElse(0));
                return Optional.of(stop -> new TrialStory(spec, first.seed(), shard, name, stop).about(failed.what()));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the search for the story of a trial that ended with an exception; empty without a group of nodes. It has
     * nothing to say unless the protocol threw it.
     *
     * @param variant from 0
     * @param number of the trial, from 1
     */
    public static Optional<Search> ofException(ScenarioRun run, int variant, int number) {
        TrialSpec spec = spec(run, variant);
        if (spec.cluster().isEmpty() || spec.guests().isPresent()) {
            return Optional.empty();
        }
        long seed =
                TrialSeeds.of(run.loaded().variants().get(variant).scenario().seed(), number);
        return Optional.of(stop -> {
            TrialStory story =
                    new TrialStory(spec, seed, throwingShard(spec, seed, stop), name(run, variant, number), stop);
            return story.check().flatMap(story::about);
        });
    }

    /** Repeats a trial to find the shard, from 1, whose protocol throws; 1 if there is none. */
    private static int throwingShard(TrialSpec spec, long seed, BooleanSupplier stop) {
        if (spec.cluster().orElseThrow().division().shards() == 1) {
            return 1;
        }
        List<Part> parts = List.of();
        try {
            TrialRun run = Trials.of(spec, seed, null);
            parts = run.parts();
            while (!stop.getAsBoolean() && run.step()) {}
            return 1;
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            return Sharded.shardOf(thrown, parts).orElse(0) + 1;
        } finally {
            parts.forEach(Part::close);
        }
    }

    /** Returns true if the nodes of a variant, from 0, are guests: too slow for a search of schedules. */
    public static boolean hasGuests(ScenarioRun run, int variant) {
        return spec(run, variant).guests().isPresent();
    }

    private static TrialSpec spec(ScenarioRun run, int variant) {
        Variant chosen = run.loaded().variants().get(variant);
        return chosen.scenario().trial(run.protocols());
    }

    /** A retry storm stops a correct protocol too, so it needs a cure and not a counterexample. */
    private static boolean isStuck(Failure failed) {
        return failed.what().equals(Checks.PROGRESS)
                && failed.first().orElseThrow().causes().stream()
                        .noneMatch(each -> each.cause().is(CauseTrait.STORM));
    }

    private static boolean isLaw(TrialSpec spec, String check) {
        return spec.cluster().orElseThrow().group().protocol().invariants().stream()
                .anyMatch(law -> law.name().equals(check));
    }

    /** Returns the name of a trial in a story, such as {@code trial 3 of variant 2}. */
    public static String name(ScenarioRun run, int variant, int number) {
        return "trial " + number + (run.loaded().variants().size() > 1 ? " of variant " + (variant + 1) : "");
    }
}
