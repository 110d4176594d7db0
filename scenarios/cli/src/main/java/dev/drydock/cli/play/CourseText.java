package dev.drydock.cli.play;

import dev.drydock.player.Player;
import dev.drydock.player.own.Outlook;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.scene.Aftermath;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Describes what happens in a group: the steps of its nodes, and the events between them, such as a link that is cut. */
final class CourseText {
    /** Of more steps than this, only the last ones are shown. */
    static final int MOST_STEPS = 40;

    private static final int MOST_EVENTS = 4;

    private final Player player;
    private final SceneText text;
    private final Screen screen;

    CourseText(Player player, SceneText text, Screen screen) {
        this.player = player;
        this.text = text;
        this.screen = screen;
    }

    /** Returns the banner of a rule that is switched off; empty if the protocol is correct. */
    String mistake() {
        return player.own()
                .flatMap(OwnPlay::mistake)
                .map(mistake -> "\n" + screen.bold("These nodes have a deliberate mistake: " + mistake.name())
                        + screen.wrapped("  ", mistake.description())
                        + screen.wrapped("  Rule: ", mistake.rule()))
                .orElse("");
    }

    /** Returns what a script has done, or only its end, but not how its nodes started. */
    String played(boolean onlyEnd) {
        int steps = player.steps();
        int first = 0;
        while (first < steps
                && player.scene(first + 1, 0, 0).get("last") instanceof Map<?, ?> last
                && "start".equals(last.get("kind"))) {
            first++;
        }
        return between(
                onlyEnd ? Math.max(first, steps - 1) : first,
                0,
                steps,
                player.own().orElseThrow().lastFrame());
    }

    /** Returns what happens after one position and frame, up to another. */
    String between(int from, int fromFrame, int until, int untilFrame) {
        int first = Math.max(from, until - MOST_STEPS);
        Deque<Outlook> events = new ArrayDeque<>();
        for (int frame = fromFrame + 1; frame <= untilFrame; frame++) {
            Outlook outlook = player.own().orElseThrow().frame(frame);
            if (!outlook.event().isEmpty() && outlook.position() >= first) {
                events.add(outlook);
            }
        }
        StringBuilder lines = new StringBuilder();
        if (first > from) {
            lines.append(screen.style().faint("  ... " + (first - from) + " steps before these"))
                    .append('\n');
        }
        for (int position = first; position <= until; position++) {
            if (position > first) {
                lines.append(text.happened(player.scene(position, 0, 0), false)).append(aftermath(position, false));
            }
            while (!events.isEmpty() && events.getFirst().position() == position) {
                lines.append(screen.wrapped("  ", events.removeFirst().event()));
            }
        }
        return lines.toString();
    }

    /**
     * Returns the faults and the lost messages of a simulated trial between a position and the next step.
     *
     * @param whole true for all of them, and false for the first few
     */
    String aftermath(int position, boolean whole) {
        List<Aftermath.Event> events = player.aftermath(position);
        int shown = whole || events.size() <= MOST_EVENTS + 1 ? events.size() : MOST_EVENTS;
        StringBuilder lines = new StringBuilder();
        for (Aftermath.Event event : events.subList(0, shown)) {
            lines.append(screen.wrapped("  ! ", SceneText.seconds(event.nanos()) + ": " + event.text()));
        }
        return lines
                + (shown < events.size() ? note("  ! ... " + (events.size() - shown) + " more; 'why' lists all") : "");
    }

    /** Returns true if the {@link #aftermath} of a position has a lost message. */
    boolean tellsLoss(int position) {
        return player.aftermath(position).stream().anyMatch(Aftermath.Event::isLoss);
    }

    /** Returns a line with the faults of a simulated trial that are in effect at a position; empty if there are none. */
    String faults(int position) {
        List<String> faults = player.faultsAt(position);
        return faults.isEmpty() ? "" : screen.wrapped("  faults: ", String.join("; ", faults));
    }

    /** Returns what a person should know after taking a trial over. */
    String takenOver() {
        StringBuilder notes =
                new StringBuilder(note("From here on, you control every step. 'undo' reverts a command."));
        ((List<?>) player.overview().get("remarks"))
                .forEach(each -> notes.append(note("  " + screen.style().shown(each.toString()))));
        return notes.toString();
    }

    /** Returns that a command has replaced this number of later steps; empty if there were none. */
    String dropped(int steps) {
        return steps == 0
                ? ""
                : note("Continuing from here, without the " + (steps == 1 ? "step" : steps + " steps")
                        + " that followed.");
    }

    private String note(String line) {
        return screen.style().faint(line) + "\n";
    }

    /** Returns a line with the links that are cut; empty if all work. */
    String cuts(Outlook outlook) {
        List<String> links = outlook.cuts().stream()
                .filter(cut -> cut.from() < cut.to() || !isMutual(outlook, cut))
                .map(cut -> "n" + cut.from() + (isMutual(outlook, cut) ? "<->" : "->") + "n" + cut.to())
                .toList();
        return links.isEmpty() ? "" : screen.wrapped("  cut links: ", String.join(", ", links));
    }

    private static boolean isMutual(Outlook outlook, Outlook.Cut cut) {
        return outlook.cuts().contains(new Outlook.Cut(cut.to(), cut.from()));
    }
}
