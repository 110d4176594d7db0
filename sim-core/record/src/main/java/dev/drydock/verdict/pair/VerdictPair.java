package dev.drydock.verdict.pair;

import dev.drydock.record.Expectation;
import dev.drydock.record.Json;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An expectation or a check of a variant in two runs. */
@Json(name = "verdicts", value = "An expectation or a check in both runs.")
public record VerdictPair(
        String name,

        @Json("Whether it is an expectation, which does not pass unless it is checked.")
        boolean expectation,

        @Json("Its status in the first run; absent if that does not have it.")
        Optional<Verdict.Status> a,

        @Json("The same for the second run.") Optional<Verdict.Status> b) {

    /** Pairs the expectations and the further checks of two variants by name. */
    static List<VerdictPair> of(VariantRecord a, VariantRecord b) {
        Map<String, Verdict.Status> ofA = statuses(a);
        Map<String, Verdict.Status> ofB = statuses(b);
        List<String> expected = Stream.concat(a.expectations().stream(), b.expectations().stream())
                .map(Expectation::text)
                .toList();
        return Stream.concat(ofA.keySet().stream(), ofB.keySet().stream())
                .distinct()
                .map(name -> new VerdictPair(
                        name,
                        expected.contains(name),
                        Optional.ofNullable(ofA.get(name)),
                        Optional.ofNullable(ofB.get(name))))
                .toList();
    }

    private static Map<String, Verdict.Status> statuses(VariantRecord variant) {
        Map<String, Verdict.Status> all = new LinkedHashMap<>();
        variant.expectations().forEach(each -> all.put(each.text(), each.status()));
        variant.verdicts().forEach(each -> all.putIfAbsent(each.name(), each.status()));
        return all;
    }

    /** Returns true if it fails the second run but not the first. */
    public boolean isWorse() {
        return fails(b) && !fails(a);
    }

    /** Returns true if it failed the first run and held in the second. */
    public boolean isBetter() {
        return fails(a) && b.equals(Optional.of(Verdict.Status.HELD));
    }

    /** Returns true if it failed the first run, and the second says nothing about it. */
    public boolean isDropped() {
        return fails(a) && !fails(b) && !isBetter();
    }

    public boolean failsBoth() {
        return fails(a) && fails(b);
    }

    private boolean fails(Optional<Verdict.Status> status) {
        return status.filter(
                        known -> known == Verdict.Status.BROKEN || (expectation && known == Verdict.Status.UNDECIDED))
                .isPresent();
    }
}
