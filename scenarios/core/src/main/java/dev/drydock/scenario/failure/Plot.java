package dev.drydock.scenario.failure;

import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Everything that a reduction changes in a scenario. Requests and faults are in the order of their times.
 *
 * @param seed of the run
 * @param trial the one of that run that is meant, from 1
 * @param plain the keys of {@link StoryFile#settings} that have their plain values
 */
record Plot(long seed, int trial, int nodes, List<PlotRequest> requests, List<PlotFault> faults, List<String> plain) {
    static final long MILLI = 1_000_000;

    /** A gap that is short, and still lets a message and its answer pass in most networks. */
    static final long PAUSE = 100 * MILLI;

    Plot seeded(long otherSeed) {
        return new Plot(otherSeed, 1, nodes, requests, faults, plain);
    }

    Plot plainIn(List<String> keys) {
        return new Plot(
                seed,
                trial,
                nodes,
                requests,
                faults,
                Stream.concat(plain.stream(), keys.stream()).distinct().toList());
    }

    private Plot with(List<PlotRequest> otherRequests, List<PlotFault> otherFaults) {
        return new Plot(seed, trial, nodes, otherRequests, otherFaults, plain);
    }

    /** Returns it without these requests and faults. */
    Plot without(List<?> some) {
        List<PlotRequest> otherRequests = new ArrayList<>(requests);
        List<PlotFault> otherFaults = new ArrayList<>(faults);
        for (Object each : some) {
            if (each instanceof PlotRequest request) {
                otherRequests.remove(request);
            } else if (each instanceof PlotFault fault) {
                otherFaults.remove(fault);
            }
        }
        return with(otherRequests, otherFaults);
    }

    Plot onlyRequests(Predicate<PlotRequest> kept) {
        return with(requests.stream().filter(kept).toList(), faults);
    }

    Plot onlyFaults(Predicate<PlotFault> kept) {
        return with(requests, faults.stream().filter(kept).toList());
    }

    Plot changing(UnaryOperator<PlotRequest> change) {
        return with(requests.stream().map(change).toList(), faults);
    }

    /** Returns it without what begins after a time. Faults that would end later end then. */
    Plot until(long last) {
        return onlyRequests(request -> request.at() <= last)
                .onlyFaults(fault -> fault.at() < last)
                .moved(time -> Math.min(time, last));
    }

    /** Returns it with the values 1, 2, 3 and so on. Equal values stay equal. */
    Plot numbered() {
        Map<String, String> numbers = new HashMap<>();
        return changing(request ->
                request.renamed(value -> numbers.computeIfAbsent(value, any -> Integer.toString(numbers.size() + 1))));
    }

    /** Returns it with every time rounded up to a multiple of a unit. */
    Plot rounded(long unit) {
        return moved(time -> roundedUp(time, unit));
    }

    /** Returns it with no gap longer than this between two of its times, or before the first. */
    Plot tightened(long longest) {
        return regapped((place, gap) -> Math.min(roundedUp(gap, MILLI), longest));
    }

    /** Returns it with no gap longer than this, and with the shorter gaps exactly as they are. */
    Plot capped(long longest) {
        return regapped((place, gap) -> Math.min(gap, longest));
    }

    /** Returns true if a request follows another within a {@link #PAUSE}. */
    boolean hasCloseRequests() {
        return IntStream.range(1, requests.size())
                .anyMatch(i -> requests.get(i).at() - requests.get(i - 1).at() < PAUSE);
    }

    /** Returns it with a short gap before one of its {@link #times}, given by its position. */
    Plot tightenedBefore(int position) {
        return regapped((place, gap) -> place == position ? Math.min(gap, PAUSE) : gap);
    }

    private Plot regapped(LongBinaryOperator gap) {
        Map<Long, Long> moved = new HashMap<>();
        long old = 0;
        long now = 0;
        for (long time : times()) {
            now += gap.applyAsLong(moved.size(), time - old);
            old = time;
            moved.put(time, now);
        }
        return moved(moved::get);
    }

    private Plot moved(LongUnaryOperator time) {
        return with(
                requests.stream()
                        .map(request ->
                                new PlotRequest(time.applyAsLong(request.at()), request.to(), request.command()))
                        .toList(),
                faults.stream().map(fault -> fault.moved(time)).toList());
    }

    /** Returns when requests are sent, and when faults begin and end. */
    SortedSet<Long> times() {
        SortedSet<Long> times = new TreeSet<>();
        requests.forEach(request -> times.add(request.at()));
        faults.forEach(fault -> times.addAll(List.of(fault.at(), fault.ends() ? fault.end() : fault.at())));
        return times;
    }

    /** Returns a duration in which all of it happens. */
    long duration() {
        return roundedUp(times().isEmpty() ? 1 : times().last() + 1, PAUSE);
    }

    /** Returns it with each node in the role of another. */
    Plot rotated(int by) {
        List<NodeId> order = new ArrayList<>(all().toList());
        Collections.rotate(order, by);
        return among(order);
    }

    /** Returns it with fewer nodes: first those that are asked, then one of each side of its faults, then others. */
    Plot shrunk(int count) {
        List<NodeId> kept = new ArrayList<>(
                requests.stream().map(PlotRequest::to).distinct().toList());
        faults.stream().flatMap(fault -> fault.groups().stream()).forEach(group -> {
            if (Collections.disjoint(group, kept)) {
                kept.add(group.getFirst());
            }
        });
        // The larger side of a partition must stay the majority.
        faults.stream()
                .flatMap(fault -> fault.groups().stream())
                .filter(group -> 2 * group.size() > nodes)
                .forEach(kept::addAll);
        return among(Stream.concat(kept.stream(), all())
                .distinct()
                .limit(count)
                .sorted()
                .toList());
    }

    private Stream<NodeId> all() {
        return IntStream.rangeClosed(1, nodes).mapToObj(NodeId::new);
    }

    /** Returns it for a group whose n1, n2 and so on are these nodes. */
    private Plot among(List<NodeId> kept) {
        return new Plot(
                seed,
                trial,
                kept.size(),
                requests.stream()
                        .filter(request -> kept.contains(request.to()))
                        .map(request -> new PlotRequest(
                                request.at(), new NodeId(kept.indexOf(request.to()) + 1), request.command()))
                        .toList(),
                faults.stream().flatMap(fault -> fault.among(kept).stream()).toList(),
                plain);
    }

    private static long roundedUp(long time, long unit) {
        return Math.ceilDiv(time, unit) * unit;
    }
}
