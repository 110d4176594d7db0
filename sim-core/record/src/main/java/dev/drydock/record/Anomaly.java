package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One example of something that a level forbids.
 *
 * @param name the usual name, such as {@code write skew}
 * @param code the name in Adya's thesis or in Jepsen's reports, such as {@code G2-item} or {@code G-single-realtime}
 * @param level the weakest level that it contradicts
 * @param transactions those of the cycle in its order, then any others that the sentences mention
 * @param edges the cycle in its order, that of the first case if there are several; without a cycle, the one read that matters, or
 *     nothing
 * @param sentences the whole explanation, which includes the sentences of the edges, and calls transactions by their labels
 * @param cases of a proof by cases, the index of the first sentence of each, and then the end of the last; otherwise empty
 */
public record Anomaly(
        String name,
        String code,
        IsolationLevel level,
        List<Participant> transactions,
        List<Dependency> edges,
        List<String> sentences,
        List<Integer> cases) {

    /**
     * A part of the explanation.
     *
     * @param heading what a case supposes; empty for sentences outside the cases
     */
    public record Passage(String heading, List<String> sentences) {}

    /**
     * A transaction in an anomaly.
     *
     * @param number its number in the history
     * @param label {@code T1}, {@code T2} and so on
     * @param name what the caller of the check calls it
     * @param steps such as {@code read x = [1, 2]} and {@code append 3 to x}; long lists are shortened
     * @param decisive the indexes of the steps that the sentences rest on
     */
    public record Participant(
            int number, String label, String name, Outcome outcome, List<String> steps, List<Integer> decisive) {
        public Participant {
            steps = List.copyOf(steps);
            decisive = List.copyOf(decisive);
        }
    }

    public Anomaly {
        transactions = List.copyOf(transactions);
        edges = List.copyOf(edges);
        sentences = List.copyOf(sentences);
        cases = List.copyOf(cases);
    }

    /** Returns both names: {@code write skew (G2-item)}. */
    public String title() {
        return name.replace(' ', '-').equals(code) ? name : name + " (" + code + ")";
    }

    /** Returns true if its proof goes through the orders of writes that the history does not show. */
    public boolean byCases() {
        return !cases.isEmpty();
    }

    /** Returns the sentences with a passage for each case. A proof without cases is one passage. */
    public List<Passage> passages() {
        List<Passage> passages = new ArrayList<>();
        int start = 0;
        for (int end : cases) {
            passages.add(
                    start == 0
                            ? new Passage("", sentences.subList(0, end))
                            : new Passage(sentences.get(start), sentences.subList(start + 1, end)));
            start = end;
        }
        if (start < sentences.size()) {
            passages.add(new Passage("", sentences.subList(start, sentences.size())));
        }
        return passages;
    }

    /** Returns true if a level forbids it. */
    public boolean contradicts(IsolationLevel other) {
        return other.implies(level);
    }

    /** Returns the title, the sentences and the names of the transactions as one paragraph. */
    public String text() {
        return title() + ": " + String.join(" ", sentences) + " "
                + transactions.stream()
                        .map(one -> one.label() + " is " + one.name())
                        .collect(Collectors.joining("; "));
    }
}
