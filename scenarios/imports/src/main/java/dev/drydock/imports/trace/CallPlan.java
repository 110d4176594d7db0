package dev.drydock.imports.trace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The calls of one service as a scenario can express them: every request makes the same ones, all together or in turn. Waiting for
 * any others stays in the service's own time.
 */
final class CallPlan {
    /** Most entries for one called service, which keeps the scenario readable. */
    private static final int MOST_ROUNDS = 30;

    private static final int MOST_CALLS = 10_000;

    /** The calls to one other service, with sums over all timed requests. */
    static final class Edge {
        final TracedService callee;

        /** Measured calls per request. */
        double mean;

        boolean closesCycle;

        private long calls;
        private long callers;
        private long rounds;
        private double position;
        private double waited;

        private Edge(TracedService callee) {
            this.callee = callee;
        }

        /** Returns the simulated calls per request. Rounding up adds at most a tenth to the callee's load. */
        int count() {
            long whole = Math.min(Math.round(mean), (long) (mean * 1.1));
            return closesCycle ? 0 : (int) Math.min(whole, Math.min(MOST_CALLS, MOST_ROUNDS * calls / rounds));
        }

        private int turns() {
            return Math.clamp(Math.round((double) count() * rounds / calls), Math.min(1, count()), count());
        }

        /** Returns the share of the waiting for these calls that the simulated ones replace. */
        private double simulated() {
            return Math.min(1, Math.max(count() / mean, turns() / (mean * rounds / calls)));
        }
    }

    private final List<Request> timed;
    private final Map<TracedService, Edge> edges = new LinkedHashMap<>();

    CallPlan(TracedService service) {
        timed = service.timed();
        for (Request request : timed) {
            Map<TracedService, List<Request>> byCallee = new LinkedHashMap<>();
            request.calls.forEach(call -> byCallee.computeIfAbsent(call.service, absent -> new ArrayList<>())
                    .add(call));
            int position = 0;
            for (List<Request> calls : byCallee.values()) {
                Edge edge = edges.computeIfAbsent(calls.getFirst().service, Edge::new);
                edge.callers++;
                edge.calls += calls.size();
                edge.mean = (double) edge.calls / timed.size();
                edge.position += position++;
                edge.rounds += rounds(calls);
                edge.waited += waited(calls, call -> 1);
            }
        }
    }

    /** Returns them in their usual order. */
    List<Edge> edges() {
        return edges.values().stream()
                .sorted(Comparator.<Edge>comparingDouble(edge -> edge.position / edge.callers)
                        .thenComparing(edge -> edge.callee.name))
                .toList();
    }

    /** Returns the share of requests that make such a call. */
    double share(Edge edge) {
        return (double) edge.callers / timed.size();
    }

    /**
     * The order that comes closer to the measured waiting.
     *
     * @param mixed whether it still differs by more than a tenth
     */
    record Order(boolean inTurn, boolean mixed) {
        /** Returns the {@code fanOut} of each entry of {@code calls} for one callee. */
        int[] fanOuts(Edge edge) {
            int[] sizes = new int[inTurn ? edge.turns() : Math.min(1, edge.count())];
            for (int call = 0; call < edge.count(); call++) {
                sizes[call % sizes.length]++;
            }
            return sizes;
        }
    }

    Order order() {
        double measured = 0;
        double together = 0;
        for (Request request : timed) {
            List<Request> calls = simulatedCalls(request);
            measured += waited(calls, call -> 1);
            long longest = 0;
            for (Request call : calls) {
                longest = Math.max(longest, call.end - call.start);
            }
            together += longest;
        }
        double inTurn = edges.values().stream()
                .filter(edge -> edge.count() > 0)
                .mapToDouble(edge -> edge.waited)
                .sum();
        return new Order(
                inTurn - measured < measured - together,
                Math.min(inTurn - measured, measured - together) > measured / 10);
    }

    /** Returns how long a timed request waited for the calls that are simulated, in nanoseconds. */
    double waited(Request request) {
        return waited(simulatedCalls(request), call -> edges.get(call.service).simulated());
    }

    /** Returns the time during which any of these calls was open. */
    private static double waited(List<Request> calls, ToDoubleFunction<Request> weight) {
        double sum = 0;
        long until = 0;
        for (Request call : calls) {
            sum += weight.applyAsDouble(call) * (double) Math.max(0, call.end - Math.max(until, call.start));
            until = Math.max(until, call.end);
        }
        return sum;
    }

    private List<Request> simulatedCalls(Request request) {
        List<Request> calls = new ArrayList<>(request.calls);
        calls.removeIf(call -> edges.get(call.service).count() == 0);
        return calls;
    }

    /** Returns the most calls that followed each other. They may overlap by a tenth, as rounded times do. */
    private static int rounds(List<Request> calls) {
        int rounds = 0;
        long free = 0;
        for (Request call : calls) {
            long end = call.end - (call.end - call.start) / 10;
            rounds += call.start >= free ? 1 : 0;
            free = call.start >= free ? end : Math.min(free, end);
        }
        return rounds;
    }
}
