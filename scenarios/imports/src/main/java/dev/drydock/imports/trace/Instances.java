package dev.drydock.imports.trace;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The servers of a service: its instances, or the addresses that clients call if it has no spans. */
final class Instances {
    private final Spans spans;

    /** Requests in the order of their start, by the hash of their instance, which is 0 if it has no name. */
    private final Map<Integer, List<Request>> served;

    Instances(TracedService service, Spans spans) {
        this.spans = spans;
        this.served = service.requests.stream()
                .filter(request -> !service.instrumented || service.equals(spans.service[request.span]))
                .sorted(Comparator.comparingLong(this::start).thenComparingLong(this::endOfWork))
                .collect(Collectors.groupingBy(
                        request -> (service.instrumented ? spans.instance : spans.address)[request.span]));
    }

    boolean named() {
        return !served.isEmpty() && !served.containsKey(0);
    }

    /**
     * Returns their mean number at a time, so that a replaced one counts once. An instance is taken to outlive its requests by
     * five times their mean distance, and one with few requests to be there throughout.
     */
    long count() {
        var all = served.values().stream()
                .flatMap(List::stream)
                .mapToLong(this::start)
                .summaryStatistics();
        double sum = 0;
        for (List<Request> one : served.values()) {
            double share = (start(one.getLast()) - start(one.getFirst()) + 1.0) / (all.getMax() - all.getMin() + 1.0);
            sum += one.size() < 10 ? 1 : Math.min(1, share * (1 + 5.0 / one.size()));
        }
        return Math.max(1, Math.round(sum));
    }

    /** Returns a lower bound on the threads of one: a request that overtakes n others needs n + 1 of them. */
    int leastThreads() {
        return 1 + served.values().stream().mapToInt(this::mostOvertaken).max().orElse(0);
    }

    private int mostOvertaken(List<Request> requests) {
        long[] ends = requests.stream()
                .filter(request -> request.sound)
                .mapToLong(this::endOfWork)
                .toArray();
        long[] sorted = Arrays.stream(ends).sorted().toArray();
        // A Fenwick tree of the earlier requests, the last to end first.
        int[] earlier = new int[ends.length + 1];
        int most = 0;
        for (long end : ends) {
            int rank = ends.length - Arrays.binarySearch(sorted, end);
            int overtaken = 0;
            for (int i = rank - 1; i > 0; i -= i & -i) {
                overtaken += earlier[i];
            }
            for (int i = rank; i < earlier.length; i += i & -i) {
                earlier[i]++;
            }
            most = Math.max(most, overtaken);
        }
        return most;
    }

    private long start(Request request) {
        return spans.start[request.span];
    }

    private long endOfWork(Request request) {
        return request.calls.isEmpty() ? spans.end[request.span] : request.calls.getFirst().start;
    }
}
