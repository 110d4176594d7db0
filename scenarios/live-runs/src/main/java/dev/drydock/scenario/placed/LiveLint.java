package dev.drydock.scenario.placed;

import dev.drydock.live.kube.Applied;
import dev.drydock.live.kube.ControlPlane;
import dev.drydock.live.kube.KubeObject;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.lint.LintedFiles;
import dev.drydock.manifest.lint.ServerAnswer;
import dev.drydock.protocol.InputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Adds the answers of a real API server to those of lint. */
public final class LiveLint {
    private LiveLint() {}

    /** Applies the files to a private API server, unless one of them cannot be read at all. */
    public static LintedFiles judge(LintedFiles linted, List<Path> files) {
        Imported imported = linted.imported();
        if (imported.errors().stream().anyMatch(error -> error.path().isEmpty())) {
            return linted;
        }
        if (imported.origin() != Imported.Origin.KUBERNETES) {
            throw new InputException("--live needs Kubernetes manifests, but " + files.getFirst()
                    + " is a Compose file; leave --live out");
        }
        List<KubeObject> objects = KubeObjects.read(files);
        try (ControlPlane plane = ControlPlane.apiOnly()) {
            List<Applied> applied = plane.apply(objects);
            List<ServerAnswer> answers = applied.stream().map(LiveLint::answer).toList();
            LintedFiles judged = linted.judged(plane.version(), answers);
            List<String> warnings = new ArrayList<>(judged.warnings());
            warnings.addAll(plane.warnings());
            disagreement(imported, answers).ifPresent(warnings::add);
            warnings.addAll(KubeObjects.notes(applied.stream()
                    .filter(each -> outcome(each) == ServerAnswer.Outcome.ACCEPTED)
                    .toList()));
            return new LintedFiles(imported, judged.problems(), warnings, judged.objects(), judged.server());
        }
    }

    private static Optional<String> disagreement(Imported imported, List<ServerAnswer> answers) {
        boolean predicted =
                !imported.isAccepted() || !imported.facts().refusals().isEmpty();
        if (predicted == answers.stream().anyMatch(each -> each.outcome() == ServerAnswer.Outcome.REFUSED)) {
            return Optional.empty();
        }
        return Optional.of(
                predicted
                        ? "Drydock's own checks predict a refusal, but the server refused nothing."
                        : "Only the server finds a refusal; Drydock's own checks predict none.");
    }

    private static ServerAnswer answer(Applied applied) {
        KubeObject object = applied.object();
        return new ServerAnswer(
                object.file(), object.line(), object.title(), outcome(applied), applied.reason(), applied.warnings());
    }

    private static ServerAnswer.Outcome outcome(Applied applied) {
        return switch (applied.outcome()) {
            case ACCEPTED, LEFT_OUT -> ServerAnswer.Outcome.ACCEPTED;
            case REFUSED -> ServerAnswer.Outcome.REFUSED;
            case UNDEFINED -> ServerAnswer.Outcome.UNCHECKED;
        };
    }
}
