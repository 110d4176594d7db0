package dev.drydock.scenario;

import java.util.List;

/** Names workloads in a sentence. */
public final class WorkloadNames {
    private static final int MAX_NAMES = 5;

    private WorkloadNames() {}

    /** Returns the first few names, and how many more there are. */
    public static String of(List<String> names) {
        int more = names.size() - MAX_NAMES;
        List<String> shown = more > 1 ? names.subList(0, MAX_NAMES) : names;
        return String.join(", ", shown) + (more > 1 ? " and " + more + " more" : "");
    }
}
