package dev.drydock.manifest.lint;

import java.util.ArrayList;
import java.util.List;

/** Checks imported files with every rule. */
public final class Linter {
    private static final List<LintRule> RULES = List.of(
            new PortTaken(),
            new DoesNotFit(),
            new PodsRefused(),
            new ReferenceBroken(),
            new VolumeShared(),
            new UpdateCannotProceed(),
            new UpdateTakesAllDown(),
            new QuotaStallsUpdate(),
            new SingleReplicaWithoutSurge(),
            new QuorumInOneZone(),
            new BudgetPermitsNothing(),
            new AutoscalerIdle(),
            new AutoscalerFlaps(),
            new MonitorTooShort(),
            new MemoryInBytes(),
            new LimitsWithoutReservations(),
            new ReadinessMissing(),
            new LivenessTooEager(),
            new StartPeriodMissing(),
            new StopGraceTooShort(),
            new DependsOnUnchecked(),
            new RestartNoUnderSwarm(),
            new RestartUnderCompose(),
            new IgnoredByTarget(),
            new ServerRefuses(),
            new LatestTag());

    private Linter() {}

    /** Every rule, the most severe first. */
    public static List<LintRule> rules() {
        return RULES;
    }

    /** The problems found, by file and line. */
    public static List<LintProblem> lint(Project project) {
        List<LintProblem> problems = new ArrayList<>();
        for (LintRule rule : RULES) {
            Report report = new Report(rule, project);
            rule.check(project, report);
            problems.addAll(report.problems());
        }
        problems.sort(LintProblem.BY_POSITION);
        return problems.stream().distinct().toList();
    }
}
