package dev.drydock.cli.maelstrom;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Checks;
import dev.drydock.record.Circumstance;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.failure.StoryText;
import dev.drydock.report.history.OperationDiagram;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.failure.LostRequest;
import dev.drydock.scenario.failure.Strictness;
import dev.drydock.verdict.Blame;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a test: the verdict, the numbers that courses grade under Maelstrom's names, and what to type next. */
record TestText(TestOptions test, RunRecord run, TextStyle style) {
    private static final double MOST = 0.5;
    private static final long MORE_TRIALS = 10;
    private static final Pattern KEY = Pattern.compile("(?<![\\w./-])(?:workload|network|nodes)(?:\\.[a-z]\\w*)+");

    /** Without requests, nothing that a course grades was checked. A trial that did not repeat can still pass. */
    static Verdict.Status status(RunRecord run) {
        if (RunVerdict.status(run) == Verdict.Status.BROKEN) {
            return Verdict.Status.BROKEN;
        }
        return RunVerdict.isAsExpected(run) && !RunVerdict.expectations(run).isEmpty()
                ? Verdict.Status.HELD
                : Verdict.Status.UNDECIDED;
    }

    /** @param idle a sentence for each option that had no effect */
    String render(Optional<RunFolder> folder, List<String> idle) {
        Screen screen = new Screen(style);
        screen.add(Need.ESSENTIAL, headline());
        Optional<String> example = folder.flatMap(this::lostRequest);
        screen.add(
                        Need.ESSENTIAL,
                        lines(Stream.of(reasons(), example.stream(), silence().stream())
                                .flatMap(each -> each)))
                .joined();
        Optional<Failure> wrong = Failure.of(run).stream()
                .findFirst()
                .filter(failure -> failure.first().isPresent());
        screen.add(Need.MAIN, wrong.flatMap(this::diagram).orElse(""));
        screen.add(Need.ESSENTIAL, lines(wrong.stream().flatMap(this::rules)));
        screen.add(Need.ESSENTIAL, wrong.isPresent() || !isChecked() ? "" : numbers());
        screen.add(Need.ESSENTIAL, lines(Stream.concat(remarks(), idle.stream())));
        ShortStory.of(run).ifPresent(story -> add(screen, story, folder));
        screen.add(Need.ESSENTIAL, lines(keys(example.isEmpty()).stream()));
        screen.add(Need.ESSENTIAL, commands(wrong) + folder.map(TestText::where).orElse(""));
        return screen.render();
    }

    /** Returns what this test demands beyond what a user of Maelstrom expects. */
    private Stream<String> rules(Failure failure) {
        return Stream.concat(
                Strictness.of(failure, test.kind()).stream(),
                Stream.of("A node that the nemesis kills restarts without its memory, and must still answer correctly.")
                        .filter(any -> test.nemeses.contains(TestOptions.Nemesis.KILL)));
    }

    private String headline() {
        String word = run.interrupted()
                ? "Interrupted:"
                : switch (status(run)) {
                    case HELD -> "Passed:";
                    case BROKEN -> "Failed:";
                    case UNDECIDED -> "Undecided:";
                };
        long trials = Variants.trialsDone(run);
        return style.of(status(run), word) + " " + test.kind().word() + " on " + CountText.grouped(test.count(), "node")
                + (trials == 1 ? "" : ", " + CountText.grouped(trials, "trial")) + ", seed " + run.seed() + ".\n";
    }

    /** Returns what failed; or else what was checked, what was not, and how many operations were lost. */
    private Stream<String> reasons() {
        if (status(run) == Verdict.Status.BROKEN) {
            List<Failure> failures = Failure.of(run);
            // The sentence about the share of successes has the losses in it.
            boolean lacksCause = failures.stream().noneMatch(this::isOfSuccesses)
                    && (mostAreLost()
                            || failures.stream().anyMatch(each -> each.what().equals(Checks.PROGRESS)));
            // A kind of request that never succeeds explains a lack of progress, but adds nothing to these.
            boolean isExplained = failures.stream().anyMatch(each -> each.isOfAnswers() || isOfSuccesses(each));
            return Stream.concat(
                    failures.stream()
                            .filter(each -> !(isExplained && each.what().equals(Checks.SERVED)))
                            .sorted(Comparator.comparing(each -> !each.what().equals(Checks.SERVED)))
                            .map(this::sentence),
                    losses().filter(any -> lacksCause).map(Words::sentence).stream());
        } else if (test.rate == 0) {
            return Stream.of("With --rate 0 there are no requests, so no answer was checked.");
        }
        String own = WorkloadCheck.nameFor(test.kind());
        return Stream.of(
                        Variants.verdict(only(), own).map(this::finding).stream(),
                        only().verdicts().stream()
                                .filter(each -> each.status() != Verdict.Status.HELD)
                                .filter(each -> !List.of(own, Checks.REPEATABLE).contains(each.name()))
                                .map(each -> "the check " + each.name() + " is undecided (" + each.detail() + ")"),
                        only().expectations().stream()
                                .filter(each -> !List.of(own, Checks.SERVED).contains(each.text())
                                        && each.status() != Verdict.Status.HELD)
                                .map(Expectation::detail),
                        losses().stream(),
                        faults().stream())
                .flatMap(each -> each)
                .map(Words::sentence);
    }

