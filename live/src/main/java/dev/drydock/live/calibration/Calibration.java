package dev.drydock.live.calibration;

import dev.drydock.live.plan.Delays;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Fits the keys of a scenario that describe disks, processors, network and services to the measurements of a live run.
 */
public final class Calibration {
    /** Minimum number of measured durations for fitting a distribution. */
    static final int FEWEST = 20;

    /** Minimum number of container starts for fitting their duration. */
    static final int FEWEST_STARTS = 3;

    private final LiveRecord live;
    private final Given given;
    private final List<Entry> entries = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    /**
     * What the scenario of the run specifies.
     *
     * @param jitter added to every message's latency in addition to the topology's; empty for none
     * @param services whose work may be fitted, with the speed of each server by its process's name, such as {@code
     *     api-s2}
     */
    public record Given(Optional<Delays> jitter, Map<String, Map<String, Double>> services) {}

    /**
     * One fitted key of a scenario.
     *
     * @param path such as {@code nodes.disk.sync}
     * @param about what was measured, a sentence without its end
     * @param value as written in a scenario
     * @param fitted the distributions that were tried, if single durations were measured
     */
    public record Entry(String path, String about, Object value, Optional<Fitted> fitted) {}

    /** A load to which costs were fitted, as it was measured and as it is simulated with them. */
    public record Check(String label, Performance measured, Performance simulated) {}

    /**
     * The fitted keys.
     *
     * @param missing which keys could not be fitted and why; whole sentences
     */
    public record Result(List<Entry> entries, List<String> missing, List<Check> checks) {
        public Result {
            entries = List.copyOf(entries);
            missing = List.copyOf(missing);
            checks = List.copyOf(checks);
        }
    }

    private Calibration(LiveRecord live, Given given) {
        this.live = live;
        this.given = given;
    }

    /** Fits all keys for which the record has durations. */
    public static Result of(LiveRecord live, Given given) {
        return new Calibration(live, given).result(new Result(List.of(), List.of(), List.of()));
    }

    /** Fits the costs of a group too. With a single load, the times that Drydock's own nodes take of their steps are used instead. */
    public static Result of(LiveRecord live, Given given, GroupCalibration group) {
        boolean timedSteps =
                PooledDurations.of(live.sampled(), Kind.STEP_REQUEST).isPresent();
        return new Calibration(live, given)
                .result(timedSteps && !group.hasSeveralLoads() ? group.unfitted() : group.fit(given.jitter()));
    }

    private Result result(Result costs) {
        entries.addAll(costs.entries());
        missing.addAll(costs.missing());
        if (entries.isEmpty()) {
            jitter();
            plain("nodes.disk.sync", Kind.DISK_SYNC, "journal syncs", FEWEST);
            plain("nodes.cpu.perMessage", Kind.STEP_MESSAGE, "protocol steps for messages", FEWEST);
            plain("nodes.cpu.perRequest", Kind.STEP_REQUEST, "protocol steps for requests", FEWEST);
        }
        starts();
        given.services().forEach(this::service);
        return new Result(entries, missing, costs.checks());
    }

    private void plain(String path, Kind kind, String about, int fewest) {
        fit(path, PooledDurations.of(live.sampled(), kind), about, fewest);
    }

    /**
     * Fits the duration of starts. Single starts are what a model needs; if there are too few, the simultaneous starts
     * of all processes are added.
     */
    private void starts() {
        String about = "container starts, until the process was ready";
        Optional<PooledDurations> alone = PooledDurations.of(live.sampled(), Kind.START);
        if (alone.filter(times -> times.count() >= FEWEST_STARTS).isPresent()) {
            fit("nodes.cpu.start", alone, about, FEWEST_STARTS);
            return;
        }
        List<Sampled> all = live.sampled().stream()
                .filter(each -> each.kind() == Kind.START || each.kind() == Kind.START_TOGETHER)
                .map(each -> new Sampled(Kind.START, each.subject(), each.count(), each.quantiles()))
                .toList();
        long together = PooledDurations.of(live.sampled(), Kind.START_TOGETHER)
                .map(PooledDurations::count)
                .orElse(0L);
        fit(
                "nodes.cpu.start",
                PooledDurations.of(all, Kind.START),
                together == 0 ? about : about + " (" + together + " of them started at the same time)",
                FEWEST_STARTS);
    }

