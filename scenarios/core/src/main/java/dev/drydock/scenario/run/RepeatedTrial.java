package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Simulates a trial. With guests or a user's gRPC balancer, the first trial runs twice, to check that its seed repeats it.
 * The result is a verdict of that trial, so stores, shards and engines carry it like any other. Programs are slow, so
 * their trial repeats only its first seconds, unless it has a failure that the seed must bring back.
 *
 * <p>A difference leaves the check undecided, and fails no run. Both runs are executions of the guests, so what the other
 * checks found in the first is true; but something is outside the simulator's control, and no seed repeats it. A
 * guest that crashes in the second run fails the run, as it would in the first.
 */
final class RepeatedTrial {
    private static final int SLICE = 64;
    private static final int FIRST_SECONDS = 2;
    private static final int FIRST_MESSAGES = 100;

    private static final String ADVICE = ". A seed will not repeat a failure; look for a thread, clock, random number,"
            + " file or static field that the simulator does not control";

    private final TrialSpec spec;
    private final long seed;
    private final int number;
    private final TrialRun first;

    /** Null if the trial runs once. */
    private final OutputComparison outputs;

    /** Both are null until the first run has ended. */
    private TrialOutcome outcome;

    private TrialRun second;
    private Consumer<TrialOutcome> repeating = result -> {};

    /** The seconds that are repeated; empty for all. */
    private OptionalLong beginning = OptionalLong.empty();

    /** @param first has not started */
    RepeatedTrial(TrialRun first, TrialSpec spec, long seed, int number) {
        this.first = first;
        this.spec = spec;
        this.seed = seed;
        this.number = number;
        boolean twice = number == 1
                && (spec.guests().isPresent() || hasOwnBalancer(spec))
                && whyOnce(spec).isEmpty();
        this.outputs = twice ? new OutputComparison() : null;
        if (twice) {
            first.passOutputsTo(outputs::keep);
        }
    }

    private static boolean hasOwnBalancer(TrialSpec spec) {
        return spec.services().stream()
                .flatMap(all -> all.services().stream())
                .anyMatch(service -> GrpcProvider.runsOwnCode(service.balancer().policy()));
    }

    /** Returns the notices of a run whose guests cannot be repeated, or are not checked for that. */
    static Stream<String> notes(List<Variant> variants, Protocols protocols) {
        return ofGuests(variants, protocols)
                .flatMap(spec -> whyOnce(spec).stream())
                .distinct();
    }

    /** Returns true if no seed repeats the trials of some variant. */
    static boolean isImpossible(List<Variant> variants, Protocols protocols) {
        return ofGuests(variants, protocols)
                .flatMap(spec -> spec.guests().stream())
                .anyMatch(group -> group.protocol().whyNotRepeatable().isPresent());
    }

    private static Stream<TrialSpec> ofGuests(List<Variant> variants, Protocols protocols) {
        return variants.stream()
                .map(Variant::scenario)
                .filter(scenario -> hasGuests(scenario, protocols))
                .map(scenario -> scenario.trial(protocols));
    }

    /** Returns the notice of guests whose first trial runs only once. */
    private static Optional<String> whyOnce(TrialSpec spec) {
        return spec.guests()
                .map(group -> group.protocol())
                .flatMap(protocol -> protocol.whyNotRepeatable()
                        .map(why -> "A seed does not repeat these trials, because " + why
                                + ". No trial was run twice. Latencies include Drydock's own delay.")
                        .or(() -> protocol.options() instanceof ProgramOptions program && !program.runTwice()
                                ? Optional.of("No trial was run twice, so it is not known whether a seed repeats them.")
                                : Optional.empty()));
    }

    private static boolean hasGuests(Scenario scenario, Protocols protocols) {
        return scenario.nodes()
                .flatMap(Nodes::group)
                .map(group -> protocols.inScenarios().get(group.protocol()))
                .filter(ProtocolProvider::hostsGuests)
                .isPresent();
    }

