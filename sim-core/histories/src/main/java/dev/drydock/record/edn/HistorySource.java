package dev.drydock.record.edn;

import dev.drydock.record.ClientOperation;
import java.util.List;
import java.util.Optional;

/** What the file of a history has besides its operations, and how it was read. */
public final class HistorySource {
    private final HistoryLines origins;
    private final List<NemesisEvent> nemesis;
    private final boolean timed;
    private final boolean transactional;
    private final Ties ties;
    private final List<String> notes;
    private final List<String> processNames;
    private final Syntax syntax;

    HistorySource(
            HistoryLines origins,
            List<NemesisEvent> nemesis,
            boolean timed,
            boolean transactional,
            Ties ties,
            List<String> notes,
            List<String> processNames,
            Syntax syntax) {
        this.origins = origins;
        this.nemesis = List.copyOf(nemesis);
        this.timed = timed;
        this.transactional = transactional;
        this.ties = ties;
        this.notes = List.copyOf(notes);
        this.processNames = List.copyOf(processNames);
        this.syntax = syntax;
    }

    /**
     * Returns the position of an operation in the file, with its recorded end.
     *
     * @throws IllegalArgumentException if it belongs to another history
     */
    public OperationLines origin(ClientOperation operation) {
        return origins.of(operation);
    }

    /** Returns what names the places of its operations. */
    public PlaceUnit unit() {
        return origins.unit();
    }

    /** Returns the name that the file has for the process of an operation; empty if it has a number. */
    public Optional<String> processName(ClientOperation operation) {
        return processName(operation.process());
    }

    Optional<String> processName(int process) {
        int place = -1 - process;
        return place >= 0 && place < processNames.size() ? Optional.of(processNames.get(place)) : Optional.empty();
    }

    /** Returns the events of the nemesis, in order of time. */
    public List<NemesisEvent> nemesis() {
        return nemesis;
    }

    /** Returns false if the file has no times, so that operations have the positions of their events instead. */
    public boolean isTimed() {
        return timed;
    }

    /** Returns true if the file begins with a transaction, however it was read. */
    public boolean hasTransactions() {
        return transactional;
    }

    /** Returns true if some events have the same time, and were moved apart in the order of their lines. */
    public boolean hasBrokenTies() {
        return !ties.isEmpty();
    }

    /** Returns the time that an event had before ties were broken. */
    public long givenTime(long nanos) {
        return ties.given(nanos);
    }

    /** Rewrites the keywords and nil of a fixed text in the notation of the file. The text must not quote the file. */
    public String inNotation(String edn) {
        return syntax.words(edn);
    }

    /** Returns a sentence for each thing that was ignored or assumed, and that could change a verdict. */
    public List<String> notes() {
        return notes;
    }
}
