package dev.drydock.scenario.run;

import dev.drydock.record.BlockStore;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the table of trials says about each trial of a variant, apart from its measures. */
final class TrialRows {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{16}");
    private static final int HALF = 8;

    private final LongColumn numbers;
    private final LongColumn hashes;

    /** Hashes of another form by position, from a {@link TrialRunner} that is not Drydock's. */
    private final Map<Integer, String> otherHashes = new TreeMap<>();

    /** Positions in {@code outcomes}, of which there are few. */
    private final LongColumn checks;

    private final Map<Checks, Integer> outcomes = new LinkedHashMap<>();

    /**
     * The outcome of a trial's checks.
     *
     * @param status the worst of them
     * @param names of those that did not hold
     */
    record Checks(Verdict.Status status, String names) {
        static Checks of(List<Verdict> verdicts) {
            List<Verdict> others = verdicts.stream()
                    .filter(verdict -> verdict.status() != Verdict.Status.HELD)
                    .toList();
            boolean broken = others.stream().anyMatch(verdict -> verdict.status() == Verdict.Status.BROKEN);
            boolean held = others.isEmpty() && !verdicts.isEmpty();
            return new Checks(
                    broken ? Verdict.Status.BROKEN : held ? Verdict.Status.HELD : Verdict.Status.UNDECIDED,
                    others.stream().map(Verdict::name).collect(Collectors.joining("; ")));
        }
    }

    /** One trial. */
    record Row(int number, String traceHash, Checks checks) {}

    TrialRows(BlockStore blocks) {
        numbers = new LongColumn(blocks);
        hashes = new LongColumn(blocks);
        checks = new LongColumn(blocks);
    }

    void add(TrialRecord trial) {
        numbers.add(trial.number());
        String hash = trial.traceHash();
        if (HASH.matcher(hash).matches()) {
            hashes.add((Long.parseLong(hash.substring(0, HALF), 16) << Integer.SIZE)
                    | Long.parseLong(hash.substring(HALF), 16));
        } else {
            otherHashes.put(hashes.size(), hash);
            hashes.add(0);
        }
        Checks outcome = Checks.of(trial.verdicts());
        outcomes.putIfAbsent(outcome, outcomes.size());
        checks.add(outcomes.get(outcome));
    }

    /** Returns the trials so far, in order. */
    Iterator<Row> iterator() {
        List<Checks> known = List.copyOf(outcomes.keySet());
        List<Integer> number = numbers.as(value -> (int) value);
        List<String> hash = hashes.as(value -> HexFormat.of().toHexDigits(value));
        List<Checks> outcome = checks.as(value -> known.get((int) value));
        return IntStream.range(0, number.size())
                .mapToObj(i -> new Row(number.get(i), otherHashes.getOrDefault(i, hash.get(i)), outcome.get(i)))
                .iterator();
    }
}
