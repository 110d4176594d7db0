package dev.drydock.live.load;

import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.live.plan.Plans;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.WrittenValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import tools.jackson.core.JacksonException;

/**
 * The results of a load generator. Times are since the start of the run.
 *
 * @param operations of the store's clients during the run, in order of their beginning
 * @param finalReads of every key that any client tried to write, after the run
 * @param requests to a service, in order of their end
 * @param latencies of successful operations from intended start to completion, by {@code read}, {@code write} and
 *     {@code cas}, or all together for a service; includes the warm-up, but not the final reads
 * @param lateness how late the generator started operations, in nanoseconds
 * @param notes for readers of the run's record; whole sentences
 * @param heldBack true if requests waited in the generator for a free connection
 */
public record LoadResults(
        List<Attempted> operations,
        List<Attempted> finalReads,
        List<Answered> requests,
        SortedMap<String, Histogram> latencies,
        Histogram lateness,
        List<String> notes,
        boolean heldBack) {

    public LoadResults {
        operations = List.copyOf(operations);
        finalReads = List.copyOf(finalReads);
        requests = List.copyOf(requests);
        latencies = Collections.unmodifiableSortedMap(new TreeMap<>(latencies));
        notes = List.copyOf(notes);
    }

    /**
     * A request to a service.
     *
     * @param server the name of the server that answered, as reported by the balancer; empty if missing
     * @param balancer the number of the balancer that received it, from 0
     */
    public record Answered(Request request, Optional<String> server, int balancer) {}

    /**
     * Reads the lines of a result.
     *
     * @throws IllegalArgumentException when they are invalid; the message names the line
     */
    public static LoadResults parse(List<String> lines) {
        return new Parser().parse(lines);
    }

    private static final class Parser {
        private final List<Attempted> operations = new ArrayList<>();
        private final List<Attempted> finalReads = new ArrayList<>();
        private final List<Answered> requests = new ArrayList<>();
        private final SortedMap<String, Histogram> latencies = new TreeMap<>();
        private ResultLine.Head head;

        LoadResults parse(List<String> lines) {
            for (int i = 0; i < lines.size(); i++) {
                try {
                    add(Plans.json().readValue(lines.get(i), ResultLine.class));
                } catch (JacksonException e) {
                    throw new IllegalArgumentException(
                            "line " + (i + 1) + " of a load generator's result is invalid: " + e.getOriginalMessage(),
                            e);
                }
            }
            if (head == null) {
                throw new IllegalArgumentException("the result of a load generator is empty");
            }
            return new LoadResults(
                    operations,
                    finalReads,
                    requests,
                    latencies,
                    LatencyTable.histogram(head.lateness()),
                    head.notes() == null ? List.of() : head.notes(),
                    head.heldBack());
        }

        private void add(ResultLine line) {
            if (head == null && !(line instanceof ResultLine.Head)) {
                throw new IllegalArgumentException("the first line of a load generator's result must be its head");
            }
            switch (line) {
                case ResultLine.Head first -> head = first;
                case ResultLine.Ran ran ->
                    (ran.proof() ? finalReads : operations).add(attempted(ran, head.valueBytes()));
                case ResultLine.Arrived arrived -> requests.add(answered(arrived));
                case ResultLine.Latencies some -> latencies.put(some.of(), LatencyTable.histogram(some.histogram()));
            }
        }
    }

    static Attempted attempted(ResultLine.Ran ran, int valueBytes) {
        long completed = ran.outcome() == Outcome.INFO ? Long.MAX_VALUE : ran.ended();
        Operation operation = new Operation(
                ran.process(), action(ran, valueBytes), ran.intended(), ran.invoked(), completed, ran.outcome());
        return new Attempted(
                operation, ran.ended(), ran.attempts(), ran.failures() == null ? List.of() : ran.failures());
    }

    private static Action action(ResultLine.Ran ran, int valueBytes) {
        String key = StartedOperation.name(ran.key());
        String seen = ran.seen() == null ? ran.text() : WrittenValue.kept(ran.seen(), valueBytes);
        String written = WrittenValue.kept(ran.process(), ran.number(), valueBytes);
        return switch (ran.kind()) {
            case READ ->
                new Action.Read(key, ran.outcome() == Outcome.OK ? Optional.ofNullable(seen) : Optional.empty());
            case WRITE -> new Action.Write(key, written);
            case CAS -> new Action.Cas(key, seen, written);
        };
    }

    static Answered answered(ResultLine.Arrived line) {
        boolean ended = line.ended() >= 0;
        return new Answered(
                new Request(
                        line.arrived(),
                        ended ? line.ended() : Long.MAX_VALUE,
                        line.how(),
                        ended ? line.waited() : 0,
                        line.attempts(),
                        Optional.ofNullable(line.symptom()),
                        line.id(),
                        ended ? Served.PATIENCE_NANOS : line.waited()),
                Optional.ofNullable(line.server()),
                line.balancer());
    }
}
