package dev.drydock.sim.cluster;

import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The law Catches Up: after the quiet ending, all running guests have {@linkplain dev.drydock.protocol.guest.Guest#reached
 * reached} the same state. A difference breaks it only if it has lasted, and a node has not moved in that time; states that
 * still change prove nothing.
 */
final class CatchUp {
    /** How long a node must have stood still: this long, and half of the time without disturbance. */
    private static final long LEAST_NANOS = QuietEnding.USUAL_NANOS / 2;

    private static final int LONGEST_STATE = 60;

    private final IntPredicate runs;

    /** For each node; null while it reports nothing. */
    private final String[] states;

    private final long[] since;

    /** When the running nodes last had the same state. */
    private long agreedAt;

    private boolean reported;
    private boolean moved;

    /** @param runs true for the index of a node that runs now */
    CatchUp(int nodes, IntPredicate runs) {
        this.runs = runs;
        this.states = new String[nodes];
        this.since = new long[nodes];
    }

    /** Notes the state of a node after its start or a step. */
    void observe(long now, int node, Optional<String> reached) {
        String state = reached.orElse(null);
        if (!Objects.equals(state, states[node])) {
            agreedAt = agree(running()) ? now : agreedAt;
            reported = true;
            moved |= state != null && states[node] != null;
            states[node] = state;
            since[node] = now;
        }
    }

    /** Returns true if any node has reported a state; otherwise there is no such check. */
    boolean applies() {
        return reported;
    }

    /**
     * Judges the nodes at the end of the quiet time.
     *
     * @param calm for how long no operation has begun, and no fault has begun or ended
     * @param hindrance why the nodes may be unable to reach each other; empty if nothing hinders them
     */
    Verdict verdict(long now, long calm, Optional<String> hindrance) {
        List<Integer> running = running();
        if (calm <= 0) {
            return notChecked("the nodes had no quiet time; set workload.quiet to 10s");
        } else if (hindrance.isPresent()) {
            return notChecked(hindrance.get());
        } else if (running.size() < 2) {
            return notChecked("fewer than two nodes were running at the end");
        } else if (agree(running)) {
            return moved
                    ? Verdict.held(
                            Checks.CATCHES_UP,
                            new Evidence(running.size(), "node"),
                            "%s at " + text(running.getFirst()) + " after " + TimeText.seconds(calm) + " of quiet")
                    : notChecked("no node's state ever changed, so there was nothing to catch up with");
        }
        int ahead = running.stream()
                .max(Comparator.<Integer>comparingInt(
                                node -> alike(running, node).size())
                        .thenComparingLong(node -> since[node]))
                .orElseThrow();
        List<Integer> others = alike(running, ahead);
        int behind = running.stream()
                .filter(node -> !others.contains(node))
                .min(Comparator.comparingLong(node -> since[node]))
                .orElseThrow();
        String difference = name(behind) + " has been at " + text(behind) + " since " + time(since[behind]) + ", but "
                + names(others)
                + (others.size() == 1 ? " is at " : " are at ") + text(ahead);
        long still = Math.min(calm, now - Math.max(agreedAt, since[behind]));
        return still >= Math.max(LEAST_NANOS, calm / 2)
                ? Verdict.broken(
                        Checks.CATCHES_UP,
                        "at " + time(now) + ", " + difference + ", after " + TimeText.seconds(calm)
                                + " without new operations or faults",
                        Violation.of("", now))
                : notChecked(difference + "; it may still catch up, so raise workload.quiet");
    }

    private List<Integer> running() {
        return IntStream.range(0, states.length).filter(runs).boxed().toList();
    }

    private boolean agree(List<Integer> nodes) {
        return nodes.isEmpty() || alike(nodes, nodes.getFirst()).size() == nodes.size();
    }

    private List<Integer> alike(List<Integer> nodes, int one) {
        return nodes.stream()
                .filter(node -> Objects.equals(states[node], states[one]))
                .toList();
    }

    private String text(int node) {
        return states[node] == null ? "no state" : "'" + ShortText.of(states[node], LONGEST_STATE) + "'";
    }

    private static String names(List<Integer> nodes) {
        String first =
                nodes.stream().limit(nodes.size() - 1L).map(CatchUp::name).collect(Collectors.joining(", "));
        return (first.isEmpty() ? "" : first + " and ") + name(nodes.getLast());
    }

    private static String name(int node) {
        return "n" + (node + 1);
    }

    private static String time(long nanos) {
        return TimeText.seconds(nanos, 3);
    }

    private static Verdict notChecked(String why) {
        return Verdict.notChecked(Checks.CATCHES_UP, "not checked: " + why);
    }
}
