package dev.drydock.lab.controls;

import dev.drydock.scenario.form.KeyLabels;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What a slider is called: as in a figure if its key has such a label, or else by the end of its path. */
final class Labels {
    /** Ends of paths for which neither reads well. */
    private static final Map<String, String> USUAL = Map.ofEntries(
            Map.entry("traffic.arrivals", "Request rate"),
            Map.entry("workload.arrivals", "Operation rate"),
            Map.entry("workload.timeout", "Client timeout"),
            Map.entry("publish", "Message rate"),
            Map.entry("work", "Service time"),
            Map.entry("cores", "Cores per server"),
            Map.entry("cpu", "CPU request"),
            Map.entry("cpuLimit", "CPU limit"),
            Map.entry("preStop", "preStop sleep"),
            Map.entry("grace", "Grace period"),
            Map.entry("stop", "Time to shut down"),
            Map.entry("speed", "Server speed"),
            Map.entry("servers.queue", "Queue limit"),
            Map.entry("consumers.count", "Number of consumers"),
            Map.entry("retries.most", "Maximum retries"),
            Map.entry("consecutiveErrors", "Errors before ejection"),
            Map.entry("active.interval", "Time between health checks"),
            Map.entry("faults.for", "Duration of the fault"),
            Map.entry("faults.every", "Time between faults"));

    private Labels() {}

    /** @param about the description of the key at this path */
    static String of(List<String> path, String about) {
        String end = String.join(".", path.subList(Math.max(0, path.size() - 2), path.size()));
        String own = words(end);
        return Optional.ofNullable(USUAL.getOrDefault(end, USUAL.get(path.getLast())))
                .or(() -> KeyLabels.in(about))
                .orElse(Character.toUpperCase(own.charAt(0)) + own.substring(1));
    }

    /** Returns a text in lower case, with names such as {@code raft.preVote} split into words. */
    static String words(String text) {
        StringBuilder words = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (i > 0 && Character.isUpperCase(each) && Character.isLowerCase(text.charAt(i - 1))) {
                words.append(' ');
            }
            words.append("._-".indexOf(each) >= 0 ? ' ' : each);
        }
        return words.toString().toLowerCase(Locale.ROOT);
    }
}
