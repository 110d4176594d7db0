package dev.drydock.manifest.lint;

import dev.drydock.manifest.Finding;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;

/** Collects the problems found by one rule. */
public final class Report {
    private final LintRule rule;
    private final Project project;
    private final List<LintProblem> problems = new ArrayList<>();

    Report(LintRule rule, Project project) {
        this.rule = rule;
        this.project = project;
    }

    /**
     * Reports a problem of a workload.
     *
     * @param path of the position, in the syntax of {@link KeyLocations}
     */
    void add(WorkloadSpec workload, String path, String sentence, String instead) {
        add(rule.level(), workload, path, sentence, instead);
    }

    /** Reports a problem with another level than that of the rule. */
    void add(Level level, WorkloadSpec workload, String path, String sentence, String instead) {
        KeyLocations.Spot spot = project.places().of(workload, path);
        problems.add(new LintProblem(
                rule.name(),
                level,
                spot.file(),
                spot.place().line(),
                spot.place().column(),
                workload.name(),
                sentence,
                instead));
    }

    /** Reports a finding of the reader about a workload or a key. */
    void add(Level level, String subject, Finding finding, String instead) {
        problems.add(LintProblem.of(rule.name(), level, subject, finding, instead));
    }

    List<LintProblem> problems() {
        return List.copyOf(problems);
    }
}
