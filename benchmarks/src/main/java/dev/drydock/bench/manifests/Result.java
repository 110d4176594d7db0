package dev.drydock.bench.manifests;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What one real run or simulated trial came to.
 *
 * @param pods for each workload, its placed pods if it has any; for a change, the lowest percentage of ready pods
 */
record Result(Verdict verdict, Map<String, Integer> pods) {
    enum Verdict {
        /** All pods fit, or the change ends. */
        PASSES,
        /** The node is drained, but some of its pods do not come back. */
        SHRINKS,
        FAILS,
        UNDECIDED
    }

    /** Reads what {@link #text} wrote. */
    static Result parse(String text) {
        String[] words = text.split("[ =]", -1);
        Map<String, Integer> pods = new TreeMap<>();
        for (int i = 1; i < words.length; i += 2) {
            pods.put(words[i], Integer.valueOf(words[i + 1]));
        }
        return new Result(Verdict.valueOf(words[0].toUpperCase(Locale.ROOT)), pods);
    }

    /** Returns a text such as {@code fails db=1 web=3}. */
    String text() {
        return verdict.name().toLowerCase(Locale.ROOT)
                + pods.entrySet().stream().map(each -> " " + each).sorted().collect(Collectors.joining());
    }
}
