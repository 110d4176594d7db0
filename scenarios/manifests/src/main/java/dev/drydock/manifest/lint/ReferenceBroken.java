package dev.drydock.manifest.lint;

/** Reports the names of ports and keys that the reader could not resolve. */
final class ReferenceBroken implements LintRule {
    @Override
    public String name() {
        return "reference-broken";
    }

    @Override
    public String source() {
        return "kubernetes, pkg/kubelet/prober/worker.go";
    }

    @Override
    public String advice() {
        return "Name only ports that the probed container has, and keys that the ConfigMap or Secret has.";
    }

    @Override
    public Level level() {
        return Level.ERROR;
    }

    @Override
    public void check(Project project, Report report) {
        project.facts()
                .broken()
                .forEach(each -> report.add(
                        each.blocks() ? Level.ERROR : Level.WARNING, each.workload(), each.finding(), each.instead()));
    }
}
