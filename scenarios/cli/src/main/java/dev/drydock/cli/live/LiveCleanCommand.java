package dev.drydock.cli.live;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.live.fleet.ExistingRun;
import dev.drydock.live.fleet.TemporaryFolders;
import dev.drydock.live.fleet.docker.DockerRuns;
import dev.drydock.protocol.InputException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Removes leftovers of live runs from the Docker engine and from the temporary folder. */
@Command(
        name = "clean",
        header = "Remove resources left behind by interrupted live runs.",
        description = {
            "",
            "Removes the containers, volumes, networks and temporary folders left by runs that are"
                    + " no longer active. The output lists what was removed. Resources without Drydock's"
                    + " labels are never touched. Unless you use --force, a run is skipped if it might still"
                    + " be active on any machine."
        },
        exitCodeList = {Exit.SUCCESS, "1:a run was skipped because it is in use"},
        footer = {
            "  # clean up after all killed runs",
            "  drydock live clean",
            "  # clean up one run",
            "  drydock live clean d-3f9c21",
            "  # also remove images; the next run rebuilds them",
            "  drydock live clean --all"
        })
final class LiveCleanCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "RUN", description = "Run to remove. Default: all interrupted runs.")
    private String run;

    @Option(names = "--all", description = "Also remove images; the next run rebuilds them.")
    private boolean all;

    @Option(names = "--force", description = "Also remove runs that might still be active.")
    private boolean force;

    @Spec
    private CommandSpec spec;

    private boolean found;
    private boolean spared;

    @Override
    public Integer call() {
        if (run != null && all) {
            throw new InputException("name a run or use --all, not both");
        }
        TemporaryFolders folders = TemporaryFolders.ofSystem();
        clean(folders.all(), folders::remove);
        if (run == null || !found) {
            cleanDocker();
        }
        if (run != null && !found) {
            throw new InputException("there are no leftovers of run " + run
                    + "; `drydock live clean` without a name removes all leftovers");
        }
        if (!found) {
            note("there are no leftovers");
        }
        return spared ? Exit.FAILED : Exit.OK;
    }

    private void cleanDocker() {
        try (DockerRuns runs = DockerRuns.connect()) {
            clean(runs.all(), runs::remove);
            List<String> images =
                    all ? runs.removeImages() : run == null ? runs.removeNamelessImages() : List.<String>of();
            images.forEach(image -> note("removed image " + image));
            found |= !images.isEmpty();
        }
    }

    private void clean(List<ExistingRun> left, Consumer<String> removal) {
        for (ExistingRun each : left) {
            if (run != null && !each.name().equals(run)) {
                continue;
            }
            found = true;
            if (each.inUse() && !force) {
                // Without a name, runs in use do not affect the exit status.
                spared |= run != null || all;
                note("skipped: run " + each.name() + ", which is in use by process " + each.owner()
                        + "; --force removes it");
            } else {
                removal.accept(each.name());
                each.resources().forEach(resource -> note("removed " + resource + " of run " + each.name()));
            }
        }
    }

    private void note(String what) {
        PrintWriter out = spec.commandLine().getOut();
        out.println(what);
        out.flush();
    }
}
