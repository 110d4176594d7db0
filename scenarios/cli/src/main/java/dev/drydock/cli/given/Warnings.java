package dev.drydock.cli.given;

import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import java.io.PrintWriter;

/** Prints warnings about valid scenarios to standard error. They do not change the exit status. */
public final class Warnings {
    private Warnings() {}

    /** Lists settings that have no effect or may be misunderstood. */
    public static void print(PrintWriter err, Loaded loaded) {
        print(err, "", loaded);
    }

    /**
     * Prints the warnings of one of several files.
     *
     * @param file name of the file; empty if there is only one
     */
    public static void print(PrintWriter err, String file, Loaded loaded) {
        String of = file.isEmpty() ? "" : file + ": ";
        loaded.remarks().forEach(remark -> err.println("warning: " + of + remark));
        err.flush();
    }
}
