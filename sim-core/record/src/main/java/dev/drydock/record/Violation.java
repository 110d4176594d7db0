package dev.drydock.record;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * How a check was broken. Of several trials, all but the count is that of the first.
 *
 * @param symptom the way in which it failed, such as {@code stale read} or {@code lost message}; may be empty
 * @param nanos since the start of the trial; {@link #NO_TIME} if it has no moment
 * @param nodes those involved in breaking a law of the protocol, first the one whose step did; otherwise empty
 * @param terms the terms involved in that
 * @param gist the first thing that went wrong, without its time or advice; empty if the verdict's detail is no longer
 * @param trials in which the check failed
 * @param shard the one in which it happened, from 1; 0 without shards
 * @param misses for {@link Checks#COMPLETE}, the kind and the subject of everything that did not happen; empty in older runs
 */
public record Violation(
        String symptom,
        long nanos,
        List<String> nodes,
        List<Long> terms,
        String gist,
        int trials,
        int shard,
        List<String> misses) {
    public static final long NO_TIME = -1;

    /** One of which nothing more is known. */
    public static final Violation PLAIN = of("", NO_TIME);

    private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");
    private static final Pattern TERM = Pattern.compile("\\bterm (\\d{1,18})\\b");

    public Violation {
        nodes = List.copyOf(nodes);
        terms = List.copyOf(terms);
        misses = misses == null ? List.of() : List.copyOf(misses);
    }

    /** Creates one that belongs to no shard. */
    public Violation(String symptom, long nanos, List<String> nodes, List<Long> terms, String gist, int trials) {
        this(symptom, nanos, nodes, terms, gist, trials, 0, List.of());
    }

    /** Returns one that showed at a moment of one trial. */
    public static Violation of(String symptom, long nanos) {
        return new Violation(symptom, nanos, List.of(), List.of(), "", 1);
    }

    /** Returns that of an invariant. Their interface gives only a text, so the nodes and terms are those that it names. */
    public static Violation ofLaw(long nanos, String node, String text) {
        return new Violation(
                "",
                nanos,
                NODE.matcher(node + " " + text)
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .toList(),
                TERM.matcher(text)
                        .results()
                        .map(term -> Long.valueOf(term.group(1)))
                        .distinct()
                        .toList(),
                text,
                1);
    }

    /** Returns that of a planned event which a part reports as missing, with any details in parentheses or after a semicolon. */
    public static Violation ofMissing(String text) {
        return PLAIN.withGist(text.split("; | \\(", 2)[0]);
    }

    /** Returns it with another gist. */
    public Violation withGist(String other) {
        return new Violation(symptom, nanos, nodes, terms, other, trials, shard, misses);
    }

    /** Returns it as the first of this many failed trials. */
    public Violation firstOf(int failed) {
        return new Violation(symptom, nanos, nodes, terms, gist, failed, shard, misses);
    }

    /** Returns it as that of a shard, from 1. */
    public Violation inShard(int number) {
        return new Violation(symptom, nanos, nodes, terms, gist, trials, number, misses);
    }

    /** Returns it with other misses. */
    public Violation withMisses(List<String> others) {
        return new Violation(symptom, nanos, nodes, terms, gist, trials, shard, others);
    }
}
