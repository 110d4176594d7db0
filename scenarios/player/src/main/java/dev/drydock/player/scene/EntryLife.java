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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists what happened to one entry of the log on all nodes: where it was stored, replaced, committed and applied, and what
 * nodes decided about it while it was open.
 */
public final class EntryLife<S, M extends Message> {
    /** Steps between two looks at a node; a change between them is then found by halving. */
    private static final int STRIDE = 64;

    /** Steps of a node after each change that are searched for decisions. */
    private static final int MOST_SEARCHED = 300;

    /** Entries in a reason. With a word such as "after" in front, they only mark a place in the log. */
    private static final Pattern ENTRIES = Pattern.compile(
            "(after |up to |back to |from |before )?(?:entry|entries|slots?) (\\d{1,18})(?: to (\\d{1,18}))?");

    private final Tape tape;
    private final States<S, M> states;
    private final Disks<S, M> disks;
    private final Display<S, M> display;

    /**
     * What a node has at an index.
     *
     * @param entry null if there is none
     * @param compacted true if the node has discarded this part of its log
     */
    private record Held(Entry entry, boolean compacted) {
        static final Held NOTHING = new Held(null, false);

        /** Leaves out the details, which change without consequence for the entry. */
        static Held of(Entry entry) {
            return new Held(
                    new Entry(entry.index(), entry.label(), entry.epoch(), entry.text(), entry.progress(), ""), false);
        }
    }

    /** A change in the step that has this place among those of its node. */
    private record Change(int place, Held before, Held after) {}

    /** Prepares to look at the logs of a tape. */
    public EntryLife(Tape tape, Protocol<S, M> protocol, Display<S, M> display) {
        this.tape = tape;
        this.states = new States<>(tape, protocol);
        this.disks = new Disks<>(tape, protocol, display);
        this.display = display;
    }

    /** Returns what happened to the entry, in order: maps with position, time, node, text and perhaps why. */
    public List<Map<String, Object>> of(long index) {
        List<Map<String, Object>> life = new ArrayList<>();
        for (int node = 1; node <= tape.nodes(); node++) {
            List<Change> changes = new ArrayList<>();
            Held before = Held.NOTHING;
            int from = 0;
            for (int until : looks(node)) {
                before = addChanges(node, from, until, before, index, changes);
                from = until;
            }
            NodeSteps steps = tape.stepsOf(node);
            for (int i = 0; i < changes.size(); i++) {
                int next = i + 1 < changes.size() ? changes.get(i + 1).place() : steps.size();
                addEvents(node, changes.get(i), next, life);
            }
        }
        life.sort(Comparator.comparingInt(event -> (int) event.get("position")));
        return life;
    }

    /**
     * Returns after how many of its steps to look at a node. An entry can come and go between two looks only with a crash
     * or a new leader, so there is a look before each change of condition or role.
     */
    private SortedSet<Integer> looks(int node) {
        NodeSteps steps = tape.stepsOf(node);
        SortedSet<Integer> looks = new TreeSet<>();
        for (int place = STRIDE; place < steps.size(); place += STRIDE) {
            looks.add(place);
        }
        looks.add(steps.size());
        tape.conditions().stream()
                .filter(change -> change.node() == node)
                .forEach(change -> looks.add(steps.before(change.step())));
        tape.roles().stream()
                .filter(change -> change.node() == node)
                .forEach(change -> looks.add(steps.before(change.step())));
        looks.remove(0);
        return looks;
    }

    /** Adds the changes between two steps of a node, and returns what it has after the last one. */
    private Held addChanges(int node, int from, int until, Held before, long index, List<Change> changes) {
        Held after = held(node, tape.stepsOf(node).get(until - 1) + 1, index);
        if (before.equals(after)) {
            return after;
        }
        if (until - from == 1) {
            changes.add(new Change(from, before, after));
            return after;
        }
        int middle = (from + until) >>> 1;
        return addChanges(node, middle, until, addChanges(node, from, middle, before, index, changes), index, changes);
    }

    private Held held(int node, int position, long index) {
        S state = states.at(node, position);
        return state == null ? Held.NOTHING : held(display.view(state, new StateView.Window(index, 1)), index);
    }

