package dev.drydock.cli.run;

import dev.drydock.cli.stored.SinceLast;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.watch.Pass;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.Reports;
import dev.drydock.report.TextReport;
import dev.drydock.report.block.Screen;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.failure.ShortStories;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.Runner;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Saves and prints a run under {@code --watch}, in the order in which people wait for it: the answer, the record with its
 * page, the figures. A save may end it after each step, and the folder then has one whole run.
 */
record WatchedEnding(RunEnding usual, Pass pass, SinceLast answers, WatchedTrials trials, WatchedReport report) {

    /** Returns the exit status. */
    int keep(RunRecord record, Runner runner, Optional<RunStories> stories, Optional<Supplier<RunRecord>> cure) {
        Optional<ShortStories.Search> search = stories.flatMap(each -> each.searchFor(record));
        // A program that reads the JSON expects the files to be there.
        boolean early = search.isEmpty() && !usual.results().json();
        if (early) {
            answer(record, runner, cure.isPresent());
        }
        RunEnding.Saved saved = usual.save(record, runner, Optional.empty(), false, true, files -> page(record, files));
        RunFolder folder = saved.folder();
        trials.completed(folder, usual.place().fingerprint());
        report.saved(folder);
        RunRecord told = search.<Supplier<RunRecord>>map(
                        each -> () -> stories.orElseThrow().added(record, each, folder, cure))
                .or(() -> cure)
                .map(step -> amended(pass.await(step), folder))
                .orElse(record);
        if (early) {
            usual.results().print(usual.results().cures(told));
        } else {
            answer(told, runner, false);
        }
        usual.results().printWhere(folder);
        if (!saved.missing().isEmpty()) {
            throw Records.incomplete(folder, saved.missing());
        }
        usual.options().results.junit().write(() -> usual.origin().tests(told));
        usual.logs().mention(folder);
        saved.monitor().ifPresent(output -> output.report(usual.results(), folder));
        if (usual.options().results.withReport()) {
            Function<RunFolder, Optional<String>> figures = pass.await(() -> Reports.drawFigures(told, pass::check));
            add(folder, files -> figures.apply(files).ifPresent(usual.results()::warn));
            report.hasFigures();
        }
        return Exit.of(told);
    }

    private RunRecord amended(RunRecord told, RunFolder folder) {
        add(folder, files -> {
            usual.writeTold(told, Optional.empty(), files);
            page(told, files);
        });
        report.saved(folder);
        return told;
    }

    private void page(RunRecord record, RunFolder files) {
        if (usual.options().results.withReport()) {
            report.write(pass.await(() -> HtmlReport.render(record)), files);
        }
    }

    private void add(RunFolder folder, Consumer<RunFolder> writer) {
        try (PendingFolder more = PendingFolder.in(folder, usual.results()::warnAlways)) {
            writer.accept(more.files());
            if (!more.commitTo(usual.place().fingerprint())) {
                throw new EnvironmentException(
                        "something else has changed " + folder.path() + " meanwhile; give each command its own --out",
                        null);
            }
        }
    }

    private void answer(RunRecord record, Runner runner, boolean curesFollow) {
        RunResults results = usual.results();
        RunFolder folder = usual.place().home();
        long simulated =
                runner.done() - usual.store().reused().map(Reuse::trials).orElse(0L);
        SinceLast.Answer answer = answers.compare(record, runner, usual.origin().files(), folder.path());
        pass.answers();
        if (results.json()) {
            PrintWriter out = results.spec().commandLine().getOut();
            out.println(answer.json(simulated));
            out.flush();
        } else if (!results.quiet()) {
            results.printAnswer(record, folder, curesFollow, screen -> {
                answer.describe(screen);
                screen.add(Screen.Need.ESSENTIAL, screen.style().faint(effort(record, simulated, runner.done())))
                        .joined()
                        .last(TextReport.OUTCOME + 2);
            });
        }
        // An answer that was dropped is not the one that the user compares the next with.
        pass.check();
        answers.shown(answer);
    }

    private String effort(RunRecord record, long simulated, long all) {
        String time = String.format(Locale.ROOT, "%.2f s", pass.elapsedNanos() / 1e9);
        if (record.search() != null) {
            return "Searched in " + time + ".";
        }
        if (simulated == 0) {
            return "Answered from stored trials in " + time + ".";
        }
        return simulated == all
                ? "Simulated " + CountText.grouped(all, "trial") + " in " + time + "."
                : "Simulated " + Quantities.count(simulated) + " of " + CountText.grouped(all, "trial") + " in " + time
                        + "; the others were reused.";
    }
}
