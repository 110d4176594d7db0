package dev.drydock.cli.maelstrom;

import dev.drydock.cli.maelstrom.TestOptions.Nemesis;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Checks;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.scenario.text.YamlPrinter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Writes a test as a scenario file. */
final class TestScenario {
    /** Maelstrom's clients wait this long; those of lin-kv for ten latencies, and at least a second. */
    private static final double TIMEOUT_SECONDS = 5;

    /** The default of the key giveUp, which must not be below the timeout. */
    private static final double GIVE_UP_SECONDS = 10;

    private static final MathContext DIGITS = new MathContext(6);

    private final TestOptions test;
    private final StringBuilder text = new StringBuilder();

    private TestScenario(TestOptions test) {
        this.test = test;
    }

    /** Returns the text of the file, for a command that runs in this folder. */
    static String of(TestOptions test, List<String> command, Path folder) {
        TestScenario scenario = new TestScenario(test);
        scenario.line("# Written by drydock maelstrom test. Run it with: drydock run FILE --allow-programs");
        scenario.line("scenario: " + YamlPrinter.flow(test.kind().word() + " on " + test.bin.getFileName()));
        scenario.line("seed: " + test.seed);
        scenario.line("duration: " + time(test.timeLimit));
        scenario.network();
        scenario.line("nodes:");
        scenario.line("  group: { protocol: program, count: " + test.count() + " }");
        scenario.line("  program:");
        scenario.line("    run: " + YamlPrinter.flow(command));
        scenario.line("    folder: " + YamlPrinter.flow(folder.toString()));
        scenario.line("    firstId: n" + test.firstNumber());
        if (test.realTime) {
            scenario.line("    time: real");
        } else if (test.once) {
            scenario.line("    runTwice: false");
        }
        scenario.faults();
        scenario.line("measure: { trials: " + test.testCount + " }");
        if (test.rate > 0) {
            scenario.workload();
            scenario.expectations();
        }
        return scenario.text.toString();
    }

    private void network() {
        double mean = test.latency / 1e3;
        if (mean == 0) {
            line("# --latency 0: about what a pipe between two processes takes.");
            line("network: { latency: 100us..500us, ordered: true }");
            return;
        }
        String latency = switch (test.spread) {
            case CONSTANT -> time(mean);
            case UNIFORM -> range(0, 2 * mean);
            case EXPONENTIAL -> "{ exponential: " + time(mean) + " }";
        };
        line("network: { latency: " + latency + " }");
    }

    private void workload() {
        boolean keyed = test.kind() == WorkloadKind.LIN_KV;
        double timeout = keyed ? Math.max(1, test.latency / 100) : TIMEOUT_SECONDS;
        line("workload:");
        line("  kind: " + test.kind().word());
        if (test.kind() == WorkloadKind.BROADCAST) {
            line("  topology: " + test.topology.name().toLowerCase(Locale.ROOT));
        }
        line("  clients: { latency: 100us, stay: true }");
        line("  arrivals: { paced: { clients: " + test.clients() + ", rate: " + TestOptions.plain(test.rate)
                + "/s } }");
        if (keyed) {
            line("  operations: { read: 50%, write: 17%, cas: 33% }");
            // Maelstrom's clients all use one key at a time, so most requests go to the first.
            line("  keys: { zipf: { count: " + test.keyCount() + ", exponent: 2 } }");
        } else if (test.kind().replacesKeys()) {
            line("  activeKeys: " + test.keyCount());
            line("  writesPerKey: " + test.writesPerKey);
        }
        if (test.kind().hasTransactions()) {
            line("  transactionLength: " + test.transactionLength);
            line("  consistency: " + test.consistency().word());
        }
        line("  timeout: " + time(timeout));
        if (timeout > GIVE_UP_SECONDS) {
            line("  giveUp: " + time(timeout));
        }
    }

    private void expectations() {
        line("expect:");
        line("  - " + WorkloadCheck.nameFor(test.kind()));
        line("  - " + Checks.SERVED);
        Optional<BigDecimal> least = test.availability().filter(share -> share.signum() > 0);
        least.ifPresent(share -> line("  - " + WorkloadMeasures.SUCCESS_SHARE + " >= "
                + share.movePointRight(2).stripTrailingZeros().toPlainString() + "%"));
        // The check of progress is left open if the last fault ends late.
        if (least.isEmpty() && !nemeses(test).isEmpty()) {
            line("  - " + WorkloadMeasures.SUCCESS_SHARE + " > 0%");
        }
    }

    /** Returns the kinds of faults that can happen. */
    static List<Nemesis> nemeses(TestOptions test) {
        return test.nemeses.stream()
                .distinct()
                .filter(kind -> kind != Nemesis.PARTITION || test.count() > 1)
                .toList();
    }

    /** Random faults begin only after one pause, so the first is listed by itself: even a short test has one. */
    private void faults() {
        List<Nemesis> kinds = nemeses(test);
        double limit = test.timeLimit;
        double interval = test.interval;
        double first = Math.min(interval, limit / 2);
        if (!kinds.isEmpty()) {
            line("faults:");
        }
        for (Nemesis kind : kinds) {
            if (kind == Nemesis.PARTITION) {
                partitions(first);
                continue;
            }
            String single = kind == Nemesis.KILL ? "crash" : "pause";
            line("  - { at: " + range(first / 10, first / 2) + ", " + single + ": any, for: " + range(first / 2, first)
                    + " }");
            if (1.5 * interval < limit) {
                line("  - { random: [" + single + "], every: "
                        + range(1.5 * interval, 2.5 * interval) + ", lasting: " + range(interval / 2, 1.5 * interval)
                        + ", until: " + time(limit) + " }");
            }
        }
    }

    /** Partitions last up to two intervals, as in Jepsen, and never overlap. Below seven nodes, a minority third is one node. */
    private void partitions(double interval) {
        String split = "split: [one, " + (test.count() < 7 ? "" : "minority-third, ") + "majority, majorities-ring]";
        double limit = test.timeLimit;
        line("  - { at: " + range(0, interval / 2) + ", " + split + ", for: "
                + range(interval / 2, Math.min(2 * interval, limit - interval / 2)) + " }");
        if (2.5 * interval < limit) {
            line("  - { from: " + time(2.5 * interval) + ", every: " + range(2 * interval, 2.5 * interval) + ", until: "
                    + time(limit) + ", " + split + ", for: " + range(0, 2 * interval) + " }");
        }
    }

    private static String range(double from, double to) {
        return time(from) + ".." + time(to);
    }

    private static String time(double seconds) {
        BigDecimal rounded = BigDecimal.valueOf(seconds).round(DIGITS);
        return seconds == 0
                ? "0s"
                : TimeText.decimal(rounded.movePointRight(9).setScale(0, RoundingMode.UP), "s", "ms");
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
