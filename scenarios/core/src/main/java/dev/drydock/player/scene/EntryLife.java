package dev.drydock.player.scene;

import dev.drydock.player.tape.NodeSteps;
import dev.drydock.player.tape.States;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.StateView.Entry;
import dev.drydock.protocol.StateView.Progress;
import dev.drydock.report.text.JsonMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells what happened to one entry of the log on all nodes: where it was stored, replaced, committed, applied. */
public final class EntryLife<S, M extends Message> {
    /** Steps between two looks at a node; a change between them is then found by halving. */
    private static final int STRIDE = 64;

    private final Tape tape;
    private final States<S, M> states;
    private final Display<S, M> display;

    /** Prepares to look at the logs of a tape. */
    public EntryLife(Tape tape, Protocol<S, M> protocol, Display<S, M> display) {
        this.tape = tape;
        this.states = new States<>(tape, protocol);
        this.display = display;
    }

    /** Returns what happened to the entry, in order: maps with position, time, node and text. */
    public List<Map<String, Object>> of(long index) {
        List<Map<String, Object>> life = new ArrayList<>();
        for (int node = 1; node <= tape.nodes(); node++) {
            NodeSteps steps = tape.stepsOf(node);
            Entry before = null;
            for (int place = 0; place < steps.size(); place += STRIDE) {
                int end = Math.min(place + STRIDE, steps.size());
                before = changes(node, steps, place, end, before, index, life);
            }
        }
        life.sort(Comparator.comparingInt(event -> (int) event.get("position")));
        return life;
    }

    /** Adds the changes between two steps of a node, and returns the entry after the last one. */
    private Entry changes(
            int node, NodeSteps steps, int from, int until, Entry before, long index, List<Map<String, Object>> life) {
        Entry after = entry(node, steps.get(until - 1) + 1, index);
        if (Objects.equals(before, after)) {
            return after;
        }
        if (until - from == 1) {
            int step = steps.get(from);
            life.add(JsonMap.of(
                    "position",
                    step + 1,
                    "time",
                    tape.time(step),
                    "node",
                    "n" + node,
                    "text",
                    change(before, after, tape.kind(step))));
            return after;
        }
        int middle = (from + until) >>> 1;
        Entry between = changes(node, steps, from, middle, before, index, life);
        return changes(node, steps, middle, until, between, index, life);
    }

    private Entry entry(int node, int position, long index) {
        S state = states.at(node, position);
        if (state == null) {
            return null;
        }
        StateView view = display.view(state, new StateView.Window(index, 1));
        return view.entries().stream()
                .filter(entry -> entry.index() == index && entry.progress() != Progress.EMPTY)
                .findFirst()
                .orElse(null);
    }

    private static String change(Entry before, Entry after, Tape.Kind kind) {
        if (after == null) {
            return switch (kind) {
                case CRASH, HALT -> "is down";
                default -> "removes " + before.text() + (before.progress() == Progress.ACCEPTED ? "" : " (compacted)");
            };
        }
        String epoch = after.epoch().isEmpty() ? "" : "/" + after.epoch();
        if (before == null) {
            return (kind == Tape.Kind.START ? "has " : "stores ") + after.text() + epoch + progress(after);
        }
        if (!before.text().equals(after.text()) || !before.epoch().equals(after.epoch())) {
            return "replaces " + before.text() + " with " + after.text() + epoch + progress(after);
        }
        return switch (after.progress()) {
            case COMMITTED -> "knows that " + after.text() + " is committed";
            case APPLIED -> "applies " + after.text();
            default -> "holds " + after.text() + epoch;
        };
    }

    private static String progress(Entry entry) {
        return switch (entry.progress()) {
            case COMMITTED -> ", committed";
            case APPLIED -> ", and applies it";
            default -> "";
        };
    }
}
