package dev.drydock.cli.maelstrom;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.workload.Topology;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.IsolationLevel;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.sim.workload.WorkloadSpec;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Maelstrom's options that describe a test, with its defaults. */
final class TestOptions {
    private static final int LIN_KV_KEYS = 3;
    private static final int USUAL_NODES = 5;

    /** The distributions of latencies. */
    enum Spread {
        CONSTANT,
        UNIFORM,
        EXPONENTIAL
    }

    /** The kinds of faults. */
    enum Nemesis {
        PARTITION,
        KILL,
        PAUSE
    }

    /** The names of the workloads. */
    static final class Workloads implements Iterable<String> {
        static final List<String> NAMES =
                Stream.of(WorkloadKind.values()).map(WorkloadKind::word).toList();

        @Override
        public Iterator<String> iterator() {
            return NAMES.iterator();
        }
    }

    @Option(
            names = {"-w", "--workload"},
            paramLabel = "NAME",
            completionCandidates = Workloads.class,
            description = "Workload to run: echo, unique-ids, broadcast, g-set, g-counter, pn-counter, lin-kv,"
                    + " kafka, txn-list-append or txn-rw-register. Default: lin-kv.")
    private String workload = WorkloadKind.LIN_KV.word();

    @Option(
            names = "--bin",
            paramLabel = "FILE",
            description = "Executable to run for each node (required). The program runs with your permissions.")
    Path bin;

    @Parameters(
            paramLabel = "ARGUMENT",
            description = "Arguments for the program. If any argument starts with a dash, put '--' before the"
                    + " first argument.")
    List<String> arguments = new ArrayList<>();

    @Option(
            names = "--node-count",
            paramLabel = "N",
            description = "Number of nodes. The nodes are named n0, n1 and so on. If you omit this option, there"
                    + " are five nodes, named n1 to n5.")
    Integer nodeCount;

    @Option(
            names = {"--nodes", "--node", "-n"},
            paramLabel = "NAME",
            split = ",",
            description = "Node names, such as n1,n2,n3.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--time-limit",
            paramLabel = "SECONDS",
            description = "How long to apply load, in simulated seconds. Default: 60.")
    double timeLimit = 60;

    @Option(names = "--rate", paramLabel = "N", description = "Requests per second across all clients. Default: 5.")
    double rate = 5;

    @Option(
            names = "--concurrency",
            paramLabel = "N",
            description = "Number of clients. A value such as '2n' means two clients per node. The default is"
                    + " '2n' for the 'lin-kv' workload and '1n' for all others.")
    private String concurrency;

    @Option(names = "--latency", paramLabel = "MILLIS", description = "Mean latency between nodes. Default: 0.")
    double latency;

    @Option(
            names = "--latency-dist",
            paramLabel = "NAME",
            description = "Latency distribution: constant, uniform or exponential. Default: constant.")
    Spread spread = Spread.CONSTANT;

    @Option(
            names = "--nemesis",
            paramLabel = "FAULT",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            description = "Faults to inject: partition, kill or pause. Default: none.")
    List<Nemesis> nemeses = new ArrayList<>();

    @Option(
            names = "--nemesis-interval",
            paramLabel = "SECONDS",
            description = "Mean duration of each fault and of the gap between faults. Default: 10.")
    double interval = 10;

    @Option(
            names = "--topology",
            paramLabel = "NAME",
            description =
                    "Topology for the broadcast workload: grid, line, total, tree2, tree3 or tree4. Default: grid.")
    Topology topology = Topology.GRID;

    @Option(
            names = "--availability",
            paramLabel = "SHARE",
            description = "Fraction of requests that must succeed, from 0 to 1. Use 'total' to require all"
                    + " requests to succeed. Default: no minimum.")
    private String availability;

    @Option(
            names = "--key-count",
            paramLabel = "N",
            description = "Number of keys in use at a time. Default: 3 for the 'lin-kv' workload, and 10 for the"
                    + " 'kafka' and transaction workloads.")
    private Integer keyCount;

    @Option(
            names = "--max-writes-per-key",
            paramLabel = "N",
            description = "Maximum number of writes to each key. Applies to the 'kafka' and transaction"
                    + " workloads. Default: 16.")
    int writesPerKey = WorkloadSpec.WRITES_PER_KEY;

    @Option(
            names = "--max-txn-length",
            paramLabel = "N",
            description = "Maximum number of reads and writes per transaction. Default: 4.")
    int transactionLength = WorkloadSpec.TRANSACTION_LENGTH;

    @Option(
            names = "--consistency-models",
            paramLabel = "LEVEL",
            split = "\\s*,\\s*",
            splitSynopsisLabel = ",",
            description = "Consistency models that transactions must satisfy, such as read-uncommitted,"
                    + " read-committed, snapshot-isolation or serializable. Default: strict-serializable.")
    private List<String> models = new ArrayList<>();

