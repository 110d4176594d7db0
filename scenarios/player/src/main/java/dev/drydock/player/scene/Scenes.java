package dev.drydock.player.scene;

import dev.drydock.player.tape.Messages;
import dev.drydock.player.tape.States;
import dev.drydock.player.tape.Tape;
import dev.drydock.player.tape.Timers;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.StateView;
import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Describes the moments of a tape as maps and lists, ready to be written as JSON.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 */
public final class Scenes<S, M extends Message> {
    private static final int MOST_COMING = 40;
    private static final int LOOK_AHEAD = 4_000;

    private final Tape tape;
    private final States<S, M> states;
    private final Display<S, M> display;
    private final StepText<S, M> text;
    private final Disks<S, M> disks;

    /**
     * Prepares to describe a tape, which may still grow.
     *
     * @param protocol the one that ran, with the same options
     */
    public Scenes(Tape tape, Protocol<S, M> protocol, Display<S, M> display) {
        this.tape = tape;
        this.states = new States<>(tape, protocol);
        this.display = display;
        this.text = new StepText<>(tape, states, display);
        this.disks = new Disks<>(tape, protocol, display);
        tape.messages().nameKindsBy(text::kindOf);
    }

    /** Returns the protocol's word for a term. */
    String epochName() {
        return display.epochName();
    }

    /** Returns what happened in a step, in a few words. */
    public String title(int step) {
        return text.title(step);
    }

    /** Returns the message in a row on one line. */
    String message(int row) {
        return text.message(row);
    }

    /** Describes a step as {@code last} of a position does. */
    public Map<String, Object> step(int step) {
        return text.describe(step);
    }

    /** Returns why the node acted as it did in a step, in sentences. */
    public List<String> why(int step) {
        return text.why(step);
    }

    /**
     * Describes a position.
     *
     * @param logFrom first index to show of each log; 0 for the end of the longest log
     * @param logCount number of entries to show of each log
     */
    public Map<String, Object> at(int position, long logFrom, int logCount) {
        List<S> present = new ArrayList<>();
        long last = 0;
        for (int node = 1; node <= tape.nodes(); node++) {
            present.add(states.at(node, position));
            last = Math.max(last, lastIndex(node, present.getLast(), position));
        }
        long from = logFrom > 0 ? logFrom : Math.max(1, last - logCount + 1);
        StateView.Window window = new StateView.Window(from, logCount);
        List<Object> nodes = new ArrayList<>();
        for (int node = 1; node <= tape.nodes(); node++) {
            nodes.add(node(node, present.get(node - 1), position, window));
        }
        return JsonMap.of(
                "position",
                position,
                "steps",
                tape.count(),
                "time",
                time(position),
                "last",
                position == 0 ? null : text.describe(position - 1),
                "nodes",
                nodes,
                "epochName",
                display.epochName(),
                "next",
                coming(position));
    }

    private long time(int position) {
        return position == 0 ? 0 : tape.time(position - 1);
    }

    private long lastIndex(int node, S state, int position) {
        StateView.Window none = new StateView.Window(1, 0);
        return state != null
                ? display.view(state, none).lastIndex()
                : disks.at(node, position)
                        .filter(disk -> disk.unknown().isEmpty())
                        .map(disk -> disk.view(none).lastIndex())
                        .orElse(0L);
    }

    private Map<String, Object> node(int node, S state, int position, StateView.Window window) {
        Map<String, Object> described = JsonMap.of("name", tape.name(node), "condition", condition(node, position));
        if (tape.isOfGuests()) {
            described.put("stderr", GuestText.lastLines(tape, node, position));
        }
        if (state == null) {
            if (!tape.isOfGuests()) {
                addDisk(node, position, window, described);
            }
            return described;
        }
        Note.RoleChanged role = role(node, position);
        StateView now = display.view(state, window);
        boolean acted = position > 0 && tape.node(position - 1) == node;
        S before = acted ? states.at(node, position - 1) : null;
        described.put("role", role == null ? "" : StepText.role(role));
        described.put("term", role == null ? 0 : role.term());
        addView(now, before == null ? now : display.view(before, window), described);
        // A guest has one timer for all its tasks, most of which do nothing visible.
        tape.timers()
                .filter(any -> !tape.isOfGuests())
                .ifPresent(timers -> described.put("timers", timers(timers, node, position)));
        return described;
    }

    /** A timer that is overdue, because its node is busy or paused, has no time left. */
    private List<Map<String, Object>> timers(Timers timers, int node, int position) {
        return timers.at(node, position).stream()
                .map(due -> JsonMap.of(
                        "name", StepText.words(due.timer().name()),
                        "left", Math.max(0, due.nanos() - time(position))))
                .toList();
    }

    /** Adds {@code disk: true} with the content, or {@code disk: false}; {@code diskNote} says what is missing. */
    private void addDisk(int node, int position, StateView.Window window, Map<String, Object> described) {
        Disks<S, M>.Disk disk = disks.at(node, position).orElse(null);
        String unknown = disk == null ? "It has not started yet, and its disk has not been read" : disk.unknown();
        described.put("disk", unknown.isEmpty());
        if (!unknown.isEmpty()) {
            described.put("diskNote", unknown);
            return;
        }
        if (disk.isCorrupt()) {
            described.put("diskNote", "Its journal is corrupt; only what comes before the damage can be read");
        }
        StateView view = disk.view(window);
        described.put("term", disk.term());
        addView(view, view, described);
    }