    /** Says what the workload's check found. Of several trials, its detail has only how much was checked. */
    private String finding(Verdict own) {
        if (own.status() != Verdict.Status.HELD || only().trialsDone() == 1) {
            return own.detail();
        }
        String held = switch (test.kind()) {
            case LIN_KV -> "the history is linearizable";
            case ECHO -> "every text came back unchanged";
            case UNIQUE_IDS -> "no id was a duplicate";
            case BROADCAST, G_SET -> "every acknowledged value reached every node";
            case G_COUNTER, PN_COUNTER -> "every node ended with a valid sum";
            case KAFKA -> "every log kept its messages, in order and without gaps,";
            case TXN_LIST_APPEND, TXN_RW_REGISTER ->
                "nothing contradicted " + test.consistency().word();
        };
        return held + " " + own.detail();
    }

    /** Says how many faults a pass rests on. The record has those of the first trials only. */
    private Optional<String> faults() {
        if (status(run) != Verdict.Status.HELD || TestScenario.nemeses(test).isEmpty()) {
            return Optional.empty();
        }
        List<TrialRecord> kept = only().trials();
        long count = kept.stream().mapToLong(trial -> trial.faults().size()).sum();
        String where = kept.size() == only().trialsDone()
                ? ""
                : " in the first " + (kept.size() == 1 ? "trial" : kept.size() + " trials");
        return Optional.of("the nemesis tried " + CountText.grouped(count, "fault") + where
                + "; other seeds try others (--test-count " + MORE_TRIALS * test.testCount + ")");
    }

    /** Returns an example of a request that did not succeed, if too few did. */
    private Optional<String> lostRequest(RunFolder folder) {
        return only().trials().stream()
                .filter(trial -> trial.number() == 1 && Failure.of(run).stream().anyMatch(this::isOfSuccesses))
                .findFirst()
                .flatMap(trial -> LostRequest.of(folder, trial.faults()));
    }

    /** Returns the usual reasons for silence, if that has cost most of the operations. */
    private Optional<String> silence() {
        return Blame.ofLosses(run.variants())
                .filter(blame -> mostAreLost() && blame.cause().cause().name().equals(OperationCause.STALLED.id()))
                .map(any -> "If a node answers late or never, check first that it flushes standard output after each"
                        + " message (in Python: flush=True), and then that its handler replies and does not block.");
    }

    private boolean mostAreLost() {
        return LeftOut.lost(only()).filter(lost -> lost.share() >= MOST).isPresent();
    }

    private boolean isOfSuccesses(Failure failure) {
        return Bound.of(failure.what(), only())
                .filter(bound -> bound.measure().name().equals(WorkloadMeasures.SUCCESS_SHARE))
                .isPresent();
    }

    private Stream<String> remarks() {
        Optional<Verdict> repeated = Variants.verdict(only(), Checks.REPEATABLE);
        return Stream.of(
                        run.limits().stream().map(LimitNotes::sentence),
                        run.warnings().stream(),
                        run.notes().stream(),
                        repeated.map(each -> Words.sentence(each.detail())).stream())
                .flatMap(each -> each)
                .distinct();
    }

    private String sentence(Failure failure) {
        if (isOfSuccesses(failure)) {
            return (test.kind() == WorkloadKind.ECHO
                            ? "Every echo must be answered"
                            : test.availability()
                                            .filter(share -> share.signum() > 0)
                                            .isEmpty()
                                    ? "No request succeeded"
                                    : "Fewer requests succeeded than --availability demands")
                    + losses().map(lost -> ": " + lost).orElse("") + ".";
        } else if (failure.what().equals(Checks.SERVED)) {
            return failure.causeSentence() + " As in Maelstrom, each kind of request must succeed at least once."
                    + " If there were only a few, raise --time-limit or --rate.";
        }
        return failure.first()
                        .filter(any -> failure.trials() > 1)
                        .map(trial ->
                                RunOutcome.capital(failure.extent()) + ", first in trial " + trial.number() + ". ")
                        .orElse("")
                + failure.causeSentence();
    }

    private Optional<String> losses() {
        String why = Blame.ofLosses(run.variants())
                .map(blame -> "; the largest cause: " + blame.cause().cause().reason())
                .orElse("");
        return LeftOut.lost(only()).map(lost -> LeftOutWords.clause(lost) + why);
    }

