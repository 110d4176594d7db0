package dev.drydock.manifest.lint;

/** Reports what a lenient reading lets pass. It is only advice, because the files may be meant for another cluster. */
final class ServerRefuses implements LintRule {
    static final String NAME = "server-refuses";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String source() {
        return "the API server of Kubernetes 1.34";
    }

    @Override
    public String advice() {
        return "Correct what kubectl apply rejects. With --target kubernetes or --live, it is an error.";
    }

    @Override
    public Level level() {
        return Level.ADVICE;
    }

    @Override
    public void check(Project project, Report report) {
        project.facts()
                .refusals()
                .forEach(each ->
                        report.add(level(), each.path(), each, "a valid value; --target kubernetes insists on it"));
    }
}
