package dev.drydock.scenario.text;

import dev.drydock.protocol.text.ListText;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Finds the word that a misspelt one was probably meant to be. */
public final class Nearest {
    /** No protocol is called paxos, and the nearest spelling is the least likely to be meant. */
    private static final List<String> PAXOS = List.of("synod", "multi-paxos", "fast-paxos", "epaxos");

    private Nearest() {}

    /** The candidate nearest to the word, if any is near enough to suggest. */
    public static Optional<String> to(String word, Collection<String> candidates) {
        String wanted = word.toLowerCase(Locale.ROOT);
        String best = null;
        int bestDistance = Math.max(2, wanted.length() / 3) + 1;
        for (String candidate : candidates) {
            String offered = candidate.toLowerCase(Locale.ROOT);
            int distance = distance(wanted, offered);
            if (distance >= Math.max(wanted.length(), offered.length())) {
                continue;
            }
            if (distance > 1 && wanted.length() >= 3 && offered.startsWith(wanted)) {
                distance = 1;
            }
            if (distance < bestDistance) {
                bestDistance = distance;
                best = candidate;
            }
        }
        return Optional.ofNullable(best);
    }

    /**
     * Returns {@code ; did you mean 'p90', 'p95' or 'p99'?} with all equally near candidates; empty when none is near.
     */
    public static String question(String word, Collection<String> candidates) {
        return to(word, candidates)
                .map(near -> candidates.stream()
                        .filter(each -> distance(word, each) <= distance(word, near))
                        .map(each -> "'" + each + "'")
                        .toList())
                .filter(all -> !all.isEmpty())
                .map(all -> "; did you mean " + oneOf(all) + "?")
                .orElse("");
    }

    /** Returns {@code ; did you mean 'count'?} if a candidate is near, otherwise {@code ; expected one of ...}. */
    public static String hint(String word, Collection<String> candidates) {
        return family(word, candidates)
                .or(() -> to(word, candidates)
                        .or(() -> endingWith(word, candidates))
                        .map(near -> "; did you mean '" + near + "'?"))
                .orElse("; expected " + oneOf(candidates));
    }

    /** Returns a hint with all members, if the word names a family of candidates. */
    public static Optional<String> family(String word, Collection<String> candidates) {
        return word.equalsIgnoreCase("paxos") && candidates.containsAll(PAXOS)
                ? Optional.of("; did you mean 'synod' (basic Paxos), 'multi-paxos', 'fast-paxos' or 'epaxos'?")
                : Optional.empty();
    }

    /** Returns the only candidate whose last parts are the word, as nginx-least-conn is for least_conn. */
    private static Optional<String> endingWith(String word, Collection<String> candidates) {
        String end = "-" + word.toLowerCase(Locale.ROOT).replace('_', '-');
        List<String> found =
                candidates.stream().filter(each -> each.endsWith(end)).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** Joins words as {@code a, b or c}. */
    public static String oneOf(Collection<String> words) {
        return ListText.of(words, "or");
    }

    /**
     * Number of insertions, deletions, substitutions and swaps of neighbours that turn one word into the other (optimal
     * string alignment).
     */
    static int distance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            cost[i][0] = i;
        }
        for (int j = 0; j <= b.length(); j++) {
            cost[0][j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            for (int j = 1; j <= b.length(); j++) {
                int substitution = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                cost[i][j] = Math.min(cost[i - 1][j - 1] + substitution, 1 + Math.min(cost[i - 1][j], cost[i][j - 1]));
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], 1 + cost[i - 2][j - 2]);
                }
            }
        }
        return cost[a.length()][b.length()];
    }
}
