package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.live.outcome.TrialData.Server;
import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measures;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.course.CallStats;
import dev.drydock.record.course.Completeness;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.record.course.Utilisation;
import dev.drydock.record.course.Window;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** The measures of one service. */
final class ServiceOutcome {
    private final Served served;
    private final CounterTotals counts;
    private final Window window;
    private final String prefix;
    private final ServiceStats stats;
    private final CallStats calls;
    private final boolean hasServerTimes;
    private final ServerHistory history;

    /** The time of the step that is being replayed. */
    private long now;

    /**
     * The beginning or the end of a request, or, without a request, of the measured period. The rank orders steps at
     * the same time.
     */
    private record Step(long time, int rank, Request request) {
        static final int MARK = 0;
        static final int BEGIN = 1;
        static final int END = 2;
    }

    /**
     * @param prefix of the names of measures: empty, or the service's name and a dot
     * @param histories of all services, by name
     * @param groupInTrouble true if the group could not answer when the load ended
     */
    ServiceOutcome(
            Served served,
            CounterTotals counts,
            TrialData data,
            String prefix,
            Map<String, ServerHistory> histories,
            boolean groupInTrouble) {
        this.served = served;
        this.counts = counts;
        this.window = data.window();
        this.prefix = prefix;
        this.hasServerTimes = !wasPaused(served, data.actions());
        this.history = histories.get(served.service());
        this.stats = new ServiceStats(window);
        this.calls = new CallStats(window);
        if (served.calls().toGroup()) {
            stats.watchOutages();
        }
        stats.hasClients(served.clients());
        stats.watchServers(this::atServers);
        stats.markStateAtEnd(endsFaulty(served, data, histories, groupInTrouble), false);
        steps().forEach(this::replay);
        calls.wasted(Math.round(growth(process -> isServer(process) || isBalancer(process), CounterReading.WASTED)));
    }

    /** Returns true if a server of a service, or a server or group that it needs, did not answer or was slowed when the load ended. */
    private static boolean endsFaulty(
            Served served, TrialData data, Map<String, ServerHistory> histories, boolean groupInTrouble) {
        long end = data.window().endNanos();
        List<String> callees = served.calls().needed();
        return histories
                        .get(served.service())
                        .any(state -> !state.isInService() || state == ServerState.SLOWED, end, end)
                || (groupInTrouble && served.calls().made().stream().anyMatch(MadeCall.ToGroup.class::isInstance))
                || data.services().stream()
                        .anyMatch(other -> callees.contains(other.service())
                                && endsFaulty(other, data, histories, groupInTrouble));
    }

    /** Returns how the load leaves it; empty if a server answers. */
    Optional<Ending> ending(List<ControllerAction> actions) {
        long end = window.endNanos();
        if (IntStream.range(0, served.servers().size()).anyMatch(server -> answers(server, end))) {
            return Optional.empty();
        }
        boolean passing = actions.stream()
                .anyMatch(action -> action.what() == ControllerAction.What.RECOVERING
                        && action.text().equals(served.service()));
        return Optional.of(Completeness.lacking(served.service(), Completeness.NO_SERVER, passing));
    }

    private boolean answers(int server, long time) {
        return history.during(server, time, time).stream().allMatch(ServerState::isInService);
    }

    /** Returns the number of requests at the servers that answer, whether or not their callers still wait. */
    private long atServers() {
        return Math.round(IntStream.range(0, served.servers().size())
                .filter(server -> answers(server, now))
                .mapToDouble(server -> counts.held(served.servers().get(server).process(), now))
                .sum());
    }

    /** The counters of a paused server stand still, and it notices closed connections only afterwards. */
    private static boolean wasPaused(Served served, List<ControllerAction> actions) {
        return actions.stream()
                .filter(action -> action.what() == ControllerAction.What.PAUSED)
                .anyMatch(action -> served.servers().stream()
                        .anyMatch(server -> server.process().equals(action.subject())));
    }

    /** A server cannot tell how long a request had waited for it to thaw. */
    private boolean hasWaits() {
        return !history.any(ServerState.FROZEN::equals, window.warmupNanos(), window.endNanos());
    }

    /** Returns a sentence if measures are missing because of a fault. */
    Optional<String> note() {
        return hasServerTimes
                ? Optional.empty()
                : Optional.of(
                        "A server of " + served.service() + " was frozen, so " + (hasWaits() ? "" : "waiting time, ")
                                + "utilisation, imbalance and wasted work are not measured.");
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        steps.add(new Step(window.warmupNanos(), Step.MARK, null));
        steps.add(new Step(window.endNanos(), Step.MARK, null));
        for (Request request : served.requests()) {
            steps.add(new Step(request.arrivedNanos(), Step.BEGIN, request));
            if (request.endedNanos() != Long.MAX_VALUE) {
                steps.add(new Step(request.endedNanos(), Step.END, request));
            }
        }
        steps.sort(Comparator.comparingLong(Step::time).thenComparingInt(Step::rank));
        return steps;
    }

    private void replay(Step step) {
        now = step.time();
        Request request = step.request();
        switch (step.rank()) {
            case Step.BEGIN -> {
                stats.began(now);
                if (request.endedNanos() == Long.MAX_VALUE) {
                    stats.unanswered(now, request.patienceNanos());
                    // A stop leaves the number of attempts unknown.
                    calls.unanswered(now, Math.max(1, request.attempts()));
                }
            }
            case Step.END -> {
                calls.ended(request.arrivedNanos(), request.attempts(), request.ended());
                stats.ended(now, request.arrivedNanos(), request.waitedNanos(), request.ended());
            }
            default -> mark();
        }
    }