    private static Held held(StateView view, long index) {
        return view.entries().stream()
                .filter(entry -> entry.index() == index
                        && entry.progress() != Progress.EMPTY
                        && !entry.text().isEmpty())
                .findFirst()
                .map(Held::of)
                .orElse(new Held(null, index < view.firstIndex() && index > 0));
    }

    /** Adds a change, and the decisions that follow it up to the place of the next one. */
    private void addEvents(int node, Change change, int next, List<Map<String, Object>> life) {
        NodeSteps steps = tape.stepsOf(node);
        Entry before = change.before().entry();
        Entry after = change.after().entry();
        if (before == null && after == null) {
            return;
        }
        Entry entry = after == null ? before : after;
        int step = steps.get(change.place());
        Map<String, Object> event =
                event(step, after == null ? removal(change, step) : change(before, after, tape.kind(step)));
        List<String> why = reasons(step, entry);
        if (!why.isEmpty()) {
            event.put(
                    "why",
                    String.join(
                            ". ",
                            why.stream()
                                    .map(reason -> "n" + node + " " + reason)
                                    .toList()));
        }
        life.add(event);
        if (after == null || after.progress() == Progress.APPLIED) {
            return;
        }
        Set<String> said = new HashSet<>(why);
        for (int place = change.place() + 1; place < Math.min(next, change.place() + MOST_SEARCHED); place++) {
            for (String reason : reasons(steps.get(place), entry)) {
                if (said.add(reason)) {
                    life.add(event(steps.get(place), reason));
                }
            }
        }
    }

    private Map<String, Object> event(int step, String text) {
        return JsonMap.of("position", step + 1, "time", tape.time(step), "node", "n" + tape.node(step), "text", text);
    }

    /** Returns the reasons of a step that are about an entry. */
    private List<String> reasons(int step, Entry entry) {
        Explained<M> explained = new Explained<>();
        states.repeat(step, explained);
        return explained.sentences().stream()
                .filter(reason -> isAbout(reason, entry))
                .toList();
    }

    private static boolean isAbout(String reason, Entry entry) {
        if (!entry.label().equals(Long.toString(entry.index()))) {
            return List.of(reason.split("[ ,:;()]+", -1)).contains(entry.label());
        }
        Matcher named = ENTRIES.matcher(reason);
        while (named.find()) {
            long first = Long.parseLong(named.group(2));
            long last = named.group(3) == null ? first : Long.parseLong(named.group(3));
            if (named.group(1) == null && first <= entry.index() && entry.index() <= last) {
                return true;
            }
        }
        return false;
    }

    private String removal(Change change, int step) {
        Entry entry = change.before().entry();
        if (tape.kind(step) != Tape.Kind.CRASH && tape.kind(step) != Tape.Kind.HALT) {
            return change.after().compacted() || entry.progress() != Progress.ACCEPTED
                    ? "discards " + command(entry) + ", which its snapshot replaces"
                    : "removes " + named(entry);
        }
        return "goes down"
                + disks.at(tape.node(step), step + 1)
                        .filter(disk -> disk.unknown().isEmpty())
                        .map(disk -> held(disk.view(new StateView.Window(entry.index(), 1)), entry.index()))
                        .map(stored -> stored.entry() != null
                                ? ", and has " + named(stored.entry()) + " on its disk"
                                : stored.compacted() ? "" : ", and does not have " + named(entry) + " on its disk")
                        .orElse("");
    }

    private String change(Entry before, Entry after, Tape.Kind kind) {
        if (before == null) {
            return (kind == Tape.Kind.INPUT ? "stores " : "has ") + named(after) + progress(after);
        }
        // The Paxos family forgets the ballot of a value once it is chosen.
        if (!before.text().equals(after.text())
                || (!after.epoch().isEmpty() && !after.epoch().equals(before.epoch()))) {
            return "replaces " + named(before) + " with " + named(after) + progress(after);
        }
        return after.progress() == Progress.APPLIED
                ? "applies " + command(after)
                : "knows that " + command(after) + " is committed";
    }

    private static String command(Entry entry) {
        return entry.text().equals("-") ? "a no-op" : entry.text();
    }

    private String named(Entry entry) {
        return command(entry) + (entry.epoch().isEmpty() ? "" : " (" + display.epochName() + " " + entry.epoch() + ")");
    }

    private static String progress(Entry entry) {
        return switch (entry.progress()) {
            case COMMITTED -> ", committed";
            case APPLIED -> ", and applies it";
            default -> "";
        };
    }
}
