package dev.drydock.course.grade.examine;

import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.protocol.memory.ChildOptions;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.FailureAnswer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.scenario.failure.ShortStories;
import dev.drydock.scenario.failure.Telling;
import dev.drydock.scenario.run.NodeLogs;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.StoppedTrial;
import dev.drydock.scenario.run.TrialException;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.verdict.RunVerdict;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Runs a scenario with the student's protocol or program. It passes exactly if {@code drydock run} would. */
final class ScenarioCheck {
    /** How often the search for a story may ask whether it goes on. A count, unlike a time, gives the same story each time. */
    private static final long STORY_WORK = 200_000;

    private static final String REAL_TIME = "The program ran in real time, so results can vary between runs.";
    private static final int MOST_REASONS = 3;
    private static final int COLUMNS = 72;

    private final Bench bench;
    private final List<Setting> settings = new ArrayList<>();
    private String options = "";

    ScenarioCheck(Bench bench, Optional<Long> seed) {
        this.bench = bench;
        seed.ifPresent(number -> {
            settings.add(Setting.parse("seed=" + number));
            options += " --seed " + number;
        });
        bench.job().submission().program().ifPresent(program -> {
            String run = "nodes.program.run="
                    + ChildOptions.fitted(program.run(), System.getenv()).stream()
                            .map(YamlPrinter::flow)
                            .collect(Collectors.joining(",", "[", "]"));
            settings.add(Setting.parse(run));
            settings.add(Setting.parse("nodes.program.folder="
                    + YamlPrinter.flow(bench.job().submission().folder().toString())));
            options += " --set " + CommandLineText.quoted(run);
        });
    }

    Outcome run(Method.Scenario method) {
        ScenarioRun run = read(method);
        Outcome outcome = run(run);
        return RunPrograms.areRepeatable(run.loaded().variants(), run.protocols())
                ? outcome
                : outcome.withReason(outcome.reason() + "\n" + REAL_TIME);
    }

    private Outcome run(ScenarioRun run) {
        Runner runner = run.runner(RunProgress.SILENT);
        try {
            runner.run(1);
        } catch (TrialException thrown) {
            Throwable first = Guard.causes(thrown).getLast();
            if (first instanceof OutOfMemoryError) {
                throw thrown;
            }
            return told(
                    "Trial " + thrown.trial() + " ends with " + Scripts.sentence(ThrowSite.describe(first)),
                    ShortStories.ofException(run, thrown.variant(), thrown.trial()));
        } catch (InputException problem) {
            return GuestFailure.in(problem).map(any -> ofNode(problem)).orElseThrow(() -> problem);
        }
        RunRecord record = run.record(runner);
        if (RunVerdict.isAsExpected(record)) {
            return Outcome.passed("Held in " + CountText.grouped(runner.done(), "trial") + ": "
                    + expectations(record).stream()
                            .map(Expectation::text)
                            .distinct()
                            .collect(Collectors.joining("; "))
                    + ".");
        }
        keepErrors(runner.logs());
        List<String> failures = Failure.of(record).stream()
                .limit(MOST_REASONS)
                .map(failure -> FailureAnswer.sentence(record, failure)
                        + (failure.isOfCheck() ? " " + failure.causeSentence() : ""))
                .toList();
        return failures.isEmpty()
                ? Outcome.notChecked(undecided(record)).withOptions(options)
                : told(String.join("\n", failures), ShortStories.ofFailure(record, run));
    }

    private ScenarioRun read(Method.Scenario method) {
        try {
            ScenarioRun run = ScenarioRun.of(
                    ScenarioText.read(bench.job().points().beside(method.file())), settings, bench.protocols());
            requireExpectations(method.file(), run);
            return run;
        } catch (InputException wrong) {
            throw bench.mistake(wrong.getMessage());
        }
    }

    static void requireExpectations(String file, ScenarioRun run) {
        if (run.loaded().scenario().expect().isEmpty()) {
            throw new InputException(file + " must have 'expect', or doing nothing would earn its points");
        }
    }

    /** Adds what programs wrote to standard error in the trial that failed, or else in the first. */
    private void keepErrors(List<NodeLogs> trials) {
        if (trials.isEmpty()) {
            return;
        }
        PrintStream prints = new PrintStream(bench.host().prints(), true, StandardCharsets.UTF_8);
        List<TraceEvent> lines = new ArrayList<>();
        trials.getLast().byNode().values().forEach(log -> {
            lines.addAll(log.head());
            lines.addAll(log.tail());
        });
        lines.sort(Comparator.comparingLong(TraceEvent::timeNanos));
        lines.forEach(line -> prints.println(line.node() + ": " + line.detail()));
    }

    private static List<Expectation> expectations(RunRecord record) {
        return record.variants().stream()
                .flatMap(variant -> variant.expectations().stream())
                .toList();
    }

    private static String undecided(RunRecord record) {
        return expectations(record).stream()
                .filter(each -> each.status() != Verdict.Status.HELD)
                .limit(MOST_REASONS)
                .map(each -> Scripts.sentence("The expectation '" + each.text() + "' is undecided: " + each.detail()))
                .collect(Collectors.joining("\n"));
    }

    /** The lines after the first quote the node. */
    private Outcome ofNode(InputException problem) {
        return Outcome.failed(RunOutcome.capital(StoppedTrial.describe(problem)).replace("\n", "\n "))
                .withOptions(options);
    }

    private Outcome told(String how, Optional<ShortStories.Search> search) {
        AtomicLong asked = new AtomicLong();
        BooleanSupplier end = bench.endOfShortening();
        Optional<ShortStory> found = search.flatMap(
                        each -> each.until(() -> asked.incrementAndGet() > STORY_WORK || end.getAsBoolean()))
                .filter(ShortStory::isTold);
        if (found.isEmpty()) {
            return Outcome.failed(how).withOptions(options);
        }
        ShortStory story = found.get();
        if (!story.isScenario()) {
            String violation = Scripts.sentence(story.violation());
            return Outcome.failed(
                            how.endsWith(violation) ? how : how + "\nIn the shorter run of the script: " + violation)
                    .withScript(
                            Scripts.text(Telling.below(story.script().lines().toList(), story.steps())));
        }
        List<String> lines = new ArrayList<>();
        lines.add(TextStyle.wrap(story.summary(), COLUMNS, ""));
        story.steps().forEach(step -> lines.add(TextStyle.wrap(step.text(), COLUMNS, "    ")));
        lines.add(TextStyle.wrap("This counterexample fails " + Scripts.sentence(story.violation()), COLUMNS, ""));
        return Outcome.failed(how)
                .withStory(Scripts.text(lines), story.script())
                .withOptions(story.playOptions());
    }
}