    private void mark() {
        double busy = counts.sum(this::isServer, CounterReading.BUSY, now);
        long openings = events(CounterReading.BREAKER_OPENINGS, now);
        if (now == window.endNanos()) {
            stats.markEnd(now);
            calls.markEnd(busy, openings);
        } else {
            stats.markWarmup(now);
            calls.markWarmup(busy, openings);
        }
    }

    /** Returns its faults and spikes that were over by the end of the load. */
    List<FaultBand> passing() {
        return served.passing().apply(stats::fallsShortOf);
    }

    /** @param passing the faults and spikes of the whole trial that can explain a backlog */
    void measure(Map<String, Double> measures, List<FaultBand> passing) {
        stats.measure(prefix, measures);
        stats.measureRecovery(prefix, measures);
        boolean overloaded = stats.backlogGrows(true) && !stats.isExplainedBy(passing);
        measures.replace(prefix + Measures.OVERLOADED, overloaded ? 1.0 : 0.0);
        if (overloaded) {
            measures.replace(prefix + Measures.RECOVERED, 0.0);
        }
        if (!hasWaits()) {
            measures.keySet().removeIf(name -> name.startsWith(prefix + Measures.WAIT + "."));
        }
        calls.measure(prefix, measures);
        if (!hasServerTimes || !counts.knows(this::isServer, CounterReading.WASTED)) {
            measures.remove(prefix + Measures.WASTED_WORK);
        }
        if (!counts.knows(this::isBalancer, CounterReading.BREAKER_OPENINGS)) {
            measures.remove(prefix + Measures.BREAKER_OPENINGS);
        }
        if (hasServerTimes && counts.knows(this::isServer, CounterReading.BUSY)) {
            Utilisation busyness = busyness();
            measures.put(prefix + Measures.UTILISATION, busyness.utilisation());
            busyness.imbalance().ifPresent(value -> measures.put(prefix + Measures.IMBALANCE, value));
        }
        if (counts.knows(this::isBalancer, CounterReading.EJECTIONS)) {
            measures.put(prefix + Measures.EJECTIONS, (double) (events(CounterReading.EJECTIONS, window.endNanos())
                    - events(CounterReading.EJECTIONS, window.warmupNanos())));
        }
        if (counts.knows(this::isBalancer, CounterReading.PANIC)) {
            double panic = growth(this::isBalancer, CounterReading.PANIC);
            measures.put(prefix + Measures.PANIC, panic / served.balancers().size() / span());
        }
        double picks = growth(this::isBalancer, CounterReading.PICKS);
        if (counts.knows(this::isBalancer, CounterReading.CROSSED) && picks > 0) {
            measures.put(prefix + Measures.CROSSED, growth(this::isBalancer, CounterReading.CROSSED) / picks);
        }
        long arrived = served.requests().stream().filter(this::isMeasured).count();
        if (counts.knows(this::isBalancer, CounterReading.PROBES) && arrived > 0) {
            measures.put(prefix + Measures.PROBES, growth(this::isBalancer, CounterReading.PROBES) / arrived);
        }
    }

    void censored(Map<String, Double> times) {
        stats.censored(prefix, times);
    }

    void record(Map<String, RequestCauses> causes, Recording recording) {
        causes.get(served.service())
                .record(served.requests().stream().filter(this::isMeasured).toList(), prefix, recording);
        stats.record(served.service(), prefix, served.offered(), recording);
    }

    void latencies(SortedMap<String, Histogram> latencies) {
        latencies.put(prefix + Measures.SOJOURN, stats.sojourn());
        if (hasWaits()) {
            latencies.put(prefix + Measures.WAIT, stats.waiting());
        }
    }

    List<SeriesPoint> series() {
        return stats.series(window.endNanos());
    }

    List<ServerLoad> loads() {
        List<ServerLoad> loads = new ArrayList<>();
        if (!hasServerTimes || !counts.knows(this::isServer, CounterReading.BUSY)) {
            return loads;
        }
        Utilisation busyness = busyness();
        for (int number = 0; number < served.servers().size(); number++) {
            Predicate<String> it = served.servers().get(number).process()::equals;
            loads.add(new ServerLoad(
                    served.service(),
                    "s" + (number + 1),
                    Math.round(growth(it, CounterReading.REQUESTS)),
                    busyness.utilisation(number),
                    growth(it, CounterReading.PRESENT) / span()));
        }
        return loads;
    }

    private Utilisation busyness() {
        double[] busy = served.servers().stream()
                .mapToDouble(server -> growth(server.process()::equals, CounterReading.BUSY))
                .toArray();
        return new Utilisation(
                busy, served.servers().stream().mapToInt(Server::cores).toArray(), span());
    }

    private long span() {
        return window.endNanos() - window.warmupNanos();
    }

    private boolean isMeasured(Request request) {
        return request.arrivedNanos() >= window.warmupNanos() && request.arrivedNanos() < window.endNanos();
    }

    /** Returns the increase of a counter between the end of the warm-up and the end of the load. */
    private double growth(Predicate<String> processes, String counter) {
        return counts.sum(processes, counter, window.endNanos()) - counts.sum(processes, counter, window.warmupNanos());
    }

    /** Returns how many events the balancers had counted at a time: a whole number, also between two readings. */
    private long events(String counter, long time) {
        return Math.round(counts.sum(this::isBalancer, counter, time));
    }

    private boolean isServer(String process) {
        return served.servers().stream().anyMatch(server -> server.process().equals(process));
    }

    private boolean isBalancer(String process) {
        return served.balancers().contains(process);
    }
}
