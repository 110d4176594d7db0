package dev.drydock.report.wording;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Circumstance;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts into words the limits of the model that could change an answer, and the systems that the model follows. */
public final class LimitNotes {
    private static final String LIBRARY = "grpc-java";

    /** Beside the library, this would look like the model of the balancer. */
    private static final String CONNECTIONS = "grpc-go";

    private LimitNotes() {}

    /** Returns a paragraph about a limit. */
    public static String sentence(ModelLimit limit) {
        return "Caveat" + (limit.where().isEmpty() ? "" : " (" + limit.where() + ")") + ": " + limit.text();
    }

    /** Returns a sentence with the versions of real systems that a live run measured, or that the model follows; empty if there are none. */
    public static Optional<String> versions(RunRecord run) {
        return Circumstance.realSystemOf(run)
                .map(system -> "Measured with " + system + ".")
                .or(() -> Stream.concat(
                                library(run).map(library -> "Ran the code of " + library + ".").stream(),
                                systems(run).map(systems -> "Modelled on " + systems + ".").stream())
                        .reduce((first, second) -> first + " " + second));
    }

    /** Returns words such as {@code grpc-java 1.76.0} if a run used the library itself in place of a model. */
    public static Optional<String> library(RunRecord run) {
        return Optional.ofNullable(run.systems().get(LIBRARY)).map(version -> LIBRARY + " " + version);
    }

    /** Returns words such as {@code Kafka 4.1.1 and Kubernetes 1.34}; empty if the run borrows from no real system. */
    public static Optional<String> systems(RunRecord run) {
        List<String> all = run.systems().entrySet().stream()
                .filter(system -> !system.getKey().equals(LIBRARY))
                .map(system -> system.getKey() + " " + system.getValue()
                        + (system.getKey().equals(CONNECTIONS) && library(run).isPresent()
                                ? " for the connections"
                                : ""))
                .toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(ListText.of(all, "and"));
    }
}
