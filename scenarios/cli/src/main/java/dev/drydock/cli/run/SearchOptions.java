package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.SearchRecord;
import dev.drydock.scenario.search.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that turn a run into a search for a boundary. */
final class SearchOptions {
    @Option(
            names = "--find",
            paramLabel = "CONDITION",
            description = "Vary a setting to find the point where this condition stops being true; may be"
                    + " repeated. Example: 'p99(write) < 100ms'.")
    private List<String> conditions = new ArrayList<>();

    @Option(
            names = "--over",
            paramLabel = "KEY[=FROM..TO]",
            description = "Setting to vary for --find. If you omit the range, it is taken from the scenario's"
                    + " sweep. If the setting is not part of a sweep, the search goes from 1/32 of the current"
                    + " value to 32 times that value.")
    private String over;

    /** Returns the search that the options ask for, or else the one whose folder is repeated; empty for a plain run. */
    Optional<SearchRun> search(GivenScenario given, RunOptions options) {
        if (conditions.isEmpty() != (over == null)) {
            throw new InputException(
                    over == null
                            ? "--find needs --over, the setting to search, such as --over workload.arrivals.poisson"
                            : "--over needs --find, the condition, such as --find 'p99(write) < 100ms'");
        }
        Optional<SearchRecord> recorded = given.run().map(GivenRun::record).map(RunRecord::search);
        if (over == null && (recorded.isEmpty() || options.trial != null)) {
            return Optional.empty();
        }
        if (options.trial != null || options.store.isSharded()) {
            throw new InputException("a search chooses its trials as it goes: remove "
                    + (options.trial != null
                            ? "--trial, and replay the trial from the folder of the search"
                            : options.store.given().orElseThrow() + ", or use --engine spark"));
        }
        Goal goal = over == null ? Goal.of(recorded.orElseThrow()) : Goal.of(conditions, over);
        return Optional.of(new SearchRun(goal, recorded.map(given::before).orElse(given)));
    }
}
