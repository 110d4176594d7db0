package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.TrialFiles;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.search.BoundarySearch;
import dev.drydock.scenario.search.BoundarySearch.Found;
import dev.drydock.scenario.search.Goal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A search for a boundary as part of a command.
 *
 * @param given the scenario to search
 */
record SearchRun(Goal goal, GivenScenario given) {
    private static final String STOPPING = "Stopping ...";

    /** Returns a command that names the search, as that of a repeated folder does not by itself. */
    String command(String typed) {
        return typed.contains(" --find ")
                ? typed
                : typed
                        + options().stream()
                                .map(word -> " " + CommandLineText.quoted(word))
                                .collect(Collectors.joining());
    }

    /** Returns the options that ask for it. */
    List<String> options() {
        return Stream.concat(
                        goal.conditions().stream().flatMap(each -> Stream.of("--find", each)),
                        Stream.of("--over", goal.over()))
                .toList();
    }

    /** Returns its part of the folder's name, such as {@code find=load}. */
    String name() {
        return "find=" + goal.key().substring(goal.key().lastIndexOf('.') + 1);
    }

    /** Searches; empty if the user stopped it. */
    static Optional<Found> run(BoundarySearch search, RunStore store, RunResults results) {
        try {
            return Optional.of(search.run(new Steps(store, results)));
        } catch (CancellationException stopped) {
            results.note("The search is not complete; " + store.goesOn() + ".");
            return Optional.empty();
        }
    }

    /** Runs the looks of a search against the stored trials, and shows its progress. */
    private static final class Steps implements BoundarySearch.Host {
        private final RunStore store;
        private final RunResults results;
        private boolean begun;

        Steps(RunStore store, RunResults results) {
            this.store = store;
            this.results = results;
        }

        @Override
        public Runner run(ScenarioRun run) {
            Runner runner = store.run(run, STOPPING, this::found);
            if (runner.isInterrupted()) {
                throw new CancellationException();
            }
            return runner;
        }

        private void found(int stored, int planned, Set<Path> files) {
            if (!begun && stored > 0) {
                results.note("Reusing trials from "
                        + TrialFiles.folderOf(files.iterator().next()) + ". Use --restart to start over.");
            }
            begun = true;
        }

        @Override
        public void tried(String result) {
            if (results.isShort()) {
                store.progressAfter(result);
            } else {
                results.note(result);
            }
        }
    }
}
