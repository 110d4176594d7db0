package dev.drydock.live.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.live.plan.Delays;
import dev.drydock.record.LiveCounters;
import dev.drydock.record.LiveCounters.Counted;
import dev.drydock.record.LiveCounters.Period;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Formulas take the place of both the live group and the simulation. */
class GroupCalibrationTest {

    private static final long SECOND = 1_000_000_000L;

    private static final Costs TRUTH = new Costs(
            Map.of(
                    CostKey.REQUEST,
                    120e3,
                    CostKey.MESSAGE,
                    10e3,
                    CostKey.ENTRY,
                    15e3,
                    CostKey.KIB,
                    8e3,
                    CostKey.BATCH,
                    400e3,
                    CostKey.SYNC,
                    700e3,
                    CostKey.DELAY,
                    200e3),
            0,
            2);

    @Test
    void knownCostsAreFoundAndThoseThatActAlikeAreUncertain() {
        List<MeasuredLoad> loads = List.of(measured(0, 300, 0), measured(1, 2_500, 0), measured(2, 300, 32));
        CostFit.Solution found = new CostFit(loads, CostGuess.of(loads)).solve();
        TRUTH.nanos().forEach((key, nanos) -> {
            double factor = found.uncertainty().get(key);
            assertThat(found.costs().nanos().get(key)).as("%s", key).isBetween(nanos / factor, nanos * factor);
        });
        for (Calibration.Check check : found.checks()) {
            assertThat(check.simulated().medianNanos())
                    .isCloseTo(check.measured().medianNanos(), withinPercentage(5));
            assertThat(check.simulated().leaderNanos())
                    .isCloseTo(check.measured().leaderNanos(), withinPercentage(5));
        }
        assertThat(found.uncertainty().get(CostKey.KIB)).isLessThan(1.5);
        assertThat(found.uncertainty().get(CostKey.ENTRY)).isGreaterThan(2);
    }

    /** Three etcd 3.4.23 at 400 and 1,600 small writes a second, and at 200 of 32 KiB. */
    @Test
    void recordedCountersOfEtcdShowEveryCost() {
        List<MeasuredLoad> loads = new LiveFiles(new RunFolder(Path.of("src/test/resources/etcd-loads")))
                .counters().periods().stream()
                        .map(period -> new MeasuredLoad(
                                load(period.variant(), period.variant() == 2 ? 32 : 0), List.of(period)))
                        .toList();
        assertThat(loads.get(1).performance().leaderNanos()).isCloseTo(334e3, withinPercentage(1));
        Costs costs = new CostFit(loads, CostGuess.of(loads)).solve().costs();
        assertThat(costs.nanos()).containsOnlyKeys(CostKey.values());
        assertThat(costs.nanos().get(CostKey.SYNC)).isBetween(400e3, 1e6);
        assertThat(costs.sharedCores()).isBetween(1.3, 1.4);
    }

    @Test
    void oneLoadGivesTheCommandForTwoAndKeepsTheScenariosJitter() {
        MeasuredLoad only = measured(0, 400, 0);
        Calibration.Result result = new GroupCalibration(
                        new LiveCounters(only.periods()), List.of(only.load()), "drydock live a")
                .fit(Optional.of(Delays.of(7_000_000)));
        assertThat(ModelText.of(result, "a run"))
                .contains(
                        "drydock live a --set 'sweep={workload.arrivals: [{poisson: 200/s}, {closed: {clients: 256}}]}'")
                .containsPattern("jitter: 7\\.\\d+ms");
    }

