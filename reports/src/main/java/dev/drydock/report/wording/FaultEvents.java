package dev.drydock.report.wording;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Disruption;
import dev.drydock.record.FaultBand;
import java.util.List;
import java.util.stream.Collectors;

/** Words the beginning and the end of a fault as events, for stories and the player. */
public final class FaultEvents {

    private FaultEvents() {}

    /** A sentence about a moment. */
    public record Event(long nanos, String text) {}

    /** Returns its beginning, and its end unless it has no duration or lasts until the trial ends at this time. */
    public static List<Event> of(FaultBand band, long trialNanos) {
        boolean lasts = band.untilNanos() > band.fromNanos();
        List<String> texts = texts(band, lasts);
        Event beginning = new Event(band.fromNanos(), texts.getFirst());
        return lasts && band.untilNanos() < trialNanos
                ? List.of(beginning, new Event(band.untilNanos(), texts.getLast()))
                : List.of(beginning);
    }

    private static List<String> texts(FaultBand band, boolean lasts) {
        Disruption fault = band.disruption();
        String who = fault.nodes().isEmpty() ? "" : ListText.of(fault.nodes(), "and");
        boolean one = fault.nodes().size() == 1;
        String restart = who + (one ? " restarts." : " restart.");
        return switch (who.isEmpty() ? "" : fault.kind()) {
            case Disruption.CRASH -> List.of(who + (one ? " crashes." : " crash."), restart);
            case Disruption.HALT -> List.of(who + (one ? " halts." : " halt."), restart);
            case Disruption.PAUSE ->
                List.of(who + (one ? " pauses." : " pause."), who + (one ? " resumes." : " resume."));
            case Disruption.ISOLATE ->
                List.of("A partition cuts off " + who + ".", "The partition that cut off " + who + " heals.");
            case Disruption.PARTITION -> {
                String sides = fault.sides().stream()
                        .map(side -> String.join(" ", side))
                        .collect(Collectors.joining(" | "));
                yield List.of("A partition splits the nodes: " + sides + ".", "The partition " + sides + " heals.");
            }
            default ->
                List.of(
                        (lasts ? "A fault begins: " : "A fault: ") + band.what() + ".",
                        "The fault ends: " + band.what() + ".");
        };
    }
}
