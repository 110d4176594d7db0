package dev.drydock.live.calibration;

import dev.drydock.live.plan.Delays;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.apache.commons.math3.stat.StatUtils;

/**
 * Fits the keys of a scenario that describe disks, processors, network and services to the measurements of a live run.
 */
public final class Calibration {
    /** Minimum number of measured durations for fitting a distribution. */
    static final int FEWEST = 20;

    /** Minimum number of container starts for fitting their duration. */
    static final int FEWEST_STARTS = 3;

    /** A larger share of the work is named if it was not timed. */
    private static final double NOTABLE = 0.05;

    private final List<Sampled> sampled;
    private final LiveOverheads overheads;
    private final boolean estimated;
    private final Given given;
    private final List<Entry> entries = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    /**
     * What the scenario of the run specifies.
     *
     * @param jitter added to every message's latency in addition to the topology's; empty for none
     * @param stretched true for the durations of a node or a link that a fault made longer
     * @param swept the keys that variants set
     * @param parts for a kind of duration, a key of the scenario that already describes a part of it
     * @param group true if it has a group of nodes
     * @param preset true if the nodes have the costs of a preset, which any fitted cost turns off
     */
    public record Given(
            Optional<Delays> jitter,
            List<Service> services,
            Predicate<Sampled> stretched,
            List<String> swept,
            Map<Kind, String> parts,
            boolean group,
            boolean preset) {}

    /**
     * A service as its scenario has it.
     *
     * @param work empty if a trace contains it
     * @param meanWork in nanoseconds, including work that is too rare for those quantiles
     * @param meanSquare of the work, likewise
     * @param latency between a balancer and a server
     * @param holdsRequests true if requests can wait in its balancers
     */
    public record Service(
            String name,
            Optional<Delays> work,
            double meanWork,
            double meanSquare,
            Optional<Delays> latency,
            Optional<Delays> betweenZones,
            boolean holdsRequests) {}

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

    private Calibration(LiveRecord live, LiveOverheads overheads, boolean estimated, Given given) {
        this.estimated = estimated;
        this.overheads = overheads;
        this.sampled =
                live.sampled().stream().filter(given.stretched().negate()).toList();
        List<String> places = live.sampled().stream()
                .filter(given.stretched())
                .map(Sampled::subject)
                .distinct()
                .sorted()
                .toList();
        if (!places.isEmpty()) {
            missing.add("The fit leaves out the times that a fault increased at " + ListText.of(places, "and")
                    + ", because the simulation applies that fault too. To fit them, measure without the fault.");
        }
        this.given = given;
    }

    /** Fits all keys for which the record has durations. */
    public static Result of(LiveRecord live, LiveOverheads overheads, Given given) {
        return new Calibration(live, overheads, false, given).result(new Result(List.of(), List.of(), List.of()));
    }

    /**
     * Fits the costs of a group too. With a single load, the times that Drydock's own nodes take of their steps are used instead.
     *
     * @param estimated true if the overheads were not measured
     */
    public static Result of(
            LiveRecord live, LiveOverheads overheads, boolean estimated, Given given, GroupCalibration group) {
        boolean timedSteps =
                PooledDurations.of(live.sampled(), Kind.STEP_REQUEST).isPresent();
        return new Calibration(live, overheads, estimated, given)
                .result(timedSteps && !group.hasSeveralLoads() ? group.unfitted() : group.fit(given.jitter()));
    }

    private Result result(Result costs) {
        List<String> swept =
                costs.entries().stream().map(Entry::path).filter(this::isSwept).toList();
        if (!swept.isEmpty()) {
            missing.add("The group's costs are not fitted to its counters."
                    + " They are valid only together, but the sweep sets "
                    + ListText.of(swept, "and") + ". Sweep only the load.");
            return result(new Result(List.of(), List.of(), List.of()));
        }
        entries.addAll(costs.entries());
        missing.addAll(costs.missing());
        if (entries.isEmpty() && given.group()) {
            jitter();
            nodeCosts();
        }
        starts();
        given.services().forEach(this::service);
        for (Entry entry : List.copyOf(entries)) {
            if (isSwept(entry.path())) {
                entries.remove(entry);
                missing.add(entry.path() + " is not in the model, because the sweep sets it.");
            } else if (entry.path().equals("network.jitter") && given.parts().containsKey(Kind.ONE_WAY)) {
                missing.add("The fitted network.jitter does not apply to "
                        + given.parts().get(Kind.ONE_WAY) + ", so these links are too fast in the simulation.");
            }
            if (entry.path().equals("network.jitter") && given.parts().containsKey(Kind.DELAY_ADDED)) {
                missing.add("The fault " + given.parts().get(Kind.DELAY_ADDED)
                        + " multiplies the fitted network.jitter too, so it is too strong in the simulation.");
            }
        }
        return new Result(entries, missing, costs.checks());
    }

