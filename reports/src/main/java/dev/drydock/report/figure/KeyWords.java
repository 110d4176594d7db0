package dev.drydock.report.figure;

import dev.drydock.report.wording.RunOutcome;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts the name of a key into words, for keys that declare no label. */
final class KeyWords {
    /** Nouns for names that are none. */
    private static final Map<String, String> NOUNS = Map.of(
            "at", "start time",
            "for", "duration",
            "lasting", "duration",
            "every", "interval",
            "most", "maximum",
            "least", "minimum",
            "think", "think time",
            "poisson", "rate");

    private static final List<String> ABBREVIATIONS = List.of("cpu", "ttl", "rpc", "dns", "cas");

    private KeyWords() {}

    /**
     * Returns {@code Election timeout} for {@code nodes.raft.electionTimeout}.
     *
     * @param withParent true if a single word follows that of its parent: {@code Server cores}
     */
    static String of(String path, boolean withParent) {
        return RunOutcome.capital(of(List.of(path.replaceAll("\\[\\d+]", "").split("\\.", -1)), withParent));
    }

    private static String of(List<String> parts, boolean withParent) {
        String last = parts.getLast();
        List<String> above = parts.subList(0, parts.size() - 1);
        // The parameter of a distribution is named after what is distributed.
        if (!above.isEmpty() && (last.equals("constant") || last.equals("exponential"))) {
            return (last.equals("constant") ? "" : "mean ") + of(above, withParent);
        } else if (above.size() > 2 && List.of("mean", "median", "p99").contains(last)) {
            return last + " " + of(above.subList(0, above.size() - 1), withParent);
        }
        // The names of regions are the user's, and say nothing about what is swept.
        if (above.size() == 3 && above.subList(0, 2).equals(List.of("network", "regions")) && last.contains(" ")) {
            return (above.getLast().equals("roundTrip") ? "round trip " : "one-way latency ")
                    + last.replaceAll(" +", "–");
        }
        String name = NOUNS.getOrDefault(last, words(last));
        boolean vague = !name.contains(" ") || name.matches("(per|at|between) .*") || last.equals("at");
        return withParent && vague && !above.isEmpty() ? singular(words(above.getLast())) + " " + name : name;
    }

    private static String words(String name) {
        return Stream.of(name.replaceAll("([a-z0-9])([A-Z])", "$1 $2")
                        .toLowerCase(Locale.ROOT)
                        .split("[ _-]", -1))
                .map(word -> ABBREVIATIONS.contains(word) ? word.toUpperCase(Locale.ROOT) : word)
                .collect(Collectors.joining(" "))
                .replaceFirst("^pre ", "pre-");
    }

    private static String singular(String noun) {
        return noun.replaceFirst("ies$", "y").replaceFirst("sses$", "ss").replaceFirst("([^aiosu])s$", "$1");
    }
}
