package dev.drydock.manifest.rollout;

import dev.drydock.record.Checks;
import dev.drydock.record.Ending;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.cure.Candidate;
import dev.drydock.scenario.cure.CureGoal;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.UpdateVerdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Failed updates are to succeed; successful ones are to keep all replicas serving. */
final class UpdateGoal implements CureGoal {
    private final int variant;
    private final UpdateVerdict verdict;
    private final boolean failed;

    /** The workloads that miss the goal, the worst first. */
    private final List<String> subjects;

    private final ManifestChanges changes;

    private UpdateGoal(UpdateForecast forecast, int variant) {
        this.variant = variant;
        this.verdict = verdict(forecast, variant);
        this.failed = verdict.status() == Status.BROKEN;
        this.subjects = failed
                ? Stream.of(
                                Endings.of(verdict.variant()).stream().map(Ending::subject),
                                verdict.late().stream(),
                                verdict.workloads().stream())
                        .flatMap(names -> names)
                        .distinct()
                        .toList()
                : degraded(verdict);
        this.changes = new ManifestChanges(
                forecast.run().loaded().variants().get(variant).scenario(),
                forecast.run().protocols(),
                subjects,
                failed);
    }

    /** Returns the goal for the first orchestrator under which the updates fail. */
    static Optional<CureGoal> toSucceed(UpdateForecast forecast) {
        return variants(forecast)
                .filter(i -> verdict(forecast, i).status() == Status.BROKEN)
                // Any other failed check is a bug, which a setting could only hide.
                .filter(i -> verdict(forecast, i)
                        .brokenCheck()
                        .map(check -> check.name().equals(Checks.COMPLETE))
                        .orElse(true))
                .findFirst()
                .map(i -> new UpdateGoal(forecast, i));
    }

    /** Returns the goal for the first orchestrator under which replicas are missing, if all succeed and there is something to try. */
    static Optional<CureGoal> toKeepServing(UpdateForecast forecast) {
        return variants(forecast)
                .filter(i ->
                        forecast.succeeds() && !degraded(verdict(forecast, i)).isEmpty())
                .<CureGoal>map(i -> new UpdateGoal(forecast, i))
                .filter(goal -> !goal.changes().isEmpty())
                .findFirst();
    }

    private static Stream<Integer> variants(UpdateForecast forecast) {
        return IntStream.range(
                        0,
                        forecast.record().interrupted()
                                ? 0
                                : forecast.record().variants().size())
                .boxed();
    }

    private static UpdateVerdict verdict(UpdateForecast forecast, int variant) {
        return new UpdateVerdict(forecast.record().variants().get(variant), forecast.workloads());
    }

    private static List<String> degraded(UpdateVerdict verdict) {
        return verdict.workloads().stream()
                .filter(each -> verdict.summary(each, Measures.SERVING_LEAST)
                        .filter(least -> least.min() < 1)
                        .isPresent())
                .toList();
    }

    @Override
    public int variant() {
        return variant;
    }

    @Override
    public String name() {
        return failed ? "the update succeeds" : "all replicas keep serving";
    }

    @Override
    public Optional<Measure> measure() {
        return verdict.summary(subjects.getFirst(), Measures.SERVING_LEAST).map(MeasureSummary::measure);
    }

    @Override
    public boolean isMetBy(VariantRecord rerun) {
        UpdateVerdict changed = new UpdateVerdict(rerun, verdict.workloads());
        return changed.status() == Status.HELD && (failed || degraded(changed).isEmpty());
    }

    @Override
    public List<Candidate> changes() {
        return changes.all();
    }

    @Override
    public String spelled(String keyOrSetting) {
        return changes.spelled(keyOrSetting);
    }
}
