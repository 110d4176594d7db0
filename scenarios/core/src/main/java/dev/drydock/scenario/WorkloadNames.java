package dev.drydock.scenario;

import dev.drydock.protocol.text.ListText;
import java.util.List;

/** Names workloads in a sentence. */
public final class WorkloadNames {
    private static final int MAX_NAMES = 5;

    private WorkloadNames() {}

    /** Returns the first few names, and how many more there are. */
    public static String of(List<String> names) {
        return ListText.first(names, MAX_NAMES, ", ");
    }
}
