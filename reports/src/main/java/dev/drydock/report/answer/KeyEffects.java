package dev.drydock.report.answer;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.MoreTrialsWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Effect;
import dev.drydock.verdict.Losses;
import dev.drydock.verdict.Margin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the swept keys that must not be named as the cause of a difference in a measure. */
final class KeyEffects {
    private KeyEffects() {}

    /**
     * Returns a clause for each kind of these keys that has no proven effect.
     *
     * @param alone false if the clauses continue a sentence that names the measure
     */
    static List<String> clauses(RunRecord run, Measure measure, List<String> swept, boolean alone) {
        String what = Words.phrase(measure);
        Map<Effect.Kind, List<String>> keys = new TreeMap<>();
        List<String> changingLosses = new ArrayList<>();
        boolean manyValues = false;
        long most = 0;
        for (String key : swept) {
            List<List<VariantRecord>> groups = groups(run, key);
            if (groups.isEmpty()) {
                continue;
            }
            Effect effect = Effect.of(groups, measure);
            if (effect.trials() > most) {
                most = effect.trials();
                manyValues = groups.stream().anyMatch(group -> group.size() > 2);
            }
            keys.computeIfAbsent(effect.kind(), some -> new ArrayList<>())
                    .add(Words.code(VariantNames.shortKey(run, key)));
            Losses losses = new Losses(measure);
            if (!Losses.areCountedBy(measure, "")
                    && groups.stream().anyMatch(group -> {
                        VariantRecord least = losses.least(group);
                        return group.stream().anyMatch(variant -> losses.isMore(variant, least));
                    })) {
                changingLosses.add(Words.code(VariantNames.shortKey(run, key)));
            }
        }
        List<String> clauses = new ArrayList<>();
        for (Map.Entry<Effect.Kind, List<String>> entry : keys.entrySet()) {
            List<String> names = entry.getValue();
            String which = ListText.of(names, "and");
            boolean one = names.size() == 1;
            String losses = names.stream().anyMatch(changingLosses::contains) ? ", but changed the loss rate" : "";
            switch (entry.getKey()) {
                case NONE ->
                    clauses.add("changing " + which + " made no difference" + (alone ? " to the " + what : ""));
                case WITHIN_MARGIN ->
                    clauses.add(which + " had no significant effect" + (alone ? " on the " + what : "")
                            + (losses.isEmpty()
                                    ? " (a change of under " + Quantities.percent(Margin.SHARE) + ")"
                                    : losses));
                case UNDECIDED -> {
                    // The sentence has just listed the values of the only key.
                    String question = manyValues && swept.size() == 1
                            ? "rank the variants by " + what
                            : "tell whether " + which + (one ? " affects the " : " affect the ") + what;
                    List<String> losing =
                            names.stream().filter(changingLosses::contains).toList();
                    String open = losing.isEmpty()
                            ? "there are too few trials to " + question
                            : ListText.of(losing, "and") + " changed the loss rate, but "
                                    + (one ? "its effect" : "the effect of " + which)
                                    + " on the " + what + " needs more trials";
                    clauses.add(open + " (try " + MoreTrialsWords.option(most) + ")");
                }
                case CHANGES -> {}
            }
        }
        return clauses;
    }

    /** Returns the clearest effect of any key. That of keys which only change together cannot be tested. */
    static Effect.Kind strongest(RunRecord run, Measure measure) {
        return VariantNames.keys(run).stream()
                .map(key -> groups(run, key))
                .map(groups -> groups.isEmpty()
                        ? Effect.Kind.CHANGES
                        : Effect.of(groups, measure).kind())
                .max(Comparator.naturalOrder())
                .orElse(Effect.Kind.CHANGES);
    }

    /** Returns the sets of variants that differ in this key alone. */
    private static List<List<VariantRecord>> groups(RunRecord run, String key) {
        Map<Map<String, String>, List<VariantRecord>> byRest = new LinkedHashMap<>();
        for (VariantRecord variant : run.variants()) {
            Map<String, String> rest = new TreeMap<>(variant.settings());
            rest.remove(key);
            byRest.computeIfAbsent(rest, some -> new ArrayList<>()).add(variant);
        }
        return byRest.values().stream().filter(group -> group.size() > 1).toList();
    }
}
