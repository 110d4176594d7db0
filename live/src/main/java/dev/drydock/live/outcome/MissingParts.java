package dev.drydock.live.outcome;

import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.course.Completeness;
import java.util.ArrayList;
import java.util.List;

/** Finds planned parts of a live trial that did not take place. */
final class MissingParts {
    private MissingParts() {}

    /** Returns a few words for each, with the reason; empty if everything took place. */
    static List<String> in(TrialData data) {
        List<String> missing = new ArrayList<>();
        if (data.operations().filter(List::isEmpty).isPresent()) {
            missing.add("no client ever began an operation");
        }
        missing.addAll(data.missing());
        return missing;
    }

    /** Returns the verdict of {@code complete}, with a symptom if a fault could not be applied. */
    static Verdict marked(Verdict complete, TrialData data) {
        return data.actions().stream()
                .filter(action -> action.what() == ControllerAction.What.NOT_APPLIED)
                .findFirst()
                .map(first -> Verdict.broken(
                                complete.name(),
                                complete.detail(),
                                Violation.of(Completeness.NOT_APPLIED, Violation.NO_TIME)
                                        .withGist(first.text()))
                        .withEndings(complete.endings()))
                .orElse(complete);
    }
}
