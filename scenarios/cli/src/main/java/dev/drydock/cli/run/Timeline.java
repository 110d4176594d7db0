package dev.drydock.cli.run;

import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.report.wording.Places;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/** Prints the turning points of a trial. */
final class Timeline {
    private static final int MOST = 200;

    private Timeline() {}

    private record Line(long timeNanos, String text) {}

    /**
     * @param places the place of each node; empty if they are all in one place
     */
    static void print(PrintWriter out, TrialRecord trial, SortedMap<String, String> places) {
        int width = places.keySet().stream()
                .mapToInt(node -> Places.named(places, node).length())
                .max()
                .orElse(4);
        List<Line> lines = new ArrayList<>();
        for (FaultBand fault : trial.faults()) {
            lines.add(new Line(
                    fault.fromNanos(), padded("-", width) + " fault    " + Places.named(places, fault.what())));
            if (fault.untilNanos() < trial.simulatedNanos()) {
                lines.add(new Line(
                        fault.untilNanos(), padded("-", width) + " healed   " + Places.named(places, fault.what())));
            }
        }
        for (TimelineEvent event : trial.timeline()) {
            if (event.kind() == TimelineEvent.Kind.FOLLOWER && event.term() == 0) {
                continue; // Every node starts as one.
            }
            String term = event.term() > 0 ? " in term " + event.term() : "";
            String text = event.text().isEmpty() ? "" : ": " + event.text();
            lines.add(new Line(
                    event.timeNanos(),
                    padded(Places.named(places, event.node()), width) + " "
                            + event.kind().name().toLowerCase(Locale.ROOT).replace('_', '-') + term
                            + Places.named(places, text)));
        }
        lines.sort(Comparator.comparingLong(Line::timeNanos));
        lines.stream().limit(MOST).forEach(line -> out.println(time(line.timeNanos()) + "  " + line.text()));
        if (lines.size() > MOST) {
            out.println("... and " + (lines.size() - MOST) + " more turning points");
        }
    }

    private static String padded(String node, int width) {
        return node + " ".repeat(Math.max(0, width - node.length()));
    }

    /** Formats a time in seconds, to the microsecond. */
    static String time(long nanos) {
        return String.format(Locale.ROOT, "%12.6f s", nanos / 1e9);
    }
}
