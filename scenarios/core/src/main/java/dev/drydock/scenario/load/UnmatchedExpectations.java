package dev.drydock.scenario.load;

import dev.drydock.record.VariantNames;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.remark.Remark;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Mistakes;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Expectations about variants that a scenario does not have. In a file they are errors, since they would never be checked;
 * if the command line removed the variants, they get a warning.
 */
record UnmatchedExpectations(Scenario scenario, List<Variant> variants, List<Expect> unmatched) {
    private static final int MOST_VALUES = 12;

    static UnmatchedExpectations of(Scenario scenario, List<Variant> variants) {
        return new UnmatchedExpectations(
                scenario,
                variants,
                scenario.expect().stream()
                        .filter(expect -> expect instanceof Expect.With with
                                && variants.stream().noneMatch(variant -> with.appliesTo(variant.settings())))
                        .toList());
    }

    /** Refuses those that are not among these expectations, which have variants in the file as it is written. */
    void refuseAllBut(List<Expect> valid, Document document) throws Mistakes {
        List<String> values = variants.stream()
                .flatMap(variant -> variant.settings().values().stream())
                .map(VariantNames::shown)
                .distinct()
                .toList();
        String known = values.isEmpty()
                ? "the scenario has no sweep, so remove the part from 'with' on"
                : "the values are " + values.stream().limit(MOST_VALUES).collect(Collectors.joining("; "))
                        + (values.size() > MOST_VALUES ? "; ..." : "");
        for (Expect expect : unmatched) {
            if (!valid.contains(expect)) {
                document.at("expect[" + scenario.expect().indexOf(expect) + "]")
                        .mistake("an expectation must apply to some variant, but none has '"
                                + ((Expect.With) expect).settings() + "'; " + known);
            }
        }
        document.complain();
    }

    /** Returns the scenario without them, so that it can be stored and read again. */
    Scenario without() {
        return scenario.expecting(scenario.expect().stream()
                .filter(expect -> !unmatched.contains(expect))
                .toList());
    }

    Remark remark() {
        String first = "'" + unmatched.getFirst().text() + "'";
        return new Remark(
                "expect",
                "is partly not checked: no variant of this run is meant by " + first
                        + (unmatched.size() == 1 ? "" : " and " + (unmatched.size() - 1) + " more"),
                "run the whole sweep to check all");
    }
}
