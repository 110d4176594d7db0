package dev.drydock.verdict.pair;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.Digest;
import dev.drydock.verdict.Variants;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What is known about each trial of a variant. A summary leaves out the trials without a value, so only {@code trials.csv}
 * says to which trial a sample belongs; without it, the record says so for the trials that it keeps. Values always come from
 * the record. Trials are addressed by their position, from 0.
 */
public final class VariantTrials {
    private final VariantRecord record;
    private final int[] numbers;
    private final long[] hashes;
    private final Checks[] checks;
    private final Map<String, BitSet> present = new TreeMap<>();
    private final Map<Checks, Checks> distinct = new LinkedHashMap<>();
    private int added;

    /** The names of the checks that did not hold in a trial, and whether one of them was broken. */
    public record Checks(boolean broken, List<String> notHeld) {}

    /** Starts without knowledge of any trial. */
    public VariantTrials(VariantRecord record) {
        this.record = record;
        this.numbers = IntStream.rangeClosed(1, record.trialsDone()).toArray();
        this.hashes = new long[numbers.length];
        this.checks = new Checks[numbers.length];
        record.summary().forEach(summary -> present.put(summary.measure().name(), new BitSet()));
    }

    /** Returns what the record alone says. */
    static VariantTrials of(VariantRecord record) {
        VariantTrials trials = new VariantTrials(record);
        boolean all = record.trials().size() == record.trialsDone();
        for (TrialRecord trial : record.trials()) {
            int at = all ? trials.added : trial.number() - 1;
            if (at < trials.size()) {
                List<Verdict> open = trial.verdicts().stream()
                        .filter(verdict -> verdict.status() != Verdict.Status.HELD)
                        .toList();
                trials.set(
                        at,
                        trial.number(),
                        trial.traceHash(),
                        new Checks(
                                open.stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN),
                                open.stream().map(Verdict::name).toList()),
                        name -> trial.measures().containsKey(name)
                                || trial.censored().containsKey(name));
            }
        }
        return trials;
    }

    /** Adds the next row of the table. */
    public void add(int number, String hash, Checks outcome, Predicate<String> hasValue) {
        set(added, number, hash, outcome, hasValue);
    }

    private void set(int at, int number, String hash, Checks outcome, Predicate<String> hasValue) {
        numbers[at] = number;
        hashes[at] = HexFormat.fromHexDigitsToLong(hash);
        checks[at] = distinct.computeIfAbsent(outcome, same -> same);
        present.forEach((name, trials) -> trials.set(at, hasValue.test(name)));
        added++;
    }

    /** Returns true if the rows that were added are those from which the record was made. */
    public boolean fitsRecord() {
        return added == size()
                && hashOfFirst(size()).orElseThrow().equals(record.traceHash())
                && record.summary().stream()
                        .allMatch(
                                summary -> present.get(summary.measure().name()).cardinality()
                                        == summary.samples().size());
    }

    public VariantRecord record() {
        return record;
    }

    int size() {
        return numbers.length;
    }

    int number(int at) {
        return numbers[at];
    }

    /** Returns the position of the trial with a number; negative if there is none. */
    int positionOf(int number) {
        return Arrays.binarySearch(numbers, number);
    }

    /** Returns true if the trace hash and the checks of this trial are known. */
    boolean knows(int at) {
        return checks[at] != null;
    }

    long hash(int at) {
        return hashes[at];
    }

    Checks checks(int at) {
        return checks[at];
    }

    /** Returns the hash that the variant would have with only its first trials; empty if that is not known. */
    Optional<String> hashOfFirst(int count) {
        if (added < size()) {
            return Optional.of(record.traceHash()).filter(whole -> count == size());
        }
        Digest digest = new Digest();
        Arrays.stream(hashes, 0, count)
                .forEach(hash -> digest.add(HexFormat.of().toHexDigits(hash)));
        return Optional.of(digest.brief());
    }

    /** Returns the values of the trials that have one. */
    double[] samples(String measure) {
        return Variants.summary(record, measure).map(MeasureSummary::samples).orElse(List.of()).stream()
                .mapToDouble(Double::doubleValue)
                .toArray();
    }

    /**
     * Returns the value of each trial, NaN if it has none. The array ends early if it is not known which of the later trials
     * have a value.
     */
    double[] values(String measure) {
        double[] samples = samples(measure);
        if (samples.length == size()) {
            return samples;
        }
        BitSet has = present.getOrDefault(measure, new BitSet());
        double[] values = new double[size()];
        int next = 0;
        int at = 0;
        for (; at < size() && (knows(at) || samples.length == 0); at++) {
            values[at] = has.get(at) && next < samples.length ? samples[next++] : Double.NaN;
        }
        return Arrays.copyOf(values, at);
    }
}
