package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Console;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.report.block.Screen;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Places;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.stream.IntStream;

/** Lists the turning points of a trial. */
final class Timeline {
    private static final int MOST = 200;

    private Timeline() {}

    /** @param urgent true for a fault, a repair or a new leader */
    private record Line(long timeNanos, boolean urgent, String text) {}

    /**
     * @param places the place of each node; empty if they are all in one place
     */
    static void addTo(Screen screen, TrialRecord trial, SortedMap<String, String> places) {
        int width = places.keySet().stream()
                .mapToInt(node -> Places.named(places, node).length())
                .max()
                .orElse(4);
        List<Line> lines = new ArrayList<>();
        for (FaultBand fault : trial.faults()) {
            lines.add(new Line(
                    fault.fromNanos(), true, padded("-", width) + " fault    " + Places.named(places, fault.what())));
            if (fault.untilNanos() < trial.simulatedNanos()) {
                lines.add(new Line(
                        fault.untilNanos(),
                        true,
                        padded("-", width) + " healed   " + Places.named(places, fault.what())));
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
                    event.kind() == TimelineEvent.Kind.LEADER,
                    padded(Places.named(places, event.node()), width) + " "
                            + event.kind().name().toLowerCase(Locale.ROOT).replace('_', '-') + term
                            + Places.named(places, text)));
        }
        lines.sort(Comparator.comparingLong(Line::timeNanos));
        TextStyle style = screen.style();
        screen.add(Screen.Need.MAIN, text(lines.stream().limit(MOST).toList(), lines.size(), style))
                .shortly(
                        1,
                        Math.min(lines.size(), style.height()),
                        count -> text(
                                IntStream.range(0, lines.size())
                                        .boxed()
                                        .sorted(Comparator.comparing(
                                                at -> !lines.get(at).urgent()))
                                        .limit(count)
                                        .sorted()
                                        .map(lines::get)
                                        .toList(),
                                lines.size(),
                                style));
    }

    /** Programs get each turning point on one line. */
    private static String text(List<Line> shown, int all, TextStyle style) {
        StringBuilder text = new StringBuilder();
        for (Line line : shown) {
            String time = time(line.timeNanos()) + "  ";
            text.append(time)
                    .append(
                            Console.wraps()
                                    ? TextStyle.wrap(
                                            line.text(), style.width() - time.length(), " ".repeat(time.length()))
                                    : line.text())
                    .append('\n');
        }
        return text + (all > shown.size() ? "... and " + (all - shown.size()) + " more turning points\n" : "");
    }

    private static String padded(String node, int width) {
        return node + " ".repeat(Math.max(0, width - node.length()));
    }

    /** Formats a time in seconds, to the microsecond. */
    static String time(long nanos) {
        return String.format(Locale.ROOT, "%12.6f s", nanos / 1e9);
    }
}
