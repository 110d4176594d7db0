package dev.drydock.live.outcome;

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
}
