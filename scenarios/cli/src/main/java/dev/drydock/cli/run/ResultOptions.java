package dev.drydock.cli.run;

import dev.drydock.cli.junit.JunitOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Output options shared by all commands that run a scenario. */
public final class ResultOptions {
    @Option(names = "--json", description = "Print the results as JSON instead of a table.")
    private boolean json;

    @Option(names = "--quiet", description = "Do not print progress or the results table.")
    private boolean quiet;

    @Option(names = "--no-report", description = "Save the results, but do not generate report.html or figures.")
    private boolean withoutReport;

    @Mixin
    private JunitOption junit;

    public boolean json() {
        return json;
    }

    public boolean quiet() {
        return quiet;
    }

    public boolean withReport() {
        return !withoutReport;
    }

    /** Writes the results as tests. */
    public JunitOption junit() {
        return junit;
    }
}
