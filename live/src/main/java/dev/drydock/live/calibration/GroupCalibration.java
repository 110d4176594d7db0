package dev.drydock.live.calibration;

import dev.drydock.live.calibration.Calibration.Check;
import dev.drydock.live.calibration.Calibration.Entry;
import dev.drydock.live.calibration.Calibration.Result;
import dev.drydock.live.plan.Delays;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveCounters.Period;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Fits the costs of a group to what its nodes counted at several loads, and says what these could not show. */
public final class GroupCalibration {

    private static final int FEWEST_OPERATIONS = 50;

    /** With fewer of its operations done, a group's latency depends on how long the run was. */
    private static final double KEEPS_UP = 0.9;

    /** The least ratio of two loads that count as different. */
    private static final double LOADS_APART = 1.5;

    /** A cost that is uncertain by more than this factor has not been learned. */
    private static final double UNCERTAIN = 2;

    private static final double NOTICEABLE_CORES = 0.01;

    /** The share of the machine that other programs may use. */
    private static final double CALM = 0.25;

    private static final double TOLERANCE = 0.25;

    private final List<MeasuredLoad> loads = new ArrayList<>();
    private final List<String> gaps = new ArrayList<>();

    /**
     * Chooses the loads that can be fitted.
     *
     * @param command repeats the live run
     */
    public GroupCalibration(LiveCounters counters, List<Load> offered, String command) {
        if (counters.periods().isEmpty() && !offered.isEmpty()) {
            gaps.add("The group's costs are not fitted, because the run has no node counters."
                    + " Repeat it with at least 5s between the warm-up and the first fault or the end.");
            return;
        }
        offered.forEach(load -> take(load, counters));
        if (!loads.isEmpty() && !hasSeveralLoads()) {
            long rate = Math.max(100, Math.round(loads.getFirst().throughput() / 100) * 100);
            gaps.add(
                    "One load cannot separate the cost of a batch from that of an operation, so the model holds only near"
                            + " this load. Measure two: " + command + " --set 'sweep={workload.arrivals: [{poisson: "
                            + rate / 2
                            + "/s}, {closed: {clients: 256}}]}'");
        }
    }

    private void take(Load load, LiveCounters counters) {
        List<Period> steady = counters.periods().stream()
                .filter(period -> period.variant() == load.variant() && period.succeeded() >= FEWEST_OPERATIONS)
                .filter(period -> MeasuredLoad.ofLeader(period) > 0)
                .toList();
        List<Period> keptUp = steady.stream()
                .filter(period -> period.succeeded() >= KEEPS_UP * period.begun())
                .toList();
        String leftOut = "No costs are fitted to " + load.label() + ": ";
        if (steady.isEmpty()) {
            gaps.add(leftOut + "the fit needs at least " + FEWEST_OPERATIONS
                    + " operations under one leader, before the first fault. Measure for longer.");
        } else if (keptUp.isEmpty()) {
            gaps.add(leftOut + "the group did not keep up. Use a lower rate or a closed loop.");
        } else {
            loads.add(new MeasuredLoad(load, keptUp));
            if (loads.getLast().shareOfOthers() > CALM) {
                gaps.add("Other programs used "
                        + Math.round(100 * loads.getLast().shareOfOthers()) + " % of the machine during " + load.label()
                        + ", which distorts the costs. Measure on an idle machine.");
            }
        }
    }

    boolean hasSeveralLoads() {
        DoubleSummaryStatistics rates =
                loads.stream().mapToDouble(MeasuredLoad::throughput).summaryStatistics();
        return rates.getMax() >= LOADS_APART * rates.getMin();
    }

    /** Returns a result without entries, which says what the run lacks. */
    Result unfitted() {
        return new Result(List.of(), gaps, List.of());
    }

