package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.Ending;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether updates or a drain succeed: they finish in every trial, the orchestrator never calls them
 * failed, the workloads are whole afterwards, and no check or expectation of the run fails.
 *
 * @param workloads those that are updated; for a drain, all
 * @param trial the only one whose status is asked for; empty for all of the variant
 */
public record UpdateVerdict(VariantRecord variant, List<String> workloads, Optional<TrialRecord> trial) {
    /** Creates the verdict of all trials. */
    public UpdateVerdict(VariantRecord variant, List<String> workloads) {
        this(variant, workloads, Optional.empty());
    }

    /** Returns the verdict of each variant that has a finished trial. */
    public static List<UpdateVerdict> of(RunRecord run, List<String> workloads) {
        return Variants.begun(run).variants().stream()
                .map(variant -> new UpdateVerdict(variant, workloads))
                .toList();
    }

    /** Returns the worst status of all variants; undecided at best if the run was interrupted. */
    public static Status status(RunRecord run, List<String> workloads) {
        Status worst = RunVerdict.worst(
                of(run, workloads).stream().map(UpdateVerdict::status).toList());
        return worst == Status.HELD && run.interrupted() ? Status.UNDECIDED : worst;
    }

    /** Returns true if some variant is undecided only because its trials end too early. */
    public static boolean needsMoreTime(RunRecord run, List<String> workloads) {
        return !run.interrupted() && of(run, workloads).stream().anyMatch(each -> each.status() == Status.UNDECIDED);
    }

    /** Returns undecided if nothing has failed so far, but the trials end too early to tell. */
    public Status status() {
        if (failure().isPresent()
                || brokenCheck().isPresent()
                || late().isPresent()
                || variant.expectations().stream().anyMatch(each -> each.status() == Status.BROKEN)) {
            return Status.BROKEN;
        }
        return open().isPresent() ? Status.UNDECIDED : Status.HELD;
    }

    /** Returns the worst ending that fails the update, whether or not it would fail a scenario that asks for it. */
    public Optional<Ending> failure() {
        return Endings.in(checks()).stream()
                .filter(ending -> !isOpen(ending) && (ending.fails() || workloads.contains(ending.subject())))
                .findFirst();
    }

    /** Returns an ending of an updated workload that a longer trial would not have. */
    public Optional<Ending> open() {
        return Endings.in(checks()).stream()
                .filter(ending -> isOpen(ending)
                        && (workloads.contains(ending.subject()) || ending.state() == Ending.State.UNFINISHED))
                .findFirst();
    }

    private static boolean isOpen(Ending ending) {
        return switch (ending.state()) {
            case UNFINISHED, DUE, RECOVERING -> true;
            case CRASHING, STUCK, ROLLED_BACK, DOWN, SHORT -> false;
        };
    }

    /** Returns a check that failed, such as {@link Checks#COMPLETE} if some workload never had all its replicas. */
    public Optional<Verdict> brokenCheck() {
        return checks().stream()
                .filter(verdict -> verdict.status() == Status.BROKEN)
                // A drain that is under way fails a scenario, but here it only needs more time.
                .filter(verdict -> verdict.endings().stream().noneMatch(ending -> ending.fails() && isOpen(ending)))
                .findFirst();
    }

    /** Returns a workload whose update the orchestrator called failed in some trial, even if it finished later. */
    public Optional<String> late() {
        return workloads.stream()
                .filter(workload ->
                        trial.map(one -> one.measures().getOrDefault(name(workload, Measures.ROLLOUTS_FAILED), 0.0))
                                        .or(() -> summary(workload, Measures.ROLLOUTS_FAILED)
                                                .map(MeasureSummary::max))
                                        .orElse(0.0)
                                > 0)
                .findFirst();
    }

    /** Returns the number of trials in which the update of a workload failed, or is known to have left it broken. */
    public int failedTrials(String workload) {
        List<Double> failures = summary(workload, Measures.ROLLOUTS_FAILED)
                .map(MeasureSummary::samples)
                .orElse(List.of());
        int byOrchestrator = (int) IntStream.range(0, failures.size())
                .filter(trial -> failures.get(trial) > 0)
                .count();
        List<Ending> endings = Endings.of(variant).stream()
                .filter(ending -> ending.subject().equals(workload) && !isOpen(ending))
                .toList();
        // A trial has at most one failed update and one other ending, which may be the same trials.
        int ofUpdates = trials(endings, true);
        return Math.max(byOrchestrator, Math.max(ofUpdates, trials(endings, false)));
    }

    private static int trials(List<Ending> endings, boolean ofUpdates) {
        return endings.stream()
                .filter(ending -> ending.state().isFailedUpdate() == ofUpdates)
                .mapToInt(Ending::trials)
                .sum();
    }

    /** Returns a measure of a workload, such as {@link Measures#ROLLOUT}. */
    public Optional<MeasureSummary> summary(String workload, String measure) {
        return Variants.summary(variant, name(workload, measure));
    }

    private static String name(String workload, String measure) {
        return workload.replace('.', '-') + "." + measure;
    }

    private List<Verdict> checks() {
        return trial.map(TrialRecord::verdicts).orElse(variant.verdicts());
    }
}
