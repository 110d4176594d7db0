package dev.drydock.manifest.lint;

/** Reports the names and selectors that the reader could not resolve. */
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
        return "Refer only to ports, keys and workloads that exist in the same namespace, and to permitted users.";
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
                        switch (each.harm()) {
                            case BLOCKS_PODS -> Level.ERROR;
                            case NO_EFFECT -> Level.WARNING;
                            case UNKNOWN -> Level.ADVICE;
                        },
                        each.workload(),
                        each.finding(),
                        each.instead()));
    }
}