    @Test
    void whatIsLeftOutOrMissedIsSaid() {
        List<Counted> withoutSyncs = List.of(node(true, Map.of(LiveCounters.PROCESSOR, SECOND / 2)));
        LiveCounters counters = new LiveCounters(List.of(
                new Period(0, 1, 0, SECOND, 2, 1.5, 100, 100, 1_000, withoutSyncs, List.of()),
                new Period(1, 1, 0, SECOND, 2, 0, 900, 500, SECOND, withoutSyncs, List.of())));
        assertThat(String.join(
                        "\n",
                        new GroupCalibration(counters, List.of(load(0, 0), load(1, 0), load(2, 0)), "")
                                .fit(Optional.empty())
                                .missing()))
                .contains(
                        "throughput of v0",
                        "v1: the group did not keep up",
                        "v2: the fit needs at least 50 operations",
                        "reported no syncs",
                        "Other programs used 50 %");
    }

    @Test
    void processorTimeThatDoesNotGrowWithTheLoadIsBackground() {
        Background real = new Background(0.2, 0.1);
        List<Performance> simulated = List.of(formulas(TRUTH, 300, 0), formulas(TRUTH, 2_500, 0));
        List<Performance> measured = simulated.stream()
                .map(each -> real.addedTo(each, each.throughput()))
                .toList();
        assertThat(Background.between(simulated, measured).leaderCores()).isCloseTo(0.2, withinPercentage(1));
        assertThat(Background.between(simulated, measured).followerCores()).isCloseTo(0.1, withinPercentage(1));
    }

    @Test
    void syncsGetTheMeasuredMeanAndTail() {
        Counted node = node(
                true,
                Map.of(
                        LiveCounters.SYNCS,
                        1_000L,
                        LiveCounters.SYNC_TIME,
                        SECOND,
                        LiveCounters.SYNCS_WITHIN + 2_000_000,
                        980L,
                        LiveCounters.SYNCS_WITHIN + 4_000_000,
                        1_000L));
        MeasuredLoad load = new MeasuredLoad(
                load(0, 0), List.of(new Period(0, 1, 0, SECOND, 2, 0, 1, 1, 1, List.of(node), List.of())));
        assertThat(new Costs(Map.of(CostKey.SYNC, load.syncNanos()), load.syncSpread(), 1).syncP99())
                .isCloseTo(3e6, withinPercentage(1));
    }

    private static Performance formulas(Costs costs, double rate, int kib) {
        Map<CostKey, Double> nanos = costs.nanos();
        double sync = nanos.getOrDefault(CostKey.SYNC, 0.0);
        double syncs = 1 / (1 + rate * sync / SECOND);
        double batch = syncs * nanos.get(CostKey.BATCH);
        double peer =
                2 * nanos.get(CostKey.MESSAGE) + nanos.get(CostKey.ENTRY) + kib * nanos.getOrDefault(CostKey.KIB, 0.0);
        double leader = nanos.get(CostKey.REQUEST) + 2 * peer + batch;
        return new Performance(rate, leader + sync + 4 * nanos.get(CostKey.DELAY), leader, peer + batch, syncs);
    }

    private static Load load(int variant, int kib) {
        return new Load(variant, "v" + variant, 1024L * kib, (costs, live) -> formulas(costs, live.throughput(), kib));
    }

    private static MeasuredLoad measured(int variant, int rate, int kib) {
        Performance truth = formulas(TRUTH, rate, kib);
        long syncs = Math.round(rate * truth.syncs());
        Counted leader = node(
                true,
                Map.of(
                        LiveCounters.PROCESSOR,
                        Math.round(rate * truth.leaderNanos()),
                        LiveCounters.SYNCS,
                        syncs,
                        LiveCounters.SYNC_TIME,
                        syncs * 700_000));
        Counted follower = node(false, Map.of(LiveCounters.PROCESSOR, Math.round(rate * truth.followerNanos())));
        return new MeasuredLoad(
                load(variant, kib),
                List.of(new Period(
                        variant,
                        1,
                        0,
                        SECOND,
                        2,
                        0,
                        rate,
                        rate,
                        Math.round(truth.medianNanos()),
                        List.of(follower, leader, follower),
                        List.of())));
    }

    private static Counted node(boolean leader, Map<String, Long> counters) {
        return new Counted("n", leader, SECOND, new TreeMap<>(counters));
    }
}
