package dev.drydock.lab;

import dev.drydock.lab.containers.Containers;
import dev.drydock.lab.json.JsonObject;
import dev.drydock.lab.wire.TrialWire;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.report.CsvReport;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.InterimReport;
import dev.drydock.report.JsonReport;
import dev.drydock.report.page.ChartLibrary;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.SlicedRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Optional;

/** One run of a scenario and its results. */
final class LabRun {
    private final SlicedRunner runner;
    private final ScenarioRun run;
    private final long startedAt = System.currentTimeMillis();
    private RunRecord record;
    private boolean over;

    LabRun(ScenarioRun run) {
        this.run = run;
        this.runner = run.slicedRunner();
    }

    String advance(double millis) {
        double end = System.currentTimeMillis() + millis;
        boolean more = runner.advance(() -> System.currentTimeMillis() >= end);
        over = !more;
        return JsonText.inScript(JsonMap.of(
                "done", runner.done(),
                "all", runner.planned(),
                "share", runner.share(),
                "events", runner.events(),
                "finished", !more,
                "stopped", !more && runner.isInterrupted()));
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
        over = true;
    }

    void stopAfterStarted() {
        runner.stopAfterStarted();
    }

    /** Returns the report; while the run goes on, the timeline of its first trial, which must have finished. */
    String report(ChartLibrary charts, JsonObject machine) {
        record = run.record(
                runner,
                new Machine(
                        machine.text("system").orElse("an unknown system"),
                        machine.text("architecture").orElse(""),
                        Integer.parseInt(machine.text("processors").orElse("1")),
                        machine.text("browser").orElse("a browser"),
                        Instant.ofEpochSecond(startedAt / 1000).toString(),
                        System.currentTimeMillis() - startedAt));
        return over ? HtmlReport.render(record, Optional.empty(), charts) : InterimReport.render(record, charts);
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
