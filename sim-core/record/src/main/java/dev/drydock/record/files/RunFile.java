package dev.drydock.record.files;

import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of file in the folder of a run, with their names. A name never shows who wrote a file: see {@link OwnFiles}. */
public enum RunFile {
    RECORD("", RunFolder.RUN, RunFolder.LATENCIES, RunFolder.SAMPLES),
    HISTORY("", RunFolder.HISTORY, RunFolder.HISTORY_START),
    HISTORY_TABLE("", RunFolder.HISTORY_TABLE),
    TRIAL_TABLE("", RunFolder.TRIALS),
    STORED_TRIALS("", RunFolder.STORED_TRIALS),
    REPORT("", RunFolder.REPORT, RunFolder.MEASURES, RunFolder.CAUSES, RunFolder.TIMES),
    FIGURE(
            RunFolder.FIGURES,
            Pattern.compile(
                    "((course|latency|comparison|machines)(-\\d+)?|latency-all|distribution-.+|simulated-measured"
                            + "|latency-by-place(-\\d+)?|sweep-.+-(over-.+|heat-map(-\\d+)?))\\.(png|svg|pdf|csv|txt)")),
    SCRIPT("", RunFolder.FAILURE, RunFolder.FAILURE_SCENARIO, RunFolder.EXCEPTION),
    NODE_LOG(NodeLogFolder.ALL, Pattern.compile("(stopped|(variant-\\d+-)?trial-\\d+)/n\\d+\\.log")),
    TRACE("", RunFolder.TRACE, RunFolder.COMPRESSED_TRACE),
    INPUT(InputIndex.FOLDER, Pattern.compile("drydock-inputs\\.json|sha256-[0-9a-f]{12}-[\\w.-]+")),
    MONITOR(
            MonitorFiles.MONITOR,
            MonitorFiles.OPENMETRICS,
            MonitorFiles.CONFIGURATION,
            MonitorFiles.TARGETS,
            MonitorFiles.TOKEN,
            MonitorFiles.DASHBOARD),
    LIVE("", LiveFiles.LIVE, LiveFiles.BLOCKS, LiveFiles.COUNTERS, LiveFiles.OVERHEADS),
    PROXY(LiveFiles.PROXY, Pattern.compile("v\\d+-b\\d+-[^/]+")),
    COMPARISON("", LiveFiles.COMPARISON),
    SIMULATED(
            LiveFiles.SIMULATED,
            RunFolder.RUN,
            RunFolder.LATENCIES,
            RunFolder.SAMPLES,
            RunFolder.HISTORY,
            RunFolder.HISTORY_START,
            RunFolder.HISTORY_TABLE),
    /** The page that compares two runs. */
    PAIR_PAGE("", "compare.html"),
    /** The script that makes an open report reload. */
    NEWS("", "watching.js");

    /** The kinds that every run needs free, because readers of its folder would take them for the run's. */
    public static final Set<RunFile> OF_EVERY_RUN =
            Collections.unmodifiableSet(EnumSet.of(RECORD, HISTORY, TRIAL_TABLE, STORED_TRIALS, REPORT, INPUT));

    private final String folder;
    private final Pattern names;

    RunFile(String folder, String... names) {
        this(folder, Pattern.compile(String.join("|", names).replace(".", "\\.")));
    }

    RunFile(String folder, Pattern names) {
        this.folder = folder;
        this.names = names;
    }

    /** Returns the kind of a name, which is relative to the folder of a run and has {@code /} between folders. */
    public static Optional<RunFile> of(String name) {
        return Stream.of(values()).filter(kind -> kind.has(name)).findFirst();
    }

    /** Returns true if files of this kind may have this name. */
    public boolean has(String name) {
        return name.startsWith(prefix())
                && names.matcher(name.substring(prefix().length())).matches();
    }

    /** Returns true for the name of a file that is out of date once another run has taken its folder. */
    public static boolean goesWithRun(String name) {
        return of(name).filter(kind -> !List.of(STORED_TRIALS, PAIR_PAGE, NEWS).contains(kind))
                .isPresent();
    }

    /**
     * Returns true for the name of a file that is left out if the user has one of that name. No other file depends on these,
     * and for most of them only the results show whether they are needed, which is too late to refuse a command.
     */
    static boolean givesWay(String name) {
        return Stream.of(FIGURE, SCRIPT, NODE_LOG, HISTORY_TABLE, MONITOR, PROXY, NEWS)
                .anyMatch(kind -> kind.has(name));
    }

    /** Returns the folder of these files with a final slash; nothing if that is the folder of the run. */
    String prefix() {
        return folder.isEmpty() ? "" : folder + "/";
    }

    /** Returns the names of this kind that are taken in the folder of a run. */
    List<String> takenIn(Path run) {
        return FileTree.names(run.resolve(folder), this == NODE_LOG ? 2 : 1).stream()
                .map(prefix()::concat)
                .filter(this::has)
                .toList();
    }
}
