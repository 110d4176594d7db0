package dev.drydock.scenario.run;

import dev.drydock.record.Comparing;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.sim.operator.LeaderPolicySpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The reference policies that a comparison has added by itself. The user's expectations were not written for them, so only
 * the checks can fail them.
 *
 * @param key the setting that has the policy
 */
record AddedReferences(String key, List<String> names) {
    static final AddedReferences NONE = new AddedReferences("", List.of());

    /** Returns those of the added policies that no expectation names, as {@code errors > 1% with random} does. */
    static AddedReferences of(String key, List<String> added, Loaded loaded) {
        return new AddedReferences(
                key,
                added.stream()
                        .filter(name -> loaded.variants().stream()
                                .filter(variant ->
                                        name.equals(variant.settings().get(key)))
                                .noneMatch(variant -> isNamed(key, variant)))
                        .toList());
    }

    /** Returns those of a stored comparison, whose scenario lists them like the other policies. */
    static AddedReferences of(RunRecord earlier) {
        Comparing terms = earlier.comparing();
        if (terms == null) {
            return NONE;
        }
        List<String> possible = terms.key().equals(VariantNames.LEADER_POLICY)
                ? List.of(LeaderPolicySpec.NONE.name())
                : terms.references();
        return new AddedReferences(
                terms.key(),
                possible.stream()
                        .filter(name -> earlier.variants().stream()
                                .filter(variant ->
                                        name.equals(variant.settings().get(terms.key())))
                                .allMatch(variant -> variant.expectations().isEmpty()))
                        .toList());
    }

    private static boolean isNamed(String key, Variant variant) {
        Map<String, String> others = new TreeMap<>(variant.settings());
        others.remove(key);
        return variant.scenario().expect().stream()
                .anyMatch(expect -> expect instanceof Expect.With with
                        && with.appliesTo(variant.settings())
                        && !with.appliesTo(others));
    }

    /** Returns the variants, with no expectations for the references. */
    List<VariantRecord> exempted(List<VariantRecord> variants) {
        return variants.stream()
                .map(variant -> has(variant.settings()) ? variant.withoutExpectations() : variant)
                .toList();
    }

    /** Returns a note if an expectation would otherwise apply to a reference. */
    Optional<String> note(List<Variant> variants) {
        return variants.stream()
                .filter(variant ->
                        has(variant.settings()) && !variant.expectations().isEmpty())
                .findFirst()
                .map(any ->
                        "The expectations do not apply to " + String.join(" and ", names) + ", added for reference.");
    }

    private boolean has(Map<String, String> settings) {
        return names.contains(settings.getOrDefault(key, ""));
    }
}
