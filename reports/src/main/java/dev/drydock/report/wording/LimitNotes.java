package dev.drydock.report.wording;

import dev.drydock.record.Block;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import java.util.List;
import java.util.Optional;

/** Puts into words the limits of the model that could change an answer, and the systems that the model follows. */
public final class LimitNotes {
    private static final int MOST_ON_ONE_SCREEN = 2;

    private LimitNotes() {}

    /** Returns a paragraph for each limit, the most important first. */
    public static List<String> sentences(List<ModelLimit> limits) {
        return limits.stream()
                .map(limit -> "Model limit" + (limit.where().isEmpty() ? "" : " (" + limit.where() + ")") + ": "
                        + limit.text())
                .toList();
    }

    /** Returns the same as blocks, of which a short output shows only the first two. */
    public static List<Block> blocks(List<ModelLimit> limits, boolean oneScreen) {
        return sentences(limits).stream()
                .limit(oneScreen ? MOST_ON_ONE_SCREEN : limits.size())
                .<Block>map(Block.Sentence::new)
                .toList();
    }

    /** Returns words such as {@code Kafka 4.1.1, Kubernetes 1.34}; empty if the run borrows from no real system. */
    public static Optional<String> systems(RunRecord run) {
        return run.systems().entrySet().stream()
                .map(system -> system.getKey() + " " + system.getValue())
                .reduce((first, second) -> first + ", " + second);
    }
}
