package dev.drydock.junit;

import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says whether a variant came out as expected, and if not, why, and how to see it again. */
record Outcome(RunRecord run, int number) {

    /** Returns true if every expectation was met and no check failed. */
    boolean isAsExpected() {
        return RunVerdict.isFine(variant());
    }

    private VariantRecord variant() {
        return run.variants().get(number);
    }

    private List<String> failures() {
        List<String> failures = new ArrayList<>();
        for (Expectation expectation : variant().expectations()) {
            if (expectation.status() != Status.HELD) {
                failures.add(line(expectation.status(), expectation.text(), expectation.detail()));
            }
        }
        for (Verdict verdict : RunOutcome.furtherChecks(variant())) {
            if (verdict.status() == Status.BROKEN) {
                failures.add(line(verdict.status(), verdict.name(), verdict.detail()));
            }
        }
        return failures;
    }

    private static String line(Status status, String what, String detail) {
        return "  " + RunOutcome.sign(status) + " " + what + ": " + detail;
    }

    /** Returns what failed, with the command that repeats it. */
    String message() {
        StringBuilder text = new StringBuilder(run.title())
                .append('\n')
                .append(String.join("\n", failures()))
                .append('\n');
        run.warnings()
                .forEach(warning -> text.append("Warning: ").append(warning).append('\n'));
        run.limits().forEach(limit -> text.append(LimitNotes.sentence(limit)).append('\n'));
        Optional<TrialRecord> broken =
                variant().trials().stream().filter(RunVerdict::isBroken).findFirst();
        if (broken.isPresent()) {
            // The command that repeats it is in the lines above.
            text.append("To debug that trial: @Scenario(…, trial = ")
                    .append(broken.get().number())
                    .append(')');
        } else {
            text.append("To see it again: ").append(run.command());
        }
        return text.toString();
    }
}