    /**
     * Runs to the end; see {@link TrialRun#run}.
     *
     * @param repeating gets the outcome of the first run if a second follows
     */
    TrialOutcome run(BooleanSupplier aborted, RunProgress progress, Consumer<TrialOutcome> repeating) {
        this.repeating = repeating;
        if (spec.guests().isEmpty() && outputs == null) {
            return first.run(seed, number, aborted);
        }
        long duration = spec.measure().durationNanos();
        Optional<TrialOutcome> result = advance(SLICE);
        while (result.isEmpty()) {
            if (aborted.getAsBoolean()) {
                close();
                throw new IllegalStateException("trial " + number + " was aborted");
            }
            progress.within(number, (second == null ? first : second).now(), duration, second != null);
            result = advance(SLICE);
        }
        return result.get();
    }

    /** Runs this many events at most; see {@link TrialRun#advance}. */
    Optional<TrialOutcome> advance(int events) {
        return second == null ? first.advance(events, seed, number).flatMap(this::afterFirst) : repeat(events);
    }

    /** Ends the guests of a trial that is left before its end. */
    void close() {
        first.close();
        if (second != null) {
            second.close();
        }
    }

    /** Returns the simulated time of the first run. */
    long now() {
        return first.now();
    }

    private Optional<TrialOutcome> afterFirst(TrialOutcome result) {
        if (outputs == null) {
            return Optional.of(result);
        }
        outcome = result;
        repeating.accept(result);
        boolean programs = spec.guests()
                .filter(group -> group.protocol().options() instanceof ProgramOptions)
                .isPresent();
        if (programs && !TrialChecks.of(result).hasFailedCheck()) {
            beginning = outputs.keepBeginning(FIRST_SECONDS, FIRST_MESSAGES);
        }
        second = TrialChecks.prepare(spec, seed, false, List.of());
        second.passOutputsTo(outputs::compare);
        return Optional.empty();
    }

    private Optional<TrialOutcome> repeat(int events) {
        try {
            Optional<TrialOutcome> again = second.advance(events, seed, number);
            if (again.isEmpty() && !outputs.differs() && !outputs.hasRepeatedBeginning()) {
                return Optional.empty();
            }
            second.close();
            return Optional.of(judged(outputs.difference()
                    .or(() -> again.map(each -> each.record().traceHash())
                            .filter(hash -> !hash.equals(outcome.record().traceHash()))
                            .map(hash -> spec.guests().isPresent()
                                    ? "its timers or writes: all messages were the same"
                                    : "the choices of the balancer, so the results may depend on --jobs"))));
        } catch (InputException | IllegalStateException stopped) {
            if (GuestFailure.in(stopped).isPresent()) {
                throw stopped;
            }
            return Optional.of(judged(
                    outputs.differs()
                            ? outputs.difference()
                            : Optional.of("its end: only the second run failed (" + stopped.getMessage() + ")")));
        }
    }

    private Verdict held() {
        String same = "trial " + number + " ran twice with the same ";
        return beginning.isEmpty()
                ? Verdict.held(Checks.REPEATABLE, new Evidence(outcome.record().events(), "event"), same + "events")
                : Verdict.held(
                        Checks.REPEATABLE,
                        new Evidence(outputs.matched(), "message"),
                        "the first " + beginning.getAsLong() + " s of " + same + "messages");
    }

    private TrialOutcome judged(Optional<String> difference) {
        List<Verdict> verdicts = new ArrayList<>(outcome.record().verdicts());
        verdicts.add(
                difference.isEmpty()
                        ? held()
                        : Verdict.notChecked(
                                Checks.REPEATABLE,
                                "trial " + number + " ran twice and first differed in " + difference.get() + ADVICE));
        return outcome.with(outcome.record().withVerdicts(verdicts), outcome.history());
    }
}