    private static void addView(StateView now, StateView then, Map<String, Object> described) {
        described.put("facts", facts(now, then));
        described.put(
                "log",
                JsonMap.of(
                        "first", now.firstIndex(),
                        "last", now.lastIndex(),
                        "entries", entries(now, then)));
    }

    private static List<Object> facts(StateView now, StateView then) {
        List<Object> facts = new ArrayList<>();
        for (StateView.Fact fact : now.facts()) {
            Map<String, Object> described = JsonMap.of("name", fact.name(), "value", fact.value());
            String before = then.fact(fact.name());
            if (!before.equals(fact.value())) {
                described.put("before", before);
                change(before, fact.value()).ifPresent(change -> described.put("change", change));
            }
            facts.add(described);
        }
        return facts;
    }

    /** Returns {@code n3: 0 → 2} for two lists such as {@code n2: 3, n3: 0} that have the same names. */
    private static Optional<String> change(String before, String after) {
        String[] then = before.split(", ", -1);
        String[] now = after.split(", ", -1);
        if (then.length != now.length) {
            return Optional.empty();
        }
        StringJoiner changes = new StringJoiner(", ");
        for (int i = 0; i < now.length; i++) {
            int value = now[i].indexOf(": ") + 2;
            if (value < 2 || !then[i].startsWith(now[i].substring(0, value))) {
                return Optional.empty();
            }
            if (!then[i].equals(now[i])) {
                changes.add(then[i] + " → " + now[i].substring(value));
            }
        }
        return Optional.of(changes.toString());
    }

    private static List<Object> entries(StateView now, StateView then) {
        List<Object> entries = new ArrayList<>();
        for (StateView.Entry entry : now.entries()) {
            Map<String, Object> described = JsonMap.of(
                    "index", entry.index(),
                    "label", entry.label(),
                    "epoch", entry.epoch(),
                    "text", entry.text(),
                    "progress", StepText.words(entry.progress().name()),
                    "detail", entry.detail());
            if (!then.entries().contains(entry)) {
                described.put("changed", true);
            }
            entries.add(described);
        }
        return entries;
    }

    private Note.RoleChanged role(int node, int position) {
        List<Tape.RoleChange> changes = tape.roles();
        for (int i = changes.size() - 1; i >= 0; i--) {
            Tape.RoleChange change = changes.get(i);
            if (change.step() < position && change.node() == node) {
                // A guest may report no role when it starts again.
                return tape.isOfGuests() && hasStarted(node, change.step(), position) ? null : change.role();
            }
        }
        return null;
    }

    private boolean hasStarted(int node, int after, int position) {
        return tape.conditions().stream()
                .anyMatch(change -> change.kind() == Tape.Kind.START
                        && change.node() == node
                        && change.step() > after
                        && change.step() < position);
    }

    private String condition(int node, int position) {
        List<Tape.ConditionChange> changes = tape.conditions();
        for (int i = changes.size() - 1; i >= 0; i--) {
            Tape.ConditionChange change = changes.get(i);
            if (change.step() < position && change.node() == node) {
                return switch (change.kind()) {
                    case CRASH -> "down";
                    case HALT -> "halted";
                    case PAUSE -> "paused";
                    default -> "up";
                };
            }
        }
        return "down";
    }

    /** What comes next: the messages under way and the next timeout of each node, the earliest first; clients come last. */
    private List<Map<String, Object>> coming(int position) {
        List<Map<String, Object>> coming = new ArrayList<>();
        List<Map<String, Object>> ofClients = new ArrayList<>();
        Messages messages = tape.messages();
        for (int row : messages.underWay(position)) {
            String to = messages.to(row) == 0 ? "the client" : tape.name(messages.to(row));
            boolean lost = messages.fate(row) == Messages.Fate.LOST;
            boolean ofClient = messages.from(row) == 0 || messages.to(row) == 0;
            (ofClient ? ofClients : coming)
                    .add(JsonMap.of(
                            "text",
                            text.message(row) + " from "
                                    + tape.name(messages.from(row))
                                    + (lost ? " to " + to + " will be lost" : " reaches " + to),
                            "node",
                            messages.to(row) == 0 ? "" : to,
                            "position",
                            messages.endedIn(row) < 0 ? -1 : messages.endedIn(row) + 1));
        }
        for (int node = 1; node <= tape.nodes(); node++) {
            addTimeout(node, position, coming);
        }
        coming.sort(Comparator.comparingInt(Scenes::order));
        ofClients.sort(Comparator.comparingInt(Scenes::order));
        coming.addAll(ofClients);
        return coming.size() > MOST_COMING ? coming.subList(0, MOST_COMING) : coming;
    }

    private static int order(Map<String, Object> coming) {
        int position = (int) coming.get("position");
        return position < 0 ? Integer.MAX_VALUE : position;
    }

    private void addTimeout(int node, int position, List<Map<String, Object>> coming) {
        var steps = tape.stepsOf(node);
        int first = steps.before(position);
        for (int place = first; place < Math.min(steps.size(), first + LOOK_AHEAD); place++) {
            int step = steps.get(place);
            if (tape.content(step) instanceof Input.Timeout<?>) {
                coming.add(JsonMap.of("text", text.title(step), "node", tape.name(node), "position", step + 1));
                return;
            }
        }
    }
}