    private boolean isSwept(String path) {
        return given.swept().stream().anyMatch(key -> (key + ".").startsWith(path + ".") || path.startsWith(key + "."));
    }

    private void nodeCosts() {
        int before = entries.size();
        plain("nodes.disk.sync", Kind.DISK_SYNC, "journal syncs");
        plain("nodes.cpu.perMessage", Kind.STEP_MESSAGE, "protocol steps for messages");
        plain("nodes.cpu.perRequest", Kind.STEP_REQUEST, "protocol steps for requests");
        List<Entry> fitted = entries.subList(before, entries.size());
        if (given.preset()
                && fitted.stream().filter(entry -> !isSwept(entry.path())).count() < 3) {
            fitted.forEach(entry -> missing.add(entry.path()
                    + " is not in the model, because it would turn off the preset's costs that were not fitted."));
            fitted.clear();
        }
    }

    private void plain(String path, Kind kind, String about) {
        if (given.parts().containsKey(kind)) {
            missing.add(path + " is not in the model, because the measured time includes "
                    + given.parts().get(kind)
                    + ", which would count twice. Measure without that key, or at two loads.");
        } else {
            fit(path, PooledDurations.of(sampled, kind), about, FEWEST);
        }
    }

    /**
     * Fits the duration of starts. Single starts are what a model needs; if there are too few, the simultaneous starts
     * of all processes are added.
     */
    private void starts() {
        String about = "start-up times";
        Optional<PooledDurations> alone = PooledDurations.of(sampled, Kind.START);
        if (alone.filter(times -> times.count() >= FEWEST_STARTS).isPresent()) {
            fit("nodes.cpu.start", alone, about, FEWEST_STARTS);
            return;
        }
        List<Sampled> all = sampled.stream()
                .filter(each -> each.kind() == Kind.START || each.kind() == Kind.START_TOGETHER)
                .map(each -> new Sampled(Kind.START, each.subject(), each.count(), each.quantiles()))
                .toList();
        long together = PooledDurations.of(sampled, Kind.START_TOGETHER)
                .map(PooledDurations::count)
                .orElse(0L);
        fit(
                "nodes.cpu.start",
                PooledDurations.of(all, Kind.START),
                together == 0 ? about : about + " (" + together + " from simultaneous starts)",
                FEWEST_STARTS);
    }

    private void fit(String path, Optional<PooledDurations> times, String about, int fewest) {
        fit(path, times.map(PooledDurations::count).orElse(0L), about, fewest, () -> Fit.of(times.orElseThrow()));
    }

    /** Fits a delay that was measured beyond the scenario's own, which the fitted one replaces and so must include. */
    private void fitSum(String path, Optional<PooledDurations> beyond, Optional<Delays> own, String about) {
        long count = beyond.map(PooledDurations::count).orElse(0L);
        fit(
                path,
                count,
                about,
                FEWEST,
                () -> own.isEmpty()
                        ? Fit.of(beyond.orElseThrow())
                        : Fit.of(own.get(), beyond.orElseThrow().shuffled(), count));
    }

    private void fit(String path, long count, String about, int fewest, Supplier<Fitted> fit) {
        if (count < fewest) {
            missing.add(path + " is not in the model. Fitting it needs at least " + fewest + " " + about
                    + ", but the run has " + (count == 0 ? "none" : count) + " that can be used.");
        } else {
            Fitted fitted = fit.get();
            entries.add(new Entry(path, about, fitted.chosen().value(), Optional.of(fitted)));
        }
    }

