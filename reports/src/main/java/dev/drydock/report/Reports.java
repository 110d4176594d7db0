package dev.drydock.report;

import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.live.LiveResults;
import j2html.utils.EscapeUtil;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;

/** Writes all reports of a record into a run's folder. */
public final class Reports {
    private Reports() {}

    /**
     * Writes the page, the measures as CSV, and the figures. The page of a live run includes its additional data.
     *
     * @return a sentence for the user if there are no figures, with the reason
     * @throws dev.drydock.record.files.RecordFileException if a file cannot be written
     */
    public static Optional<String> write(RunRecord run, Optional<LiveResults> beside, RunFolder folder) {
        return begin(run, beside, folder).get();
    }

    /**
     * Starts to draw the figures on another thread, because they take longer than all other files of a run.
     *
     * @return does the rest of {@link #write(RunRecord, Optional, RunFolder)}; nothing is written until it is called
     */
    public static Supplier<Optional<String>> begin(RunRecord run, RunFolder folder) {
        return begin(run, LiveResults.in(folder), folder);
    }

    private static Supplier<Optional<String>> begin(RunRecord run, Optional<LiveResults> beside, RunFolder folder) {
        CompletableFuture<Figures.Drawing> figures =
                CompletableFuture.supplyAsync(() -> Figures.of(run, beside.flatMap(LiveResults::comparison)));
        return () -> {
            writePage(run, beside, folder);
            figures.join().write(folder);
            return figures.join().warning();
        };
    }

    /**
     * Writes the page and the measures as CSV, without figures.
     *
     * @throws dev.drydock.record.files.RecordFileException if a file cannot be written
     */
    public static void writePage(RunRecord run, RunFolder folder) {
        writePage(run, LiveResults.in(folder), folder);
    }

    /**
     * Draws only the figures, and writes nothing yet.
     *
     * @param between is called before each picture, and may throw an exception to end the drawing
     * @return writes them into a folder, and returns a sentence for the user if some could not be drawn
     */
    public static Function<RunFolder, Optional<String>> drawFigures(RunRecord run, Runnable between) {
        Figures.Drawing drawing = Figures.of(run, Optional.empty(), between);
        return folder -> {
            drawing.write(folder);
            return drawing.warning();
        };
    }

    /**
     * Lets the buttons of a written page open the player in a lab page.
     *
     * @param lab address of the lab page, as seen from the report
     * @throws dev.drydock.record.files.RecordFileException if the page cannot be written
     */
    public static void linkTo(String lab, RunFolder folder) {
        String start = "<head>";
        String link = "<meta name=\"drydock-lab\" content=\"" + EscapeUtil.escape(lab) + "\">";
        folder.write(RunFolder.REPORT, out -> {
            String page = Files.readString(folder.file(RunFolder.REPORT));
            out.write(page.replaceFirst(start, Matcher.quoteReplacement(start + link))
                    .getBytes(StandardCharsets.UTF_8));
        });
    }

    private static void writePage(RunRecord run, Optional<LiveResults> beside, RunFolder folder) {
        byte[] page = HtmlReport.render(run, beside).getBytes(StandardCharsets.UTF_8);
        folder.write(RunFolder.REPORT, out -> out.write(page));
        writeMeasures(run, folder);
    }

    /**
     * Writes only the tables as CSV: measures, causes and where the time went.
     *
     * @throws dev.drydock.record.files.RecordFileException if the file cannot be written
     */
    public static void writeMeasures(RunRecord run, RunFolder folder) {
        writeTable(folder, RunFolder.MEASURES, out -> CsvReport.measures(run, out));
        writeTable(folder, RunFolder.CAUSES, out -> CauseCsv.causes(run, out));
        writeTable(folder, RunFolder.TIMES, out -> CauseCsv.times(run, out));
    }

    private interface Table {
        void write(Appendable out) throws IOException;
    }

    private static void writeTable(RunFolder folder, String name, Table table) {
        folder.write(name, out -> {
            Writer writer = new OutputStreamWriter(out, StandardCharsets.UTF_8);
            table.write(writer);
            writer.flush();
        });
    }
}
