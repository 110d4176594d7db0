package dev.drydock.bench.manifests;

import dev.drydock.bench.manifests.Result.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The results of Kubernetes and of the model for one case. */
record Comparison(Case asked, List<Result> real, List<Result> model) {
    enum Agreement {
        /** The real runs had all the verdicts that the model predicts, and no other. */
        AGREES,
        /** The model says that it can go either way, and the real runs all went one way. */
        LUCK,
        /** A real run had a verdict that the model rules out. No warning excuses that. */
        DIFFERS,
        UNDECIDED
    }

    /** Asks the command without {@code --live}. */
    static Comparison of(Case asked, List<Result> real, Path folder) throws IOException {
        return new Comparison(asked, real, Answers.model(asked.question(), asked.ask(folder)));
    }

    Agreement agreement() {
        Set<Verdict> seen = verdicts(real);
        Set<Verdict> predicted = verdicts(model);
        if (seen.contains(Verdict.UNDECIDED) || predicted.contains(Verdict.UNDECIDED)) {
            return Agreement.UNDECIDED;
        }
        if (!predicted.containsAll(seen)) {
            return Agreement.DIFFERS;
        }
        return predicted.equals(seen) ? Agreement.AGREES : Agreement.LUCK;
    }

    boolean reallyPasses() {
        return verdicts(real).equals(Set.of(Verdict.PASSES));
    }

    /** Returns whether a real run and a trial have the same verdict, and the same pods in every workload. */
    boolean hasSamePods() {
        return !Collections.disjoint(real, model);
    }

    @Override
    public String toString() {
        return "%s %s: Kubernetes %s; the model %s"
                .formatted(asked.name(), agreement(), Recording.text(real), Recording.text(model));
    }

    private static Set<Verdict> verdicts(List<Result> results) {
        return results.stream().map(Result::verdict).collect(Collectors.toSet());
    }
}
