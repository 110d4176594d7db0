package dev.drydock.cli.check;

import dev.drydock.check.FailedCas;
import dev.drydock.check.HistoryVerdict;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.DurationConverter;
import dev.drydock.cli.terminal.StopsImmediately;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.IsolationLevel;
import dev.drydock.report.json.JsonTree;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.run.TooLittleMemory;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Decides whether a recorded client history is linearizable or has a level of isolation, and explains why if not. */
@Command(
        name = "check",
        header = "Check a recorded history for linearizability or isolation.",
        description = {
            "",
            "Reads operations in Jepsen's format, such as {:process 0, :type :invoke, :f :cas,"
                    + " :value [1 3]}. The operations can be listed one per line or in a single vector. Jepsen"
                    + " logs and Porcupine-style operations are also accepted. The type ':ok' means that the"
                    + " operation took effect between its invocation and its completion. If an operation is"
                    + " unfinished or has the type ':info', it may take effect at any time after it starts, or"
                    + " not at all. The type ':fail' means that the operation had no effect. A successful read"
                    + " that returns 'nil' means that the object had no value. By contrast, the Knossos"
                    + " checker treats 'nil' as matching any value.",
            "",
            "If the history is not linearizable, the output explains why and lists the conflicting operations with"
                    + " their line numbers.",
            "",
            "In a transaction, the ':value' field contains a list of operations, such as [[:r 1"
                    + " [2]] [:append 1 3]] or [[:r :x 1] [:w :y 2]]. For transactions, the output shows the"
                    + " strongest isolation level that the history satisfies. The output also shows the"
                    + " anomaly that rules out a stronger level."
        },
        exitCodeList = {
            "0:the history is linearizable, or satisfies the isolation level",
            "1:the history violates linearizability or the isolation level; the reason is printed",
            "2:invalid history or command line",
            "3:undecided: time or memory ran out, no operation succeeded, a response was not recognized, or the"
                    + " history has too little information to check the isolation level"
        },
        footer = {
            "  # check a single register, or one per key if operations have keys",
            "  drydock check history.edn",
            "  # assume that registers hold 0 before the first write",
            "  drydock check history.edn --initial 0",
            "  # treat a failed compare-and-set as proof that the value differed",
            "  drydock check etcd.log --failed-cas observed",
            "  # check a lock instead of a register",
            "  drydock check history.edn --model mutex",
            "  # check database transactions",
            "  drydock check history.edn --consistency snapshot-isolation",
            "  # write an HTML timeline of all clients",
            "  drydock check history.edn --html why.html",
            "  # read from standard input and print JSON",
            "  zcat history.edn.gz | drydock check - --json"
        })
public final class CheckCommand implements Callable<Integer>, StopsImmediately {
    private static final int HOLDS = 0;
    private static final int CONTRADICTED = 1;
    private static final int UNDECIDED = 3;

    @Parameters(
            paramLabel = "HISTORY",
            description = "History file (optionally gzipped), Jepsen store folder, or '-' for standard input.")
    private String file = "-";

    @Option(
            names = "--model",
            completionCandidates = Names.Models.class,
            paramLabel = "MODEL",
            description = "Type of object: register, cas-register, kv (one register per key), multi-register,"
                    + " mutex, queue, set, counter, string (get, put and append), or a model from a plug-in."
                    + " If the history contains an append operation, the default is 'string'. Otherwise, the"
                    + " default is 'kv' if the operations have keys and 'cas-register' if they do not. An"
                    + " operation can specify its key in a ':key' field or in the form ':value [key value]'.")
    private String model;

    @Option(
            names = "--consistency",
            completionCandidates = Names.Levels.class,
            paramLabel = "LEVEL",
            converter = CheckConverters.Level.class,
            description = "Required isolation level: read-uncommitted, read-committed, snapshot-isolation"
                    + " (PostgreSQL's repeatable read), serializable or strict-serializable. You can also use"
                    + " strong-session-snapshot-isolation, strong-snapshot-isolation or"
                    + " strong-session-serializable. The exit status indicates whether the history satisfies"
                    + " the required level. Default: strict-serializable.")
    private IsolationLevel consistency;

