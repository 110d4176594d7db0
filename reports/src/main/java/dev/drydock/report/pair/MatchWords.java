package dev.drydock.report.pair;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.report.wording.Quantities;
import dev.drydock.verdict.pair.TrialMatch;
import dev.drydock.verdict.pair.VariantTrials;
import dev.drydock.verdict.pair.VerdictPair;
import java.util.List;

/** Says what did not come out the same when trials were repeated. */
public final class MatchWords {
    private MatchWords() {}

    /** Returns a phrase for each difference, such as {@code errors (0 before, 2 % now)}. */
    public static List<String> of(TrialMatch match) {
        return match.what().stream()
                .map(difference -> switch (difference) {
                    case TrialMatch.InEvents it -> match.first().isPresent() ? "its events" : "the events";
                    case TrialMatch.InChecks it -> changed("its checks", words(it.before()), words(it.now()));
                    case TrialMatch.InValue it ->
                        changed(it.measure().name(), words(it.before(), it.measure()), words(it.now(), it.measure()));
                    case TrialMatch.InSamples it -> it.measure().name();
                    case TrialMatch.InVerdict(VerdictPair it) ->
                        changed(it.name(), PairSections.word(it.a()), PairSections.word(it.b()));
                })
                .toList();
    }

    private static String changed(String what, String before, String now) {
        return what + " (" + before + " before, " + now + " now)";
    }

    private static String words(VariantTrials.Checks checks) {
        return checks.notHeld().isEmpty()
                ? "all held"
                : ListText.of(checks.notHeld(), "and") + (checks.broken() ? " broken" : " not checked");
    }

    private static String words(double value, Measure measure) {
        return Double.isNaN(value) ? "no value" : Quantities.format(value, measure.unit());
    }
}