    private void fit(String path, Optional<PooledDurations> times, String about, int fewest) {
        long count = times.map(PooledDurations::count).orElse(0L);
        if (count < fewest) {
            missing.add(path + " is not in the model: fitting it needs at least " + fewest + " " + about
                    + ", but the run has " + (count == 0 ? "none" : count) + ".");
        } else {
            Fitted fitted = Fit.of(times.orElseThrow());
            entries.add(new Entry(path, about, fitted.chosen().value(), Optional.of(fitted)));
        }
    }

    /**
     * Fits the latency of messages beyond the delay that the transport adds on purpose, which the topology already
     * contains: the real network and the processing at both ends. For each link the two distributions are measured, not
     * the difference for each message; it is computed quantile by quantile, which is exact if one of them hardly
     * varies. The scenario's own jitter is added, because the fitted one replaces it.
     */
    private void jitter() {
        List<Sampled> beyond = new ArrayList<>();
        for (Sampled way : live.sampled()) {
            if (way.kind() == Kind.ONE_WAY && way.count() > 0) {
                Optional<PooledDurations> whole = PooledDurations.of(List.of(way), Kind.ONE_WAY);
                Optional<PooledDurations> added =
                        PooledDurations.of(live.sampled(), Kind.DELAY_ADDED, way.subject()::equals);
                whole.ifPresent(all -> beyond.add(difference(way, all, added)));
            }
        }
        fit(
                "network.jitter",
                PooledDurations.of(withOwnJitter(beyond), Kind.ONE_WAY),
                "message latencies without the delay added on purpose",
                FEWEST);
    }

    private static Sampled difference(Sampled way, PooledDurations whole, Optional<PooledDurations> added) {
        int points = 400;
        List<Long> quantiles = new ArrayList<>();
        for (int i = 0; i <= points; i++) {
            double share = (double) i / points;
            double more = whole.quantile(share)
                    - added.map(each -> each.quantile(share)).orElse(0.0);
            quantiles.add(Math.max(0, Math.round(more)));
        }
        return new Sampled(
                way.kind(),
                way.subject(),
                way.count(),
                quantiles.stream().sorted().toList());
    }

    private List<Sampled> withOwnJitter(List<Sampled> beyond) {
        if (given.jitter().isEmpty() || given.jitter().get().isNone()) {
            return beyond;
        }
        SplittableRandom random = new SplittableRandom(1);
        return beyond.stream()
                .map(way -> new Sampled(
                        way.kind(),
                        way.subject(),
                        way.count(),
                        way.quantiles().stream()
                                .map(each -> each + given.jitter().get().sample(random::nextDouble))
                                .sorted()
                                .toList()))
                .toList();
    }

    private void service(String name, Map<String, Double> speeds) {
        List<Sampled> work = live.sampled().stream()
                .filter(each -> each.kind() == Kind.WORK && speeds.containsKey(each.subject()))
                .map(each -> each.stretched(speeds.get(each.subject())))
                .toList();
        fit(
                "services." + name + ".work",
                PooledDurations.of(work, Kind.WORK),
                "service times of requests, on a core of speed 1",
                FEWEST);
        List<Sampled> proxies = live.sampled().stream()
                .filter(each -> each.kind() == Kind.PROXY && each.subject().matches(Pattern.quote(name) + "-b\\d+"))
                .map(each -> each.stretched(0.5))
                .toList();
        fit(
                "services." + name + ".balancer.latency",
                PooledDurations.of(proxies, Kind.PROXY),
                "delays of requests in balancers, half for each direction",
                FEWEST);
    }
}
