package dev.drydock.scenario.failure;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Checks;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.wording.Failure;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.failure.Shortening.Failing;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.StoppedTrial;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.verdict.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * The search for the short story of a trial of guests. Their steps are slow and their states cannot be copied, so the scenario
 * is reduced, and not the schedule: each candidate is a file with listed requests and faults, which runs as an ordinary trial.
 *
 * @param scenario without a sweep
 * @param check the one that failed, of which {@link #tells} is true
 * @param name of the trial, such as {@code trial 3}
 */
public record GuestStory(Scenario scenario, Protocols protocols, TrialRecord trial, String check, String name)
        implements ShortStories.Search {
    private static final int RUNS_OF_PROGRAMS = 40;
    private static final int RUNS_OF_LIBRARIES = 1_000;

    /** Returns true for the checks that get a story. Progress gets none: a request before any election fails it too. */
    public static boolean tells(String check) {
        return Checks.OF_ANSWERS.contains(check) || check.equals(Checks.CATCHES_UP) || isOfStep(check);
    }

    /** Returns true for a check that a node's step breaks, whatever clients see. */
    static boolean isOfStep(String check) {
        return check.equals(Checks.ELECTION_SAFETY) || check.equals(Checks.NO_EXCEPTION);
    }

    /** Returns the search for a trial that has stopped its run; empty unless a library has failed. */
    public static Optional<ShortStories.Search> ofStop(ScenarioRun run, StoppedTrial stopped) {
        Scenario scenario = run.loaded().variants().get(stopped.variant()).scenario();
        if (GuestFailure.in(stopped).isEmpty() || !WatchedTrial.isOfLibrary(scenario.trial(run.protocols()))) {
            return Optional.empty();
        }
        String name = ShortStories.name(run, stopped.variant(), stopped.trial());
        long seed = TrialSeeds.of(scenario.seed(), stopped.trial());
        // The search repeats the trial, and needs only its number and seed for that.
        TrialRecord trial = new TrialRecord(
                stopped.trial(), seed, "", 0, 0, new TreeMap<>(), List.of(), List.of(), List.of(), List.of());
        return Optional.of(new GuestStory(scenario, run.protocols(), trial, Checks.NO_EXCEPTION, name));
    }

    /** Returns the search for a run's first failure; empty unless guests fail a check that gets a story. */
    static Optional<ShortStories.Search> ofFailure(RunRecord record, ScenarioRun run) {
        return Failure.of(record).stream()
                .filter(failed -> failed.first().isPresent() && tells(failed.what()))
                .findFirst()
                .filter(failed -> ShortStories.hasGuests(run, failed.variant()))
                .map(failed -> new GuestStory(
                        run.loaded().variants().get(failed.variant()).scenario(),
                        run.protocols(),
                        failed.first().orElseThrow(),
                        failed.what(),
                        ShortStories.name(
                                run,
                                failed.variant(),
                                failed.first().orElseThrow().number())));
    }

    @Override
    public Optional<ShortStory> until(BooleanSupplier stop) {
        Optional<ProgramOptions> program = RunPrograms.of(scenario);
        if (isInRealTime()) {
            return none("the nodes ran in real time, in which no trial can be repeated");
        }
        WatchedTrial again;
        StoryFile file;
        try {
            file = new StoryFile(scenario, protocols, check);
            again = new WatchedTrial(
                    scenario.trial(protocols),
                    trial.seed(),
                    soFar -> suspects(soFar).settled(),
                    stop);
        } catch (Mistakes wrong) {
            return none("the scenario cannot be written with a list of requests");
        } catch (InputException | IllegalStateException another) {
            return none(name + " ended with an error when it ran again");
        }
        if (again.isTooLong()) {
            return none(name + " has more than " + CountText.grouped(WatchedTrial.MOST_LISTED)
                    + " requests and faults; shorten it, or lower its rate");
        }
        Suspects suspects = suspects(again);
        String asked = askedNode(again);
        long last = suspects.settled();
        if (again.brokenAt.containsKey(check)) {
            // The faults must outlast the step.
            last += Plot.MILLI;
            file.runPast(last);
        }
        Plot whole = new Plot(scenario.seed(), trial.number(), count(), again.requests, again.faults, List.of())
                .until(Math.min(scenario.durationNanos() - 1, last));

        // One wrong read of a register has several names, depending on the writes around it. So has a lost value,
        // depending on the nodes that are left.
        String wanted = check.equals(Checks.LINEARIZABLE) || check.equals(Checks.CONVERGED)
                ? ""
                : again.thrown.orElseGet(this::symptom);
        Shortening shortening =
                new Shortening(file, check, wanted, program.isPresent() ? RUNS_OF_PROGRAMS : RUNS_OF_LIBRARIES, stop);
        return shortening
                .of(whole, suspects)
                .map(best -> story(best, shortening, file, asked))
                .or(() -> stop.getAsBoolean() ? asRecorded(file, asked) : Optional.empty())
                .or(() -> none(name + " did not fail when it ran again with its requests and faults listed"
                        + (isKnownToRepeat() ? "" : "; the nodes may use a clock or random numbers of their own")));
    }

    /** Returns true if there is nothing to search, because no trial can be repeated. */
    public boolean isInRealTime() {
        return RunPrograms.of(scenario)
                .filter(options -> !protocols.programs().starterOf(options).isRepeatable(options))
                .isPresent();
    }

    /** Returns the node that got the wrong operation; empty if that is not known. */
    private String askedNode(WatchedTrial again) {
        if (trial.conflict() == null || !check.equals(Checks.LINEARIZABLE)) {
            return "";
        }
        long began =
                trial.conflict().operations().get(trial.conflict().culprit()).invokedNanos();
        List<String> nodes = again.requests.stream()
                .filter(request -> request.at() == began)
                .map(request -> RunPrograms.naming(scenario).of(request.to()))
                .distinct()
                .toList();
        return nodes.size() == 1 ? nodes.getFirst() : "";
    }

    private String naming(String asked) {
        return asked.isEmpty() ? "" : " In " + name + ", the client with the wrong answer had asked " + asked + ".";
    }

    private Suspects suspects(WatchedTrial again) {
        return Suspects.of(check, trial.conflict(), again);
    }

    /** Returns the story that needs no run; empty if the failure is no wrong answer at one moment. */
    private Optional<ShortStory> asRecorded(StoryFile file, String asked) {
        if (check.equals(Checks.CONVERGED) || !Checks.OF_ANSWERS.contains(check)) {
            return Optional.empty();
        }

        return ofTrial().stream()
                .flatMap(verdict -> Moment.of(trial, verdict).stream()
                        .mapToObj(wrong -> new ShortStory(
                                "This counterexample is " + name
                                        + " as it was recorded, with only its faults and what the check points to."
                                        + naming(asked),
                                StoryWords.steps(trial, wrong),
                                violation(verdict),
                                false,
                                "It is not reduced: its file runs the whole trial, and the failure may need other requests too.",
                                script(trial.number(), wrong, file.unchanged(trial.number())))))
                .findFirst();
    }

    private Optional<Verdict> ofTrial() {
        return trial.verdicts().stream()
                .filter(verdict -> verdict.name().equals(check))
                .findFirst();
    }

    /** Returns a further sentence if the story's history is wrong in another way than the trial's. */
    private String otherSymptom(Verdict ofStory) {
        String before = symptom();
        String now = ofStory.violation().symptom();
        return before.isEmpty() || now.isEmpty() || before.equals(now)
                ? ""
                : " It fails the same check with another symptom: \"" + now + "\" in place of \"" + before + "\".";
    }

    private String symptom() {
        return ofTrial().map(Verdict::violation).map(Violation::symptom).orElse("");
    }

    private String violation(Verdict broken) {
        return (check.equals(Checks.CATCHES_UP) || check.equals(Checks.ELECTION_SAFETY)
                        ? check
                        : "the check '" + check + "'")
                + ": " + broken.detail();
    }

    private static String script(int number, long moment, String text) {
        return PlayerCommand.opening(ShortStory.SCENARIO_MARK, number, OptionalLong.of(moment)) + "\n" + text;
    }

    private boolean isKnownToRepeat() {
        return trial.verdicts().stream()
                .anyMatch(
                        verdict -> verdict.name().equals(Checks.REPEATABLE) && verdict.status() == Verdict.Status.HELD);
    }

    private int count() {
        return scenario.nodes().orElseThrow().group().orElseThrow().count();
    }

    private static Optional<ShortStory> none(String why) {
        return Optional.of(ShortStory.none(why));
    }

    private ShortStory story(Failing best, Shortening shortening, StoryFile file, String asked) {
        Plot plot = best.plot();
        List<String> kept = file.settings().stream()
                .filter(key -> !plot.plain().contains(key))
                .toList();
        NodeNaming names = RunPrograms.naming(scenario, plot.nodes());
        String summary = "Reduced from " + name + " in " + CountText.grouped(shortening.runs(), "run")
                + ", this counterexample has "
                + CountText.of(plot.nodes(), "node") + ", "
                + CountText.grouped(plot.requests().size(), "request") + " and "
                + CountText.grouped(plot.faults().size(), "fault") + "."
                + (kept.isEmpty() ? "" : " It keeps the scenario's " + ListText.of(kept, "and") + ".")
                + (plot.nodes() == count()
                        ? ""
                        : " Its nodes are numbered anew, and do not match those of " + name + ".")
                + (StoryWords.isAbridged(best)
                        ? " Only the requests that the check points to are shown; the counterexample's file has all."
                        : "")
                + otherSymptom(best.verdict()) + naming(asked);
        boolean minimal = shortening.isMinimal();
        return new ShortStory(
                summary,
                StoryWords.steps(best, names),
                violation(best.verdict()),
                minimal,
                (plot.requests().isEmpty()
                                        && plot.faults().isEmpty()
                                        && RunPrograms.of(scenario).isPresent()
                                ? "The final reads alone fail the check."
                                : minimal
                                        ? "Without any one of its requests or faults, the check does not fail"
                                                + (shortening.hasSmallerFailure() ? " in this way." : ".")
                                        : "It is shortened, but not every request and fault was shown to be needed.")
                        + " The trial may have had other causes too, so repeat it after a repair.",
                script(plot.trial(), StoryWords.moment(best), best.text()));
    }
}
