package dev.drydock.report.why;

import dev.drydock.record.Cause;
import java.util.List;

/** Colours a part of the time by its kind, so that work or queueing looks the same in every report. */
final class PartColours {
    /** A colour of the style sheet, and a pattern for how the names of its causes end. */
    private record Hue(String name, String endings) {}

    private static final List<Hue> HUES = List.of(
            new Hue("work", "work|processor|slowest-leg|calls"),
            new Hue("queue", "queue|maxconn|connection|caller|window|busy-consumers|backlog|prefetch|no-free-client"),
            new Hue("network", "network|zones|bandwidth|redirect|broker-latency"),
            new Hue("storage", "disk|replication"),
            new Hue("cpu", "throttled|cores-shared"),
            new Hue(
                    "failure",
                    "failed|failed-attempts|backoff|down|frozen|crashed|died|cut-off|lost|elections?|majority"));

    private PartColours() {}

    /** Returns the style classes of a part; an index beyond the list means the rest. Parts of one kind differ in shade. */
    static String classes(List<Cause> parts, int index) {
        if (index >= parts.size()) {
            return "part part-rest";
        }
        String hue = hue(parts.get(index));
        return "part part-" + hue + " shade-"
                + parts.stream()
                        .limit(index)
                        .filter(part -> hue(part).equals(hue))
                        .count();
    }

    private static String hue(Cause part) {
        return HUES.stream()
                .filter(hue -> part.name().matches("(.*-)?(" + hue.endings + ")"))
                .map(Hue::name)
                .findFirst()
                .orElse("other");
    }
}
