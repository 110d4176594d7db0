package dev.drydock.regression.turns;

import java.util.List;
import java.util.regex.Pattern;

/** Selects from JMH's last output the lines that may explain why a benchmark failed. */
final class Excerpt {
    private static final int LINES = 10;

    /** The benchmark's own output follows on the same line. */
    private static final Pattern ITERATION = Pattern.compile("^(# Warmup )?Iteration +\\d+: ");

    private static final Pattern IDLE = Pattern.compile(String.join(
            "|",
            "\\s*",
            "# .*",
            "</?(failure|stdout|stderr).*",
            "<forked VM failed.*",
            "Benchmark had encountered error.*",
            "WARNING: (A terminally deprecated method in|Please consider reporting).*",
            "WARNING: (sun\\.misc\\.|.* called by org\\.openjdk\\.jmh\\.).*",
            "\\s+at (org\\.openjdk\\.jmh\\.|.*\\.jmh_generated\\.|java\\.base/).*",
            "(≈ )?[^ ]+ (±.* )?(ops/|[mnu]?s/op).*"));

    private Excerpt() {}

    static List<String> of(List<String> lines) {
        List<String> telling = lines.stream()
                .map(line -> ITERATION.matcher(line).replaceFirst(""))
                .filter(line -> !IDLE.matcher(line).matches())
                .distinct()
                .toList();
        return telling.subList(Math.max(0, telling.size() - LINES), telling.size());
    }
}
