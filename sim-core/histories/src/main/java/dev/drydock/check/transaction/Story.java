package dev.drydock.check.transaction;

import dev.drydock.record.Anomaly;
import dev.drydock.record.Dependency;
import dev.drydock.record.IsolationLevel;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Collects the parts of one anomaly, and labels transactions in the order in which they are first mentioned. */
final class Story {
    private final Writes writes;
    private final TransactionHistory history;
    private final IntFunction<String> names;
    private final Map<Integer, Integer> indexes = new LinkedHashMap<>();
    private final BitSet quoted = new BitSet();
    private final List<Dependency> edges = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();
    private final List<Integer> cases = new ArrayList<>();

    Story(Writes writes, IntFunction<String> names) {
        this.writes = writes;
        this.names = names;
        history = writes.history;
    }

    /** Marks that a case begins with the next sentence, or that the last one has ended. */
    void markCase() {
        cases.add(sentences.size());
    }

    String label(int transaction) {
        return "T" + (index(transaction) + 1);
    }

    private int index(int transaction) {
        indexes.putIfAbsent(transaction, indexes.size());
        return indexes.get(transaction);
    }

    /** Returns {@code T2 read x = [1, 2]}, with these versions visible. */
    String read(int step, int... kept) {
        return label(writes.transactionOf(step)) + " read " + found(step, kept);
    }

    /** Returns {@code x = [1, 2]}, and notes that the anomaly rests on this read. */
    String found(int step, int... kept) {
        quoted.set(step);
        return Words.found(writes, step, kept);
    }

    /** Returns {@code appended 2 to x}, and notes that the anomaly rests on this write. */
    String did(int version) {
        quoted.set(writes.step(version));
        return Words.wrote(writes, version);
    }

    /** Returns {@code T1 appended 2 to x}. */
    String wrote(int version) {
        return writer(version) + " " + did(version);
    }

    String writer(int version) {
        return label(writes.writer(version));
    }

    String value(int version) {
        return Words.value(history, version);
    }

    void say(String sentence) {
        sentences.add(sentence);
    }

    /** Adds an edge between two steps of one key, and its sentence. */
    void edge(int fromStep, int toStep, Dependency.Kind kind, boolean assumed, String sentence) {
        int from = writes.transactionOf(fromStep);
        int to = writes.transactionOf(toStep);
        edges.add(new Dependency(
                index(from),
                fromStep - history.firstStep(from),
                index(to),
                toStep - history.firstStep(to),
                kind,
                Words.key(history, history.key(fromStep)),
                assumed,
                sentence));
        say(sentence);
    }

    /** Adds an edge of time between two transactions, and its sentence. */
    void edgeInTime(int from, int to, Dependency.Kind kind, String sentence) {
        edges.add(new Dependency(index(from), -1, index(to), -1, kind, "", false, sentence));
        say(sentence);
    }

    Anomaly finish(String name, String code, IsolationLevel level) {
        List<Anomaly.Participant> participants = indexes.keySet().stream()
                .map(one -> new Anomaly.Participant(
                        one,
                        label(one),
                        names.apply(one),
                        history.outcome(one),
                        IntStream.range(history.firstStep(one), history.endStep(one))
                                .mapToObj(step -> Words.step(writes, step))
                                .toList(),
                        quoted.get(history.firstStep(one), history.endStep(one)).stream()
                                .boxed()
                                .toList()))
                .toList();
        return new Anomaly(name, code, level, participants, edges, sentences, cases);
    }
}
