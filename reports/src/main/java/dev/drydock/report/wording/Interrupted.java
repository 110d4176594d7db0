package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Describes how far an interrupted run got, and which variants lack trials. */
public final class Interrupted {
    private static final int MAX_NAMED = 4;

    private Interrupted() {}

    /** Progress, such as {@code after 7 of 20 trials}. The trial that was interrupted may be included in the record. */
    public static String when(RunRecord run) {
        long done = Variants.trialsDone(run);
        long planned = Variants.trialsPlanned(run);
        if (done < planned) {
            return "after " + Quantities.count(done) + " of " + Quantities.count(planned) + " trials";
        }
        return planned == 1 ? "during the trial" : "during the last of " + Quantities.count(planned) + " trials";
    }

    /** Lists variants with no trial or fewer than planned, in sentences; empty for a run without variants. */
    public static List<String> gaps(RunRecord run) {
        List<String> gaps = new ArrayList<>();
        if (run.interrupted() && run.variants().size() > 1) {
            add(gaps, run, done -> done == 0, " no finished trial");
            add(
                    gaps,
                    run,
                    done -> done > 0 && done < run.trialsPlanned(),
                    " fewer than " + Quantities.count(run.trialsPlanned()) + " trials");
        }
        return gaps;
    }

    private static void add(List<String> gaps, RunRecord run, IntPredicate lacking, String what) {
        int[] variants = IntStream.range(0, run.variants().size())
                .filter(i -> lacking.test(run.variants().get(i).trialsDone()))
                .toArray();
        if (variants.length == 0) {
            return;
        }
        List<String> labels = VariantNames.labels(run);
        IntSummaryStatistics done = IntStream.of(variants)
                .map(i -> run.variants().get(i).trialsDone())
                .summaryStatistics();
        String each = done.getMax() == 0
                ? ""
                : done.getMin() == done.getMax()
                        ? " (" + done.getMin() + " each)"
                        : " (" + done.getMin() + " to " + done.getMax() + ")";
        boolean all = variants.length == labels.size();
        int named = variants.length <= MAX_NAMED + 1 ? variants.length : MAX_NAMED;
        StringBuilder sentence = new StringBuilder();
        sentence.append(all ? "All " : "").append(variants.length).append(all ? "" : " of " + labels.size());
        sentence.append(" variants")
                .append(' ')
                .append(CountText.form(variants.length, "has", "have"))
                .append(what)
                .append(each);
        if (!all) {
            sentence.append(": ");
            for (int i = 0; i < named; i++) {
                sentence.append(i == 0 ? "" : "; ").append(labels.get(variants[i]));
            }
            sentence.append(named < variants.length ? "; and " + (variants.length - named) + " more" : "");
        }
        gaps.add(sentence.append('.').toString());
    }
}