    @Option(
            names = "--plugin",
            paramLabel = "JAR",
            description = "Load additional models from this jar; may be repeated.")
    private List<Path> plugins = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            description = "Time limit for the check, such as 500ms, 60s or 5m. Default: 60s.")
    private Duration timeout = Duration.ofSeconds(60);

    @Option(
            names = "--failed-cas",
            completionCandidates = Names.Readings.class,
            paramLabel = "READING",
            converter = CheckConverters.Reading.class,
            description = "How to interpret a failed compare-and-set. In 'observed' mode, a failure means that"
                    + " the object did not hold the expected value, unless the ':error' field gives another"
                    + " reason. In 'ignored' mode, the operation is skipped, which matches the behavior of"
                    + " Knossos. In 'either' mode, the operation is skipped unless its ':error' field reports"
                    + " a mismatch, such as ':precondition-failed'. A note is printed if skipping these"
                    + " operations affects the verdict. The default is 'observed' for the history.edn file in"
                    + " a run folder, and 'either' for all other files.")
    private FailedCas failedCas;

    @Option(
            names = "--ignore-missing-keys",
            description = "Ignore operations that failed because the key did not exist, as Knossos does. By"
                    + " default, these operations are treated as reads that returned 'nil'.")
    private boolean ignoreMissingKeys;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "Value of an object before its first write. By default, sets start empty, counters"
                    + " start at 0, and other objects have no value ('nil').")
    private String initial;

    @Option(
            names = "--html",
            paramLabel = "FILE",
            description = "Also write an HTML timeline of all client operations and faults. For transactions, the"
                    + " page includes a diagram of each anomaly.")
    private Path page;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    @Mixin
    private JunitOption junit;

    @Spec
    private CommandSpec spec;

    private Optional<OutputFile> pageFile = Optional.empty();

    @Override
    public String stopMessage() {
        return "Stopped before the check finished.";
    }

    @Override
    public Integer call() {
        junit.check();
        pageFile =
                Optional.ofNullable(page).map(path -> OutputFile.of(OutputKind.HISTORY_PAGE, path, spec.commandLine()));
        try {
            ModelChoice asked = modelChoice();
            HistoryFile history = HeapWatch.call(() -> HistoryFile.open(file, asked));
            return history.content() instanceof HistoryContent.OfTransactions found
                    ? answer(HeapWatch.call(
                            () -> TransactionDecision.of(history, found.transactions(), asked, Deadline.in(timeout))))
                    : check(history);
        } catch (OutOfMemoryError e) {
            long mebibytes = Runtime.getRuntime().maxMemory() >> 20;
            throw new EnvironmentException(
                    (file.equals("-") ? "standard input" : file) + ": this history needs more memory than the "
                            + mebibytes
                            + " MiB available: set " + TooLittleMemory.setting() + " for more, or check a part of it",
                    e);
        }
    }

    private ModelChoice modelChoice() {
        ModelChoice asked = ModelChoice.of(model, plugins, failedCas, initial);
        asked = ignoreMissingKeys ? asked.ignoringMissingKeys() : asked;
        return consistency == null ? asked : asked.at(consistency);
    }

    /** The command line as typed, to be repeated with another option. */
    private String command() {
        return JunitOption.without(spec.commandLine().getParseResult().originalArgs()).stream()
                .map(CommandLineText::quoted)
                .collect(Collectors.joining(" ", "drydock ", ""));
    }

    private int answer(TransactionDecision decision) {
        junit.write(() -> CheckTests.of(decision, command()));
        Optional<String> unwritten = writePage(() -> decision.page().render());
        TextStyle style = Console.style(spec.commandLine());
        String pointer = unwritten.isPresent()
                ? ""
                : page != null
                        ? "The page: " + Visible.of(page.toString())
                        : decision.anomalies().isEmpty() || file.equals("-")
                                ? ""
                                : style.command("The picture:", Visible.of(command()) + " --html why.html");
        PrintWriter out = spec.commandLine().getOut();
        out.print(
                json
                        ? JsonTree.text(TransactionJson.of(decision)) + "\n"
                        : new TransactionText(decision, style, Console.wraps()).text(pointer));
        out.flush();
        int status = switch (decision.verdict().status()) {
            case HELD -> HOLDS;
            case BROKEN -> CONTRADICTED;
            case UNDECIDED -> UNDECIDED;
        };
        return finish(status, unwritten);
    }

    /** Writes the page if one was asked for. Returns the problem if it cannot, because that must not hide the verdict. */
    private Optional<String> writePage(Supplier<String> text) {
        try {
            pageFile.ifPresent(output -> output.write(HeapWatch.call(text)));
            return Optional.empty();
        } catch (EnvironmentException | InputException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** A contradiction keeps its status without the page; a command that did only half its work does not pass. */
    private int finish(int status, Optional<String> unwritten) {
        unwritten.ifPresent(problem -> Console.warn(spec.commandLine(), problem));
        return unwritten.isPresent() && status == HOLDS ? UNDECIDED : status;
    }

    private int check(HistoryFile history) {
        PrintWriter out = spec.commandLine().getOut();
        Deadline deadline = Deadline.in(timeout);
        Decision decision = Decision.of(history, deadline);
        HistoryVerdict verdict = decision.verdict();
        CheckText text = new CheckText(decision, Console.width(), Console.wraps());
        boolean isShort = Console.style(spec.commandLine()).isShort();
        if (!json && !isShort) {
            out.print(text.verdict());
            out.flush();
        }
        Optional<Explained> why = decision.explain(deadline.toExplain());
        if (json) {
            out.print(JsonTree.text(CheckJson.of(decision, why)) + "\n");
        } else if (why.isPresent() && !isShort) {
            boolean wrong = verdict instanceof HistoryVerdict.NotLinearizable;
            out.print(wrong ? text.explanation(why.get()) : text.otherReading(why.get()));
        }
        out.flush();
        junit.write(() -> CheckTests.of(decision, why, command()));
        Optional<String> unwritten = writePage(() -> new CheckPage(decision).text(why));
        boolean suggested = verdict instanceof HistoryVerdict.NotLinearizable && !file.equals("-");
        if (!json && isShort) {
            TextStyle style = Console.style(spec.commandLine());
            String pointer = unwritten.isPresent()
                    ? ""
                    : page != null
                            ? "All operations: " + Visible.of(page.toString())
                            : suggested
                                    ? style.command("All operations:", Visible.of(command()) + " --html why.html")
                                    : "";
            out.print(text.shortly(why, pointer, style));
        } else if (!json && unwritten.isEmpty() && (page != null || suggested)) {
            out.print("\nAll operations: "
                    + (page != null ? Visible.of(page.toString()) : Visible.of(command()) + " --html why.html") + "\n");
        }
        out.flush();
        return finish(exitStatus(verdict), unwritten);
    }

    static int exitStatus(HistoryVerdict verdict) {
        return switch (verdict) {
            case HistoryVerdict.Linearizable yes -> HOLDS;
            case HistoryVerdict.NotLinearizable no -> CONTRADICTED;
            case HistoryVerdict.Undecided undecided -> UNDECIDED;
        };
    }
}
