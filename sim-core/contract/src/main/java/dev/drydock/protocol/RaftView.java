package dev.drydock.protocol;

import dev.drydock.protocol.StateView.Entry;
import java.util.List;
import java.util.Locale;

/** A state of a Raft node, as its {@link Display} shows it. Entries are asked for only where they are needed. */
final class RaftView<S> {
    /** The term, or whether the node leads. This and the next three are the bits of {@link #changesSince}. */
    static final int LEADERSHIP = 1;

    static final int VOTE = 1 << 1;
    static final int LOG = 1 << 2;
    static final int COMMIT = 1 << 3;

    /** Number of entries at the end of a log that are compared after every step. */
    private static final int TAIL = 8;

    final S state;
    final long term;
    final boolean leads;
    final long commit;
    final long first;
    final long last;

    /** The number of the node that it has voted for; 0 if there is none. */
    final int vote;

    private final Display<S, ?> display;
    private final List<Entry> tail;

    /**
     * Reads a state.
     *
     * @param lastBefore where the log probably ends, which saves asking the display twice
     * @throws InputException if the display lacks something
     */
    RaftView(Display<S, ?> display, S state, long lastBefore) {
        this.display = display;
        this.state = state;
        StateView view = display.view(state, new StateView.Window(Math.max(1, lastBefore - TAIL + 1), 2 * TAIL));
        term = number("term", fact(view, "term", "currentterm"));
        leads = fact(view, "role", "state").equalsIgnoreCase("leader");
        vote = node(fact(view, "voted for", "vote"));
        commit = number("commit index", fact(view, "commit index", "commit"));
        first = Math.max(1, view.firstIndex());
        last = view.lastIndex();
        tail = view.entries();
    }

    private static String fact(StateView view, String name, String otherName) {
        for (StateView.Fact fact : view.facts()) {
            if (fact.name().equals(name)) {
                return fact.value();
            }
        }
        for (StateView.Fact fact : view.facts()) {
            // Every protocol without a display has the fact 'state'.
            if (bare(fact.name()).equals(bare(name))
                    || (bare(fact.name()).equals(otherName) && view.facts().size() > 1)) {
                return fact.value();
            }
        }
        throw lacks("the facts 'term', 'role', 'voted for' and 'commit index', but it has no '" + name + "', only "
                + view.facts().stream().map(StateView.Fact::name).toList() + "; add new StateView.Fact(\"" + name
                + "\", ...) to Display.view");
    }

    private static String bare(String name) {
        return name.toLowerCase(Locale.ROOT).replace(" ", "").replace("-", "").replace("_", "");
    }

    private static long number(String what, String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException other) {
            throw lacks("a whole number as the " + what + ", not '" + text + "'");
        }
    }

    /** Reads {@code n2} or {@code Optional[n2]} as 2, and {@code none} or {@code -1} as 0. */
    private static int node(String text) {
        int number = 0;
        for (int place = 0; place < text.length(); place++) {
            char letter = text.charAt(place);
            number = letter >= '0' && letter <= '9' ? 10 * number + letter - '0' : number;
        }
        return text.startsWith("-") ? 0 : number;
    }

    private static InputException lacks(String what) {
        return new InputException("Raft's invariants need a Display that shows " + what);
    }

    /** Returns the entries from an index to another, as far as the node has them. */
    List<Entry> entries(long from, long to) {
        long begin = Math.max(from, first);
        int count = (int) (Math.min(to, last) - begin + 1);
        if (count <= 0) {
            return List.of();
        }
        List<Entry> found = part(tail, begin, count);
        if (found.isEmpty()) {
            found = part(display.view(state, new StateView.Window(begin, count)).entries(), begin, count);
        }
        if (found.isEmpty()) {
            throw lacks("every entry of the window that it is asked for, in order, but the log ends at " + last
                    + " and the window of " + count + " from " + begin + " is not filled");
        }
        return found;
    }

    private static List<Entry> part(List<Entry> entries, long begin, int count) {
        long place = entries.isEmpty() ? -1 : begin - entries.get(0).index();
        return place >= 0 && place + count <= entries.size()
                ? entries.subList((int) place, (int) place + count)
                : List.of();
    }

    /** Returns the entry at an index; null if the node does not have it. */
    Entry entry(long index) {
        List<Entry> one = entries(index, index);
        return one.isEmpty() ? null : one.get(0);
    }

    static long term(Entry entry) {
        return number("epoch of an entry, which is its term", entry.epoch());
    }

    /** Returns what makes two entries at one index the same, such as {@code 'k=a' of term 2}. */
    static String content(Entry entry) {
        return "'" + entry.text() + "' of term " + term(entry);
    }

    /** Returns the first index at which a step has added, changed or deleted an entry; above both logs if there is none. */
    long firstChange(RaftView<S> before) {
        long common = Math.min(last, before.last);
        long floor = Math.max(first, before.first);
        long change = common + 1;
        for (long to = common; to >= floor && change == to + 1; to -= TAIL) {
            long from = Math.max(floor, to - TAIL + 1);
            List<Entry> now = entries(from, to);
            List<Entry> then = before.entries(from, to);
            for (int place = now.size() - 1; place >= 0; place--) {
                if (!now.get(place).epoch().equals(then.get(place).epoch())
                        || !now.get(place).text().equals(then.get(place).text())) {
                    change = from + place;
                }
            }
        }
        return change;
    }

    /** Returns the bits of the parts that a step has changed. */
    int changesSince(RaftView<S> before) {
        return (term == before.term && leads == before.leads ? 0 : LEADERSHIP)
                | (term == before.term && vote == before.vote ? 0 : VOTE)
                | (firstChange(before) > Math.max(last, before.last) ? 0 : LOG)
                | (commit == before.commit ? 0 : COMMIT);
    }
}
