package dev.drydock.report.answer;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Ending;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.UpdateVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says whether an update succeeds under each orchestrator, and how long it takes. */
public final class UpdateAnswer {
    private static final List<Status> WORST_FIRST = List.of(Status.BROKEN, Status.UNDECIDED, Status.HELD);

    private UpdateAnswer() {}

    /**
     * Returns a sentence for each different outcome, the worst first.
     *
     * @param workloads those that are updated
     */
    public static String of(RunRecord run, List<String> workloads) {
        List<UpdateVerdict> verdicts = new ArrayList<>(UpdateVerdict.of(run, workloads));
        verdicts.sort(Comparator.comparingInt(each -> WORST_FIRST.indexOf(each.status())));
        Map<String, List<String>> orchestrators = new LinkedHashMap<>();
        for (UpdateVerdict verdict : verdicts) {
            orchestrators
                    .computeIfAbsent(clause(run, verdict), clause -> new ArrayList<>())
                    .addAll(verdict.variant().settings().values());
        }
        Status status = UpdateVerdict.status(run, workloads);
        List<String> sentences = new ArrayList<>();
        orchestrators.forEach((clause, names) -> {
            String text = (names.isEmpty() ? "" : "under " + ListText.of(names, "and") + ", ") + clause + ".";
            sentences.add(
                    sentences.isEmpty() && status != Status.HELD
                            ? (status == Status.BROKEN ? "Failed: " : run.interrupted() ? "So far: " : "Undecided: ")
                                    + text
                            : names.isEmpty() ? EndingWords.capital(text, run) : RunOutcome.capital(text));
        });
        return String.join(" ", sentences);
    }

    private static String clause(RunRecord run, UpdateVerdict verdict) {
        VariantRecord variant = verdict.variant();
        Optional<Ending> failure = verdict.failure();
        if (failure.isPresent()) {
            return EndingWords.counted(failure.get(), variant) + reason(failure.get());
        }
        Optional<String> late = verdict.late();
        if (late.isPresent()) {
            return "the update of " + late.get() + " exceeds its deadline in " + verdict.failedTrials(late.get())
                    + " of " + variant.trialsDone() + " trials, but does finish";
        }
        Optional<String> broken = Failure.of(run).stream()
                .filter(each -> run.variants().get(each.variant()).settings().equals(variant.settings()))
                .findFirst()
                .map(each -> each.failed() > 0 ? each.gist() : "misses the expectation " + each.what());
        if (broken.isPresent()) {
            return (hasEnded(verdict) ? times(verdict) + ", but " : "") + broken.get();
        }
        return verdict.open()
                .map(ending -> EndingWords.counted(ending, variant) + "; a longer --for would decide it")
                .orElseGet(() -> times(verdict) + capacity(verdict));
    }

    private static String reason(Ending ending) {
        return ending.reason().isEmpty() ? "" : " (" + ending.cause() + ")";
    }

    private static boolean hasEnded(UpdateVerdict verdict) {
        return verdict.workloads().stream()
                .allMatch(workload -> verdict.summary(workload, Measures.ROLLOUT)
                        .filter(summary -> summary.censored().isEmpty())
                        .isPresent());
    }

    private static String times(UpdateVerdict verdict) {
        List<String> workloads = verdict.workloads();
        Optional<MeasureSummary> longest = workloads.stream()
                .flatMap(workload -> verdict.summary(workload, Measures.ROLLOUT).stream())
                .max(Comparator.comparingDouble(summary -> summary.mean().value()));
        String what = workloads.size() == 1
                ? "the update of " + workloads.getFirst()
                : "the longest of the " + workloads.size() + " updates";
        return what
                + longest.map(summary -> " takes " + Means.value(verdict.variant(), summary))
                        .orElse(" finishes");
    }

    private static String capacity(UpdateVerdict verdict) {
        String worst = "";
        double least = 1;
        for (String workload : verdict.workloads()) {
            double share = verdict.summary(workload, Measures.SERVING_LEAST)
                    .map(MeasureSummary::min)
                    .orElse(1.0);
            if (share < least) {
                least = share;
                worst = verdict.workloads().size() == 1 ? "its replicas" : "the replicas of " + workload;
            }
        }
        if (least == 0) {
            return ", and for a while none of " + worst + " is available";
        }
        return least == 1
                ? ", and all replicas stay available"
                : ", and at least " + Quantities.percent(least) + " of " + worst + " stay available";
    }
}