    private Optional<String> diagram(Failure failure) {
        return failure.first()
                .filter(any -> failure.isOfHistory())
                .map(TrialRecord::conflict)
                .map(conflict -> OperationDiagram.of(conflict, style).text());
    }

    /** Without room for the story, a short screen has the command that plays it. */
    private void add(Screen screen, ShortStory story, Optional<RunFolder> folder) {
        Optional<String> play =
                PlayerCommand.ofStory(run, folder.map(RunFolder::path).orElse(null));
        List<String> forms = List.of(
                play.filter(any -> story.isTold())
                        .map(command -> style.command("Play the same failure as a counterexample:", command))
                        .orElse(""),
                StoryText.of(story, play, style));
        screen.add(Need.ESSENTIAL, forms.getLast()).shortly(0, 1, forms::get);
    }

    private VariantRecord only() {
        return run.variants().getFirst();
    }

    private boolean isChecked() {
        return Variants.verdict(only(), WorkloadCheck.nameFor(test.kind()))
                .filter(each -> each.status() == Verdict.Status.HELD)
                .isPresent();
    }

    private String numbers() {
        Optional<String> messages = mean(WorkloadMeasures.SERVER_MESSAGES)
                .filter(any -> test.kind() == WorkloadKind.BROADCAST || test.kind() == WorkloadKind.KAFKA)
                .map(count -> String.format(Locale.ROOT, "  msgs-per-op       %.2f between servers\n", count));
        Optional<String> latencies = latency("p50")
                .map(median -> String.format(
                        Locale.ROOT,
                        "  stable-latencies  median %.0f ms, p95 %.0f ms, p99 %.0f ms, max %.0f ms\n",
                        median,
                        latency("p95").orElseThrow(),
                        latency("p99").orElseThrow(),
                        latency("max").orElseThrow()));
        // Rounded down, so that one failed request never looks like none.
        Optional<String> succeeded = mean(WorkloadMeasures.SUCCESS_SHARE)
                .filter(any -> test.availability().isPresent() && test.kind() != WorkloadKind.ECHO)
                .map(share ->
                        String.format(Locale.ROOT, "  ok-fraction       %.3f\n", Math.floor(share * 1e3 + 1e-9) / 1e3));
        return Stream.of(messages, latencies, succeeded)
                .flatMap(Optional::stream)
                .collect(Collectors.joining());
    }

    private Optional<Double> latency(String figure) {
        return mean(WorkloadMeasures.STABLE_LATENCY + "." + figure).map(nanos -> nanos / 1e6);
    }

    private Optional<Double> mean(String measure) {
        return Variants.summary(only(), measure).map(summary -> summary.mean().value());
    }

    /**
     * Says how to set the scenario keys that the answer names, as the user has written no scenario.
     *
     * @param ofReasons false if the node must be mended, so that a longer timeout would be bad advice
     */
    private Optional<String> keys(boolean ofReasons) {
        List<String> keys = Stream.of(
                        reasons().filter(any -> ofReasons),
                        remarks(),
                        ShortStory.of(run).map(ShortStory::summary).stream())
                .flatMap(each -> each)
                .flatMap(text -> KEY.matcher(text).results().map(MatchResult::group))
                .distinct()
                .toList();
        return keys.stream()
                .findFirst()
                .map(first -> ListText.of(keys, "and") + (keys.size() == 1 ? " is a key" : " are keys")
                        + " of the scenario file that this test wrote. To change " + (keys.size() == 1 ? "it" : "one")
                        + ", add --set " + first + "=VALUE to the drydock run below.");
    }

    private String commands(Optional<Failure> wrong) {
        if (Circumstance.UNREPEATABLE.of(run).isPresent()) {
            return style.command("Run a new test:", run.command());
        }
        int trial = wrong.flatMap(Failure::first).map(TrialRecord::number).orElse(1);
        OptionalLong moment = wrong.map(Failure::moment).orElse(OptionalLong.empty());
        return style.command(
                        "Repeat:",
                        wrong.map(Failure::command)
                                .filter(text -> !text.isEmpty())
                                .orElse(run.command()))
                + PlayerCommand.of(run)
                        .map(player -> style.command(
                                ShortStory.of(run).filter(ShortStory::isTold).isPresent()
                                        ? "Play the whole trial:"
                                        : "Play:",
                                wrong.isEmpty() ? player.of(run, 0) : player.of(run, 0, trial, moment)))
                        .orElse("");
    }

    private static String where(RunFolder folder) {
        return Files.exists(folder.file(RunFolder.REPORT))
                ? "Report: " + folder.file(RunFolder.REPORT)
                : "Record: " + folder.path();
    }

    private String lines(Stream<String> sentences) {
        return sentences
                .map(sentence -> TextStyle.wrap(style.shown(sentence), style.width(), "") + "\n")
                .collect(Collectors.joining());
    }
}
