package dev.drydock.cli.view;

import dev.drydock.record.RunRecord;
import dev.drydock.report.CsvReport;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.JsonReport;
import dev.drydock.report.text.JsonMap;
import dev.drydock.report.text.JsonText;
import dev.drydock.verdict.Variants;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * A stored run as the page shows its own runs, so that the buttons of its report open the player.
 *
 * @param json safe inside a script element
 */
record ServedReport(String json) {

    /** Renders the report anew: the page runs only the scripts of its own version. */
    static ServedReport of(RunRecord run) {
        StringBuilder measures = new StringBuilder();
        try {
            CsvReport.measures(run, measures);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return new ServedReport(JsonText.inScript(JsonMap.of(
                "name", run.file(),
                "text", run.source(),
                "html", HtmlReport.render(run),
                "measures", measures.toString(),
                "record", JsonReport.of(run, null),
                "done", Variants.trialsDone(run))));
    }
}