    /**
     * Fits the latency of messages beyond the delay that the transport adds on purpose, which the topology already
     * contains: the real network and the processing at both ends. For each link the two distributions are measured, not
     * the difference for each message; it is computed quantile by quantile, which is exact if one of them hardly
     * varies.
     */
    private void jitter() {
        if (given.parts().containsKey(Kind.DELAY_ADDED)) {
            missing.add("network.jitter is not in the model, because the fault "
                    + given.parts().get(Kind.DELAY_ADDED) + " would multiply the measured overhead too.");
            return;
        }
        List<Sampled> beyond = new ArrayList<>();
        for (Sampled way : sampled) {
            if (way.kind() == Kind.ONE_WAY && way.count() > 0) {
                Optional<PooledDurations> whole = PooledDurations.of(List.of(way), Kind.ONE_WAY);
                Optional<PooledDurations> added = PooledDurations.of(sampled, Kind.DELAY_ADDED, way.subject()::equals);
                // Without its sender's timings, a link's planned delay is unknown.
                whole.ifPresent(all -> added.ifPresent(planned -> beyond.add(difference(way, all, planned))));
            }
        }
        fitSum(
                "network.jitter",
                PooledDurations.of(beyond, Kind.ONE_WAY),
                given.jitter(),
                "message latencies without the injected delay");
    }

    private static Sampled difference(Sampled way, PooledDurations whole, PooledDurations added) {
        int points = 400;
        List<Long> quantiles = new ArrayList<>();
        for (int i = 0; i <= points; i++) {
            double share = (double) i / points;
            double more = whole.quantile(share) - added.quantile(share);
            quantiles.add(Math.max(0, Math.round(more)));
        }
        return new Sampled(
                way.kind(),
                way.subject(),
                way.count(),
                quantiles.stream().sorted().toList());
    }

    private void work(Service service) {
        String path = "services." + service.name() + ".work";
        if (service.work().isEmpty()) {
            missing.add(path + " is not in the model, because the trace contains the work of each request.");
            return;
        }
        Delays own = service.work().get();
        long[] sizes = own.quantiles();
        double[] kept = Arrays.stream(sizes).asDoubleStream().toArray();
        if (!isNear(StatUtils.mean(kept), service.meanWork(), 2 * Fit.SAME_MEAN)
                || !isNear(Fit.meanSquare(kept), service.meanSquare(), Fit.SAME_WAIT)) {
            missing.add(path
                    + " is not in the model, because a fit would lose its rarest requests, which matter for queues.");
            return;
        }
        WorkOverheads measured = new WorkOverheads(overheads, service.name());
        long count = measured.count();
        fit(path, count, "service times", FEWEST, () -> {
            Fitted fitted = Fit.of(own, measured.of(sizes), count);
            // An estimate compares two samples of the work, so it is as uncertain as their means.
            return estimated
                    ? fitted.alsoVarying(Math.sqrt(StatUtils.variance(kept)) / Math.max(1, StatUtils.mean(kept)))
                    : fitted;
        });
        if (count >= FEWEST && !isSwept(path) && measured.untimed(sizes) > NOTABLE) {
            missing.add(String.format(
                    Locale.ROOT,
                    "Of %s, %.0f %% is in requests of sizes that were never timed. They get the overhead of the nearest size.",
                    path,
                    100 * measured.untimed(sizes)));
        }
    }

    private void service(Service service) {
        work(service);
        String name = service.name();
        if (service.holdsRequests()) {
            missing.add("The delays of services." + name + ".balancer are not in the model, because the measured time"
                    + " includes the wait in caller.limit.queue, which would count twice. Measure without that key.");
            return;
        }
        List<Sampled> proxies = sampled.stream()
                .filter(each -> each.kind() == Kind.PROXY && each.subject().matches(Pattern.quote(name) + "-b\\d+"))
                .map(each -> each.stretched(0.5))
                .toList();
        Optional<PooledDurations> beyond = PooledDurations.of(proxies, Kind.PROXY);
        String about = "one-way balancer delays";
        fitSum("services." + name + ".balancer.latency", beyond, service.latency(), about);
        if (service.betweenZones().isPresent()) {
            fitSum("services." + name + ".balancer.betweenZones", beyond, service.betweenZones(), about);
        }
    }

    private static boolean isNear(double value, double wanted, double share) {
        return Math.abs(value - wanted) <= share * value;
    }
}
