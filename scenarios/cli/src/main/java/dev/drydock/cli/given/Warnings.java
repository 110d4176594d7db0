package dev.drydock.cli.given;

import dev.drydock.cli.terminal.Console;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.remark.Remark;
import java.io.PrintWriter;
import java.util.List;

/** Prints warnings about valid scenarios to standard error. They do not change the exit status. */
public final class Warnings {
    private Warnings() {}

    /** Lists settings that have no effect or may be misunderstood. */
    public static void print(PrintWriter err, Loaded loaded) {
        print(err, "", loaded);
    }

    /** Lists only what is predicted, such as an overload. */
    public static void printForecasts(PrintWriter err, Loaded loaded) {
        print(err, "", loaded.remarks().stream().filter(Remark::forecast).toList());
    }

    /**
     * Prints the warnings of one of several files.
     *
     * @param file name of the file; empty if there is only one
     */
    public static void print(PrintWriter err, String file, Loaded loaded) {
        print(err, file.isEmpty() ? "" : file + ": ", loaded.remarks());
    }

    private static void print(PrintWriter err, String of, List<Remark> remarks) {
        remarks.forEach(remark -> err.println(
                Console.wraps()
                        ? TextStyle.wrap("warning: " + of + remark, Console.width(), "")
                        : "warning: " + of + remark));
        err.flush();
    }
}
