package dev.drydock.record.edn;

import dev.drydock.record.ClientOperation;
import dev.drydock.record.Outcome;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Matches each completion of a history with its invocation, and turns the pairs into operations. */
final class PairedEvents {
    private static final int NONE = -1;

    private final EventLog log;
    private final Chronology chronology;

    /** By the number of the invocation. */
    private final int[] completions;

    /**
     * An invocation and what became of it.
     *
     * @param completion null if there is none
     * @param completed {@link Long#MAX_VALUE} if the outcome is unknown
     */
    record Pair(ClientEvent invocation, ClientEvent completion, Outcome outcome, long invoked, long completed) {}

    /** Makes an operation of a pair. */
    interface Converter {
        /** Returns null for one that is left out. */
        ClientOperation operation(Pair pair) throws HistoryFormatException;
    }

    /** Takes a pair with the numbers of its events; that of a missing completion is negative. */
    interface Visitor {
        void visit(int begun, int ended, Pair pair) throws HistoryFormatException;
    }

    PairedEvents(EventLog log) throws HistoryFormatException {
        this.log = log;
        this.chronology = new Chronology(log);
        this.completions = new int[log.size()];
        if (log.ofWholeOperations) {
            Arrays.setAll(completions, event -> event + 1);
            separateOverlappingClients();
        } else {
            Arrays.fill(completions, NONE);
            match();
        }
    }

    /** Porcupine needs clients only for its pictures, so some histories give all operations the same. */
    private void separateOverlappingClients() {
        Map<Integer, Integer> last = new HashMap<>();
        for (int event : chronology.order) {
            Integer before = log.type(event) == EventType.INVOKE ? last.put(log.process(event), event) : null;
            if (before != null && chronology.times[before + 1] > chronology.times[event]) {
                log.notes.add(
                        "clients",
                        () -> "The operations of " + log.where(before, event)
                                + " overlap although they have the same client, so each operation counts as a process"
                                + " of its own.");
                log.anonymous = true;
                for (int each = 0; each < log.size(); each++) {
                    log.process(each, each / 2);
                }
                return;
            }
        }
    }

    private void match() throws HistoryFormatException {
        OpenEvents open = new OpenEvents();
        for (int event : chronology.order) {
            if (log.type(event) == EventType.INVOKE) {
                int before = open.replace(log.process(event), event);
                if (before != OpenEvents.NONE) {
                    throw unmatched(event, "starts an operation before that of " + log.where(before) + " is completed");
                }
            } else {
                int begun = open.replace(log.process(event), OpenEvents.NONE);
                if (begun == OpenEvents.NONE) {
                    throw unmatched(event, "completes an operation that it has not started");
                }
                completions[begun] = event;
            }
        }
    }

    private HistoryFormatException unmatched(int event, String what) {
        return new HistoryFormatException(
                log.get(event).place(),
                (chronology.sorted ? "in the order of time, " : "")
                        + (log.process(event) < 0 ? "this process " : "process " + log.process(event) + " ")
                        + what);
    }

    /** Passes on all invocations. */
    void invocations(Consumer<ClientEvent> each) {
        for (int event = 0; event < log.size(); event++) {
            if (log.type(event) == EventType.INVOKE) {
                each.accept(log.get(event));
            }
        }
    }

    /** Converts all pairs in the order of their invocations, which uses up the events. */
    HistorySource convert(Converter converter) throws HistoryFormatException {
        HistoryLines origins = new HistoryLines();
        return visit(origins, (begun, ended, pair) -> {
            ClientOperation operation = converter.operation(pair);
            if (operation != null) {
                origins.add(operation, pair.invocation(), pair.completion());
            }
        });
    }

    /** Passes on all pairs in the order of their invocations, which uses up the events. */
    HistorySource visit(Visitor visitor) throws HistoryFormatException {
        return visit(new HistoryLines(), visitor);
    }

    private HistorySource visit(HistoryLines origins, Visitor visitor) throws HistoryFormatException {
        for (int event : chronology.order) {
            if (log.type(event) == EventType.INVOKE) {
                visitor.visit(event, completions[event], pair(event, completions[event]));
            }
        }
        return new HistorySource(
                origins,
                log.nemesis.events(log.times, chronology),
                chronology.timed,
                log.ofTransactions,
                chronology.ties,
                log.notes.all(log.syntax, log.unit()),
                log.processNames,
                log.syntax);
    }

    private Pair pair(int begun, int ended) throws HistoryFormatException {
        ClientEvent invocation = log.take(begun);
        ClientEvent completion = ended == NONE ? null : log.take(ended);
        if (completion != null
                && completion.function() != null
                && !completion.function().equals(invocation.function())) {
            throw another(invocation, completion);
        }
        Outcome outcome = switch (completion == null ? EventType.INFO : completion.type()) {
            case OK -> Outcome.OK;
            case FAIL -> Outcome.FAIL;
            case INFO, INVOKE -> Outcome.INFO;
        };
        long completed = outcome == Outcome.INFO ? Long.MAX_VALUE : chronology.times[ended];
        return new Pair(invocation, completion, outcome, chronology.times[begun], completed);
    }

    /** Creates the error for a completion that does not match the operation that its process invoked. */
    static HistoryFormatException another(ClientEvent invocation, ClientEvent completion) {
        return new HistoryFormatException(
                completion.place(),
                "this does not match the operation that its process started in " + invocation.where());
    }
}
