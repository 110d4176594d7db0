package dev.drydock.record;

import java.util.List;

/**
 * Everything that another process needs to simulate one trial, apart from plug-ins and the files that the scenario names.
 *
 * @param file the scenario file; the files that it names are found beside it
 * @param text the content of that file
 * @param settings each {@code key=value}, as after {@code --set}
 */
public record TrialOrder(TrialId id, String file, String text, List<String> settings) {
    public TrialOrder {
        settings = List.copyOf(settings);
    }
}
