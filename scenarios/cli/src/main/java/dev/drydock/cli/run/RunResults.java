package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Console;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.JsonReport;
import dev.drydock.report.TextReport;
import dev.drydock.report.block.Screen;
import dev.drydock.report.cure.CureText;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.run.Runner;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Prints the results of a run.
 *
 * @param json whether to print JSON to standard output
 * @param quiet whether to print only errors and warnings
 */
public record RunResults(CommandSpec spec, boolean json, boolean quiet) {
    private static final double MILLION = 1e6;

    /** Prints the results of a live run with its comparison, and further parts, which the full form has after the folder. */
    public void print(RunRecord record, Optional<LiveComparison> beside, RunFolder folder, Consumer<Screen> more) {
        print(record, beside, folder, Optional.empty(), screen -> {}, more);
    }

    /**
     * Prints the results.
     *
     * @param folder of the record; null if it was not saved
     */
    void print(RunRecord record, Optional<LiveComparison> beside, RunFolder folder, Optional<Reuse> reused) {
        print(record, beside, folder, reused, screen -> {}, screen -> {});
    }

    /** Like the other method, with parts before and after those of the run. */
    void print(
            RunRecord record,
            Optional<LiveComparison> beside,
            RunFolder folder,
            Optional<Reuse> reused,
            Consumer<Screen> before,
            Consumer<Screen> after) {
        PrintWriter out = spec.commandLine().getOut();
        if (spec.userObject() instanceof EmbeddedRun embedded) {
            embedded.print(record, folder);
        } else if (json) {
            out.println(JsonReport.of(record, beside, folder == null ? null : folder.path(), reused));
        } else if (!quiet) {
            Screen screen = new Screen(Console.style(spec.commandLine()));
            before.accept(screen);
            TextReport.describe(
                    record, beside, PlayerCommand.ofStory(record, folder == null ? null : folder.path()), screen);
            if (folder != null) {
                screen.add(Screen.Need.ESSENTIAL, where(folder)).joined().last(TextReport.OUTCOME + 1);
            }
            after.accept(screen);
            out.print(screen.render());
        }
        out.flush();
    }

    /** Returns true if the results are printed as text, which can come in two parts. */
    boolean isText() {
        return !json && !quiet && !isEmbedded();
    }

    /**
     * Prints the text without its last line, which {@link #printWhere} adds when the files are written.
     *
     * @param folder where the run is going to be; a short screen keeps room for its name
     * @param more adds parts after those of the run
     */
    void printAnswer(RunRecord record, RunFolder folder, boolean curesFollow, Consumer<Screen> more) {
        TextStyle style = Console.style(spec.commandLine());
        int following = style.rows(report(folder)) + (curesFollow ? CureText.room(record, style) : 0);
        Screen screen = new Screen(style.less(following));
        TextReport.describe(record, Optional.empty(), PlayerCommand.ofStory(record, folder.path()), screen);
        more.accept(screen);
        print(screen.render());
    }

    /** Returns the lines that follow an answer which was printed before the search for a cure. */
    String cures(RunRecord record) {
        return CureText.of(record, Console.style(spec.commandLine()));
    }

    /** Prints the last line of the text, which names the report only if it exists. */
    void printWhere(RunFolder folder) {
        print(where(folder) + "\n");
    }

    private static String where(RunFolder folder) {
        return Files.exists(folder.file(RunFolder.REPORT)) ? report(folder) : "Record: " + folder.path();
    }

    private static String report(RunFolder folder) {
        return "Report: " + folder.file(RunFolder.REPORT);
    }

    /** Returns true if another command words the results. */
    boolean isEmbedded() {
        return spec.userObject() instanceof EmbeddedRun;
    }

    /** Returns true if the results must fit one screen. */
    boolean isShort() {
        return !json && !quiet && Console.style(spec.commandLine()).isShort();
    }

    /** Prints results and then notes on them; on a short screen the notes first, so that the answer stays last. */
    public void withNotes(Runnable results, Runnable notes) {
        if (!isShort() || isEmbedded()) {
            results.run();
            notes.run();
            return;
        }
        try {
            notes.run();
        } finally {
            results.run();
        }
    }

    /** Prints further text, unless the output is JSON or quiet. */
    public void print(String text) {
        if (!json && !quiet) {
            spec.commandLine().getOut().print(text);
            spec.commandLine().getOut().flush();
        }
    }

    /** Prints a note to standard error. A terminal gets it wrapped, unless it has lines of its own, such as a command. */
    public void note(String sentence) {
        if (!quiet) {
            boolean wraps = Console.wraps() && !sentence.contains("\n");
            Console.note(spec.commandLine(), wraps ? TextStyle.wrap(sentence, Console.width(), "") : sentence);
        }
    }

    /** Prints a warning about something that failed although the results are complete. */
    public void warn(String sentence) {
        note(Console.error(sentence));
    }

    /** Prints a warning that a file is not where a script expects it, even if the output is quiet. */
    public void warnAlways(String sentence) {
        Console.warn(spec.commandLine(), sentence);
    }

    /** Tells how to draw the figures, which are skipped for interrupted runs because they take long. */
    void withoutFigures(RunFolder folder) {
        note("Figures were skipped to save time; to draw them:" + (Console.wraps() ? "\n  " : " ") + "drydock report "
                + CommandLineText.quoted(folder.path().toString()));
    }

    /** Prints the speed to standard error, because it differs between runs; a short screen has no room for it. */
    void speed(RunRecord record, Runner runner, long reused) {
        if (isShort() || isEmbedded()) {
            return;
        }
        double wall = Math.max(1, record.machine().wallMillis()) / 1e3;
        if (reused > 0) {
            note(String.format(
                    Locale.ROOT, "%.1f s for %,d new and %,d stored trials", wall, runner.done() - reused, reused));
            return;
        }
        long simulatedNanos = runner.simulatedNanos();
        note(String.format(
                Locale.ROOT,
                "%.1f s for %,.0f simulated seconds (%,.0f per second), %s events",
                wall,
                simulatedNanos / 1e9,
                simulatedNanos / 1e9 / wall,
                runner.events() < MILLION
                        ? Quantities.count(runner.events())
                        : String.format(Locale.ROOT, "%.1f million", runner.events() / MILLION)));
    }
}
