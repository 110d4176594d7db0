package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** States the checks that answer a scenario, with what they looked at. */
final class CheckAnswer {
    private static final Map<String, String> HELD = Map.of(
            Checks.LINEARIZABLE,
            "every history was linearizable",
            Checks.ECHOED,
            "every echo matched its request",
            Checks.UNIQUE,
            "every id was unique",
            Checks.CONVERGED,
            "all nodes converged on the values that clients added",
            Checks.LOGGED,
            "every log kept its messages, in order and without gaps",
            Checks.CONSISTENT,
            "no history violated the consistency level",
            Checks.SERVED,
            "each kind of request succeeded",
            Checks.INVARIANTS,
            "every invariant held",
            Checks.PROGRESS,
            "clients made progress after the faults",
            Checks.COMPLETE,
            "all planned events happened");

    private CheckAnswer() {}

    /** Returns a sentence without its capital letter and full stop; the run must have no failures. */
    static String of(RunRecord run, List<String> checks, boolean withEvidence) {
        List<String> held = new ArrayList<>();
        List<String> others = new ArrayList<>();
        SettingWords words = new SettingWords(run);
        Function<List<VariantRecord>, String> with =
                some -> some.size() == run.variants().size() ? "" : " with " + words.of(some);
        for (String check : checks) {
            List<VariantRecord> failed = run.variants().stream()
                    .filter(variant -> meant(variant, check).anyMatch(Verdict::failedAsExpected)
                            || (check.equals(Checks.LINEARIZABLE) && Variants.hadStaleReads(variant)))
                    .toList();
            List<VariantRecord> open = run.variants().stream()
                    .filter(variant -> meant(variant, check).findAny().isEmpty()
                            || meant(variant, check).anyMatch(verdict -> verdict.status() != Verdict.Status.HELD))
                    .toList();
            if (!failed.isEmpty()) {
                others.add("the " + Words.code(check) + " check failed" + with.apply(failed)
                        + " (the scenario allows this failure)");
            } else if (!open.isEmpty()) {
                others.add("the " + Words.code(check) + " check was inconclusive" + with.apply(open));
            } else {
                held.add(HELD.get(check));
            }
        }
        if (!held.isEmpty()) {
            boolean history = held.contains(HELD.get(Checks.LINEARIZABLE));
            String evidence = (history && held.size() == 1 ? ", so no client saw a lost write or a stale read" : "")
                    + " (" + (history ? operations(run) : "") + CountText.grouped(Variants.trialsDone(run), "trial")
                    + ")";
            others.add(ListText.of(held, "and")
                    + (withEvidence ? evidence : history && held.size() == 1 ? ", so no write was lost" : ""));
        }
        return String.join("; ", others);
    }

    private static Stream<Verdict> meant(VariantRecord variant, String check) {
        return variant.verdicts().stream().filter(verdict -> Checks.covers(check, verdict.name()));
    }

    private static String operations(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> meant(variant, Checks.LINEARIZABLE))
                .map(Verdict::evidence)
                .filter(Objects::nonNull)
                .reduce(Evidence::plus)
                .map(all -> all.words() + " in ")
                .orElse("");
    }
}