    @Option(
            names = "--test-count",
            paramLabel = "N",
            description = "Number of trials, each with different timing and faults. Default: 1.")
    int testCount = 1;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed; reuse it to reproduce a test. Default: 1.")
    long seed = 1;

    @Option(names = "--run-once", description = "Skip the determinism check, which runs trial 1 a second time.")
    boolean once;

    @Option(
            names = "--real-time",
            description = "Run in real time, as Maelstrom does. Real-time tests cannot be reproduced from a seed.")
    boolean realTime;

    /** @throws InputException if a value is invalid */
    void check() {
        kind();
        require("--node-count", "at least 1", nodeCount, nodeCount == null || nodeCount >= 1);
        requireNumber("--time-limit", timeLimit, false);
        requireNumber("--rate", rate, true);
        requireNumber("--latency", latency, true);
        requireNumber("--nemesis-interval", interval, false);
        require("--key-count", "at least 1", keyCount, keyCount() >= 1);
        require("--key-count", "at most 1,000,000", keyCount, keyCount() <= 1_000_000 || !kind().replacesKeys());
        require("--max-writes-per-key", "at least 1", writesPerKey, writesPerKey >= 1);
        require(
                "--max-txn-length",
                "from 1 to 10,000",
                transactionLength,
                transactionLength >= 1 && transactionLength <= 10_000);
        if (kind().hasTransactions()) {
            consistency();
        }
        require("--test-count", "at least 1", testCount, testCount >= 1);
        clients();
        availability();
    }

    private static void requireNumber(String option, double given, boolean mayBeZero) {
        require(
                option,
                (mayBeZero ? "0, or " : "") + "from 0.001 to 1,000,000",
                plain(given),
                (given >= 1e-3 && given <= 1e6) || (mayBeZero && given == 0));
    }

    /** Returns a number as it is typed. */
    static String plain(double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : String.valueOf(number);
    }

    private static void require(String option, String must, Object given, boolean holds) {
        if (!holds) {
            throw new InputException(option + " must be " + must + ", not " + given);
        }
    }

    WorkloadKind kind() {
        if (!Workloads.NAMES.contains(workload)) {
            String valid = Nearest.oneOf(Workloads.NAMES);
            throw new InputException("--workload must be " + valid + ", not '" + workload + "'"
                    + Nearest.question(workload, Workloads.NAMES));
        }
        return WorkloadKind.named(workload).orElseThrow();
    }

    int keyCount() {
        return keyCount != null ? keyCount : kind() == WorkloadKind.LIN_KV ? LIN_KV_KEYS : WorkloadSpec.ACTIVE_KEYS;
    }

    /** Returns the level among those given that implies all others. */
    IsolationLevel consistency() {
        List<IsolationLevel> levels = models.stream().map(TestOptions::level).toList();
        if (levels.isEmpty()) {
            return IsolationLevel.STRICT_SERIALIZABLE;
        }
        return levels.stream()
                .filter(level -> levels.stream().allMatch(level::implies))
                .max(Comparator.naturalOrder())
                .orElseThrow(
                        () -> new InputException("one of the --consistency-models must imply the others, but none of "
                                + String.join(", ", models) + " does; run a test for each"));
    }

    private static IsolationLevel level(String word) {
        List<String> words =
                Stream.of(IsolationLevel.values()).map(IsolationLevel::word).toList();
        return IsolationLevel.named(word)
                .orElseThrow(() -> new InputException("--consistency-models must be " + Nearest.oneOf(words) + ", not '"
                        + word + "'" + Nearest.question(word, words)));
    }

    /** Returns the names that were given for nodes, unless their number is. */
    List<String> namedNodes() {
        return nodeCount == null ? nodes.stream().map(String::strip).toList() : List.of();
    }

    int count() {
        return nodeCount != null ? nodeCount : nodes.isEmpty() ? USUAL_NODES : nodes.size();
    }

    /** Returns the number in the first node's name: 0 or 1. */
    int firstNumber() {
        return nodeCount != null || namedNodes().contains("n0") ? 0 : 1;
    }

    long clients() {
        String given = concurrency != null ? concurrency : kind() == WorkloadKind.LIN_KV ? "2n" : "1n";
        require(
                "--concurrency",
                "a number of clients above 0, such as 10, or 2n for two per node",
                "'" + given + "'",
                given.matches("0*[1-9]\\d{0,5}n?"));
        return Long.parseLong(given.replace("n", "")) * (given.endsWith("n") ? count() : 1);
    }

    /** Returns the share of requests that must succeed; empty if none must. Every echo must, as in Maelstrom. */
    Optional<BigDecimal> availability() {
        String share = availability == null || availability.equals("total") ? "1" : availability;
        require(
                "--availability",
                "total or a number from 0 to 1",
                "'" + availability + "'",
                share.matches("0|1(\\.0*)?|0?\\.\\d+"));
        return kind() == WorkloadKind.ECHO
                ? Optional.of(BigDecimal.ONE)
                : Optional.of(new BigDecimal(share)).filter(any -> availability != null);
    }
}
