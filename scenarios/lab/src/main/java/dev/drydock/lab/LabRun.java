package dev.drydock.lab;

import dev.drydock.lab.containers.Containers;
import dev.drydock.lab.controls.Controls;
import dev.drydock.lab.json.JsonObject;
import dev.drydock.lab.wire.TrialWire;
import dev.drydock.manifest.rollout.UpdateForecast;
import dev.drydock.record.Cures;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.CsvReport;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.JsonReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.lead.MainPicture;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.report.wording.LineBreaks;
import dev.drydock.scenario.cure.CureBudget;
import dev.drydock.scenario.cure.CureSearch;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.SlicedRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** One run of a scenario and its results. */
final class LabRun {
    private final SlicedRunner runner;
    private final ScenarioRun run;
    private final long startedAt = System.currentTimeMillis();
    private RunRecord record;

    /** Null until a cure is searched for. */
    private CureSearch search;

    LabRun(ScenarioRun run) {
        this.run = run;
        this.runner = run.slicedRunner();
    }

    String advance(double millis) {
        double end = System.currentTimeMillis() + millis;
        boolean more = runner.advance(() -> System.currentTimeMillis() >= end);
        return JsonText.inScript(JsonMap.of(
                "done",
                runner.done(),
                "all",
                runner.planned(),
                "variants",
                run.loaded().variants().size(),
                "share",
                runner.share(),
                "events",
                runner.events(),
                "finished",
                !more,
                "stopped",
                !more && runner.isInterrupted()));
    }

    int width() {
        return runner.width();
    }

    /** Returns the id of a trial for a {@link Helper}; an empty text if there is none now. */
    String lend(int spare) {
        return runner.lend(spare).map(TrialWire::of).orElse("");
    }

    void progress(String id, double share) {
        runner.progress(TrialWire.id(id), share);
    }

    boolean accept(String id, byte[] result) {
        return runner.accept(TrialWire.id(id), TrialWire.trial(result));
    }

    void takeBack(String id) {
        runner.takeBack(TrialWire.id(id));
    }

    int done() {
        return runner.done();
    }

    void stop() {
        runner.stop();
    }

    void stopAfterStarted() {
        runner.stopAfterStarted();
    }

    Optional<RunRecord> reported() {
        return Optional.ofNullable(record);
    }

    String picture(Optional<RunRecord> before) {
        RunRecord now = reported().orElseGet(() -> recorded(JsonObject.of("{}")));
        return MainPicture.html(now, before.filter(other -> other.title().equals(now.title())), Controls::isAdded);
    }

    String sentence(boolean judged) {
        List<VariantRecord> unjudged = record.variants().stream()
                .map(VariantRecord::withoutExpectations)
                .toList();
        return Answer.of(judged ? record : record.withVariants(unjudged))
                .map(LineBreaks::unbroken)
                .orElse("");
    }

    /** Returns the report of a run that has ended with at least one trial. */
    String report(ChartLibrary charts, JsonObject machine) {
        if (search == null) {
            record = recorded(machine);
        }
        return HtmlReport.render(record, Optional.empty(), charts);
    }

    private RunRecord recorded(JsonObject machine) {
        return run.record(
                runner,
                new Machine(
                        machine.text("system").orElse("an unknown system"),
                        machine.text("architecture").orElse(""),
                        Integer.parseInt(machine.text("processors").orElse("1")),
                        machine.text("browser").orElse("a browser"),
                        Instant.ofEpochSecond(startedAt / 1000).toString(),
                        System.currentTimeMillis() - startedAt));
    }

    /** @param update the workload whose update the scenario simulates; empty for any other scenario */
    boolean isCurable(String update) {
        return searches(update).isPresent();
    }

    private Optional<Function<CureBudget, CureSearch>> searches(String update) {
        Optional<Function<CureBudget, CureSearch>> ofUpdate =
                update.isEmpty() ? Optional.empty() : new UpdateForecast(run, record, List.of(update)).search(false);
        return ofUpdate.isEmpty() && CureSearch.applies(run, record)
                ? Optional.of(budget -> new CureSearch(run, record, budget))
                : ofUpdate;
    }

    void startCure(boolean thorough, String update) {
        search = searches(update).orElseThrow().apply(thorough ? CureBudget.LARGE : CureBudget.SMALL);
    }

    String advanceCure(double millis) {
        double end = System.currentTimeMillis() + millis;
        if (search.advance(() -> System.currentTimeMillis() >= end)) {
            return JsonText.inScript(JsonMap.of("finished", false, "share", search.share()));
        }
        Cures found = search.result();
        boolean stopped = found.end() == Cures.End.STOPPED;
        // A further search starts from the beginning, so it may be stopped with less than the one before.
        if (!stopped
                || record.cures() == null
                || found.cures().size() > record.cures().cures().size()) {
            record = record.withCures(found);
        }
        boolean exhausted = found.thorough()
                || (found.end() == Cures.End.DONE && found.cures().isEmpty());
        return JsonText.inScript(JsonMap.of(
                "finished",
                true,
                "stopped",
                stopped,
                "cures",
                record.cures().cures().size(),
                "further",
                stopped || !exhausted));
    }

    void stopCure() {
        search.stop();
    }

    String measures() {
        StringBuilder table = new StringBuilder();
        try {
            CsvReport.measures(record, table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return table.toString();
    }

    String course(String workload) {
        return Containers.course(run, record, workload);
    }

    String record() {
        return JsonReport.of(record, null);
    }
}
