package dev.drydock.cli.run;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.files.NodeLogFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.program.LogLine;
import dev.drydock.scenario.run.NodeLogs;
import dev.drydock.scenario.run.RunPrograms;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Writes and prints what the nodes of a trial have logged.
 *
 * @param variants of the run
 */
record NodeLogFiles(NodeLogs logs, List<Variant> variants) {

    /** Returns the name of its folder. */
    String name() {
        return (variants.size() == 1 ? "" : "variant-" + (logs.variant() + 1) + "-") + "trial-" + logs.trial();
    }

    /**
     * Writes a file for each node.
     *
     * @throws RecordFileException if one cannot be written
     */
    void write(RunFolder run, String name) {
        NodeLogFolder folder = new NodeLogFolder(run, name);
        logs.byNode().forEach((node, log) -> {
            StringBuilder text = new StringBuilder();
            log.head().forEach(line -> text.append(stamped(line, "")).append('\n'));
            if (log.omitted() > 0) {
                text.append("# ").append(gap(log)).append('\n');
            }
            log.tail().forEach(line -> text.append(stamped(line, "")).append('\n'));
            folder.write(nodeName(node), nodeName(node) + " in " + trial() + ", with simulated time", text.toString());
            if (nodeName(node).equals(NodeNaming.N0)) {
                folder.write("n" + node, "n0: a copy of n0.log, for scripts that expect this name", text.toString());
            }
        });
    }

    /** Prints the lines of all nodes in the order of their times. */
    void print(PrintWriter out) {
        List<TraceEvent> lines = new ArrayList<>();
        out.println("Node logs of " + trial() + ":");
        logs.byNode().forEach((node, log) -> {
            lines.addAll(log.head());
            lines.addAll(log.tail());

            if (log.omitted() > 0) {
                out.println(nodeName(node) + ": " + gap(log));
            }
        });
        lines.sort(Comparator.comparingLong(TraceEvent::timeNanos));
        lines.forEach(line -> out.println(stamped(line, line.node() + "  ")));
        out.flush();
    }

    private String trial() {
        return "trial " + logs.trial() + (variants.size() == 1 ? "" : " of variant " + (logs.variant() + 1));
    }

    private String nodeName(int node) {
        return RunPrograms.naming(variants.get(logs.variant()).scenario()).of(node);
    }

    private static String gap(NodeLogs.Log log) {
        return "left out: " + CountText.grouped(log.omitted(), "line") + " between "
                + Timeline.time(log.head().getLast().timeNanos()).strip() + " and "
                + Timeline.time(log.tail().iterator().next().timeNanos()).strip() + ". The first and the last "
                + CountText.grouped(NodeLogs.KEPT) + " characters are kept; drydock replay --log-stderr prints all.";
    }

    /** Returns a line after its time and a name. */
    static String stamped(TraceEvent line, String name) {
        return (Timeline.time(line.timeNanos()) + "  " + name + LogLine.shown(line.detail())).stripTrailing();
    }
}