    /** @param jitter of the scenario, which the fitted one replaces and so must include */
    Result fit(Optional<Delays> jitter) {
        if (loads.isEmpty()) {
            return unfitted();
        }
        CostFit.Solution solution = new CostFit(loads, CostGuess.of(loads)).solve();
        Costs costs = solution.costs();
        List<Entry> entries = new ArrayList<>();
        solution.uncertainty().forEach((key, factor) -> {
            String about = String.format(Locale.ROOT, "Uncertain by a factor of %.1f", factor);
            key.paths()
                    .forEach(path -> entries.add(new Entry(path, about, value(key, costs, jitter), Optional.empty())));
        });
        entries.add(new Entry(
                "nodes.cpu.sharedCores",
                "Cores left for the nodes after clients and other work. Remove this key if each node has its own machine",
                String.format(Locale.ROOT, "%.3f", Math.max(0.001, costs.sharedCores())),
                Optional.empty()));
        List<Check> checks = solution.checks();
        List<String> missing = new ArrayList<>(gaps);
        missing.addAll(unlearned(solution));
        checks.forEach(check -> miss(check).ifPresent(missing::add));
        return new Result(entries, missing, checks);
    }

    private static Object value(CostKey key, Costs costs, Optional<Delays> jitter) {
        double nanos = costs.nanos().get(key);
        if (key == CostKey.SYNC && costs.syncSpread() > 0) {
            return Map.of(
                    "lognormal",
                    Fit.ordered(
                            "median",
                            ModelNumbers.text(costs.syncMedian()),
                            "p99",
                            ModelNumbers.text(costs.syncP99())));
        } else if (key == CostKey.DISK_KIB) {
            return ModelNumbers.digits(costs.diskBytesPerSecond() / 1e6).toPlainString() + "MB/s";
        } else if (key == CostKey.DELAY && jitter.isPresent()) {
            double[] both = Arrays.stream(jitter.get().quantiles())
                    .mapToDouble(own -> own + nanos)
                    .toArray();
            return Fit.of(both, both.length).chosen().value();
        }
        return ModelNumbers.text(nanos);
    }

    private static List<String> unlearned(CostFit.Solution solution) {
        List<String> sentences = new ArrayList<>();
        Map<CostKey, Double> fitted = solution.uncertainty();
        if (!fitted.containsKey(CostKey.KIB)) {
            sentences.add(
                    "The cost of bytes is not in the model. Add a variant with a much larger workload.valueSize.");
        }
        if (!fitted.containsKey(CostKey.SYNC)) {
            sentences.add("The nodes reported no syncs, so the disk's time is part of the other costs.");
        }
        Background background = solution.background();
        if (background.leaderCores() >= NOTICEABLE_CORES) {
            sentences.add(String.format(
                    Locale.ROOT,
                    "Background work used %.2f cores on the leader and %.2f on each follower."
                            + " The fit allows for it, but simulations leave it out.",
                    background.leaderCores(),
                    background.followerCores()));
        }
        List<String> uncertain = fitted.keySet().stream()
                .filter(key -> fitted.get(key) > UNCERTAIN)
                .flatMap(key -> key.paths().stream())
                .toList();
        if (!uncertain.isEmpty()) {
            sentences.add("These loads leave " + String.join(", ", uncertain)
                    + " uncertain by more than a factor of 2; use the model's costs only together.");
        }
        return sentences;
    }

    private static Optional<String> miss(Check check) {
        Performance measured = check.measured();
        Performance simulated = check.simulated();
        if (measured.leaderNanos() * measured.throughput() > 1e9) {
            return Optional.of(
                    "In " + check.label() + " the leader used more than one core, which a simulated node cannot."
                            + " The model's peak throughput is therefore too low.");
        }
        boolean misses = Math.abs(simulated.medianNanos() / measured.medianNanos() - 1) > TOLERANCE
                || Math.abs(simulated.throughput() / measured.throughput() - 1) > TOLERANCE;
        return misses
                ? Optional.of("The model misses the median latency or throughput of " + check.label()
                        + " by more than 25 %. If the machine was busy or the" + " warm-up short, measure again.")
                : Optional.empty();
    }
}
