package dev.drydock.scenario.run;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Ending;
import dev.drydock.record.Evidence;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Summarises each check over all trials. */
final class VerdictTally {
    private static final String TRIAL = "trial";

    private final Map<String, Check> checks = new LinkedHashMap<>();
    private IntFunction<String> names = Integer::toString;

    /** The results of one check. */
    private final class Check {
        private int held;
        private int broken;
        private int undecided;
        private String firstBroken = "";
        private String firstUndecided = "";
        private String whyUndecided = "";
        private int qualified;
        private int firstQualified;
        private String caveat = "";
        private Violation violation;
        private Verdict lastHeld;
        private Evidence evidence;
        private final List<Ending> endings = new ArrayList<>();

        void add(TrialRecord trial, Verdict verdict) {
            verdict.endings().forEach(this::add);
            switch (verdict.status()) {
                case HELD -> {
                    held++;
                    lastHeld = verdict;
                    if (verdict.caveat().isPresent() && ++qualified == 1) {
                        firstQualified = trial.number();
                        caveat = verdict.caveat().orElseThrow();
                    }
                    // The verdict of a part from a plug-in may name none.
                    Evidence more = verdict.evidence() == null ? new Evidence(1, TRIAL) : verdict.evidence();
                    evidence = evidence == null ? more : evidence.plus(more);
                }
                case BROKEN -> {
                    broken++;
                    if (broken == 1) {
                        violation = verdict.violation();
                        firstBroken = named(trial.number()) + ": " + verdict.detail();
                    }
                }
                case UNDECIDED -> {
                    undecided++;
                    if (undecided == 1) {
                        firstUndecided = named(trial.number());
                        whyUndecided = verdict.detail();
                    }
                }
            }
        }

        private void add(Ending ending) {
            if (endings.stream().noneMatch(ending::isLike)) {
                endings.add(ending);
            } else {
                endings.replaceAll(known -> known.isLike(ending) ? known.plus(ending) : known);
            }
        }

        Verdict verdict(String name) {
            int all = held + broken + undecided;
            if (broken > 0) {
                return Verdict.broken(
                        name, count(broken, all) + ", first in " + firstBroken, violation.firstOf(broken));
            }
            if (undecided > 0) {
                String extent = undecided < all
                        ? "; in " + count(undecided, all) + ", first in " + firstUndecided
                        : all == 1 ? "" : " (in all " + all + " trials)";
                return Verdict.notChecked(name, whyUndecided + extent);
            }
            if (all == 1) {
                return lastHeld;
            }
            Verdict pass = Verdict.held(
                    name,
                    evidence,
                    "in all " + all + " trials" + (evidence.unit().equals(TRIAL) ? "" : ", with %s"));
            return qualified == 0 ? pass : pass.qualified(caveats());
        }

        /** Returns the first caveat of a trial, and counts the others. */
        private String caveats() {

            String others =
                    qualified == 1 ? "" : " (and similarly in " + CountText.grouped(qualified - 1, "other trial") + ")";
            return "In trial " + firstQualified + others + ", " + Character.toLowerCase(caveat.charAt(0))
                    + caveat.substring(1);
        }

        private String count(int some, int all) {
            return some + " of " + CountText.of(all, "trial");
        }
    }

    void named(IntFunction<String> others) {
        names = others;
    }

    String named(int number) {
        return names.apply(number);
    }

    void add(TrialRecord trial) {
        trial.verdicts()
                .forEach(verdict ->
                        checks.computeIfAbsent(verdict.name(), n -> new Check()).add(trial, verdict));
    }

    List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>();
        checks.forEach((name, check) -> verdicts.add(check.verdict(name).withEndings(check.endings)));
        return verdicts;
    }
}
