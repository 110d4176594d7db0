package dev.drydock.scenario.failure;

import dev.drydock.record.Checks;
import dev.drydock.record.Verdict;
import java.util.Optional;

/** The way in which a check failed, such as {@code stale read} or {@code lost message}. */
final class Symptom {
    private Symptom() {}

    /** Returns that of a broken verdict; empty if it names none. */
    static Optional<String> of(Verdict broken) {
        if (broken.anomaly() != null) {
            return Optional.of(broken.anomaly().name());
        }
        int end = switch (broken.name()) {
            case Checks.LINEARIZABLE -> broken.detail().indexOf(" on key ");
            case Checks.LOGGED ->
                broken.detail().matches("(?s)[a-z ]+: .*") ? broken.detail().indexOf(':') : -1;
            default -> -1;
        };
        return end < 0 ? Optional.empty() : Optional.of(broken.detail().substring(0, end));
    }
}
