package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.NumberSet;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Evidence;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks that every node ends with every value that is known to be in the set, and that no read has a value that no client
 * added. A value is known once it is acknowledged, or a read has returned it.
 *
 * <p>A read costs time for each of its runs of numbers, not for each number, and is not kept.
 */
final class SetCheck extends WorkloadCheck {
    private static final long MILLI = 1_000_000;

    private final long warmup;
    private final TreeMap<Long, Value> values = new TreeMap<>();

    /** The values that were sent, and are not known. */
    private final TreeMap<Long, Value> open = new TreeMap<>();

    /** Above {@link Maxima#NONE} for the values that were sent. */
    private final Maxima sent = new Maxima();

    /** For each value, when the last read began that did not return it. */
    private final Maxima missed = new Maxima();

    private static final class Value {
        /** Null until it has ended. */
        WorkloadOperation addition;

        /** Its acknowledgement, or a read that returned it earlier; null while it is not known. */
        WorkloadOperation known;
    }

    SetCheck(WorkloadKind kind, long warmupNanos) {
        super(kind);
        this.warmup = warmupNanos;
    }

    @Override
    public void begun(int client, long nanos, WorkloadCommand command) {
        if (!command.readOnly() && values.putIfAbsent(number(command), new Value()) == null) {
            open.put(number(command), values.get(number(command)));
            sent.raise(number(command), number(command) + 1, 0);
        }
    }

    private static long number(WorkloadCommand addition) {
        return addition instanceof WorkloadCommand.Broadcast broadcast
                ? broadcast.message()
                : ((WorkloadCommand.AddElement) addition).element();
    }

    @Override
    void take(WorkloadOperation operation) {
        if (!operation.command().readOnly()) {
            long number = number(operation.command());
            Value value = values.get(number);
            value.addition = operation;
            if (operation.outcome() == Outcome.OK && open.remove(number) != null) {
                value.known = operation;
            }
            requireNotRefused(number, value);
        } else if (operation.result() instanceof WorkloadResult.Values all) {
            if (!all.others().isEmpty()) {
                invented(
                        operation,
                        ShortText.of(all.others().getFirst(), LONGEST_TEXT) + ", which is not a whole number");
            }
            // Values keep the read that made them known, but must not keep its set.
            read(operation.withoutResult(), all.numbers());
        }
    }

    private void read(WorkloadOperation read, NumberSet numbers) {
        long gap = Long.MIN_VALUE;
        for (int run = 0; run < numbers.runs(); run++) {
            long first = numbers.first(run);
            long last = numbers.last(run);
            long unsent = sent.at(first) == Maxima.NONE ? first : sent.nextChange(first);
            if (unsent <= last) {
                invented(read, Long.toString(unsent));
                return;
            }
            for (Long seen = open.ceilingKey(first); seen != null && seen <= last; seen = open.ceilingKey(seen)) {
                Value value = open.remove(seen);
                value.known = read;
                requireNotRefused(seen, value);
            }
            missed.raise(gap, first, read.invokedNanos());
            gap = last + 1;
        }
        missed.raise(gap, Long.MAX_VALUE, read.invokedNanos());
    }

    private void invented(WorkloadOperation read, String value) {
        wrong(read, read.node() + " returned a value to " + read.client() + " that no client had sent: " + value);
    }

    private void requireNotRefused(long number, Value value) {
        if (value.known != null && value.addition != null && value.addition.outcome() == Outcome.FAIL) {
            wrong(
                    value.known,
                    value.known.node() + " returned value " + number + " to " + value.known.client() + ", but "
                            + value.addition.node() + " told client " + value.addition.process() + " at "
                            + TimeText.seconds(value.addition.endedNanos(), 3) + " that it was certainly not added");
        }
    }

    /** Returns the final reads that began after a value was known, and lack it. */
    private List<WorkloadOperation> lacking(long number, Value value) {
        List<WorkloadOperation> lacking = new ArrayList<>();
        for (WorkloadOperation read : finalReads) {
            if (value.known != null
                    && (!value.known.last() || value.known.endedNanos() < read.invokedNanos())
                    && !((WorkloadResult.Values) read.result()).numbers().contains(number)) {
                lacking.add(read);
            }
        }
        return lacking;
    }

    private List<Long> lost() {
        return values.keySet().stream()
                .filter(number -> !lacking(number, values.get(number)).isEmpty())
                .toList();
    }

    @Override
    boolean hasCompleteRead() {
        List<WorkloadOperation> complete = new ArrayList<>(finalReads);
        values.forEach((number, value) -> complete.removeAll(lacking(number, value)));
        return !complete.isEmpty();
    }

    @Override
    Optional<String> mismatch() {
        List<Long> lost = lost();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        // An acknowledged value is the plainer example.
        long number = lost.stream()
                .filter(each -> values.get(each).addition.outcome() == Outcome.OK)
                .findFirst()
                .orElse(lost.getFirst());
        Value value = values.get(number);
        List<WorkloadOperation> lacking = lacking(number, value);
        violatedBy("", value.addition.outcome() == Outcome.OK ? value.addition : value.known);
        String since = value.addition.outcome() == Outcome.OK
                ? value.addition.node() + " acknowledged it to " + value.addition.client()
                : value.known.node() + " returned it to " + value.known.client();
        String nodes = listed(lacking.stream().map(WorkloadOperation::node).toList());
        return Optional.of("value " + number + " is missing in the final " + CountText.noun(lacking.size(), "read")
                + " of " + nodes + " at " + TimeText.seconds(lacking.getFirst().invokedNanos(), 3) + ", although "
                + since
                + (lost.size() == 1
                        ? ""
                        : "; " + CountText.grouped(lost.size()) + " of "
                                + CountText.grouped(values.size() - open.size()) + " values are missing at some node"));
    }

    @Override
    public void measure(Map<String, Double> measures) {
        if (finalReads.isEmpty()) {
            return;
        }
        long[] latencies = new long[values.size()];
        int stable = 0;
        int stale = 0;
        int lost = 0;
        for (Map.Entry<Long, Value> entry : values.entrySet()) {
            Value value = entry.getValue();
            if (!lacking(entry.getKey(), value).isEmpty()) {
                lost++;
            } else if (value.known != null && value.addition.invokedNanos() >= warmup) {
                long latency = Math.max(0, missed.at(entry.getKey()) + 1 - value.known.endedNanos()) / MILLI * MILLI;
                latencies[stable++] = latency;
                stale += latency > 0 ? 1 : 0;
            }
        }
        WorkloadMeasures.measureSpread(Arrays.copyOf(latencies, stable), stale, lost, measures);
    }

    @Override
    String unit() {
        return "value";
    }

    @Override
    Verdict conclusion(Evidence evidence) {
        return held(evidence, "%s reached every node, and no read had an invented one");
    }
}
