package dev.drydock.live.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.live.plan.Delays;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class FitTest {
    private static final double MS = 1e6;
    private final Random random = new Random(11);

    @Test
    void parametersAreFoundAgain() {
        assertThat(fit(() -> 2 * MS * Math.exp(0.6 * random.nextGaussian()))).satisfies(fitted -> {
            assertThat(fitted.chosen().family()).isEqualTo("lognormal");
            assertThat(time(fitted, "median")).isCloseTo(2, within(0.08));
            assertThat(time(fitted, "p99")).isCloseTo(2 * Math.exp(0.6 * 2.3263), within(0.6));
            assertThat(fitted.chosen().distance()).isLessThan(0.03);
        });
        assertThat(fit(() -> -5 * MS * Math.log(random.nextDouble())).candidates())
                .filteredOn(each -> each.family().equals("exponential"))
                .singleElement()
                .satisfies(each -> assertThat(each.distance()).isLessThan(0.03));
        assertThat(fit(() -> 10 * MS + MS * random.nextGaussian()).candidates())
                .filteredOn(each -> each.family().equals("normal"))
                .singleElement()
                .satisfies(each -> assertThat(each.distance()).isLessThan(0.03));
        assertThat(fit(this::erlang).candidates())
                .filteredOn(each -> each.family().equals("erlang"))
                .singleElement()
                .satisfies(each ->
                        assertThat(each.value().toString()).contains("k=4").contains("mean="));
    }

    private double erlang() {
        double sum = 0;
        for (int i = 0; i < 4; i++) {
            sum -= MS * Math.log(random.nextDouble());
        }
        return sum;
    }

    @Test
    void oneTimeIsAConstant() {
        assertThat(fit(() -> 40 * MS + 0.1 * MS * random.nextDouble()).chosen().value())
                .asString()
                .startsWith("40.0")
                .endsWith("ms");
    }

    @Test
    void whatNothingFitsIsGivenAsItWasMeasured() {
        Fitted fitted =
                fit(() -> random.nextInt(10) == 0 ? 50 * MS + MS * random.nextDouble() : MS * random.nextDouble());
        assertThat(fitted.chosen().family()).isEqualTo("empirical");
        assertThat(fitted.candidates()).allMatch(each -> each.distance() > Fit.FARTHEST);
    }

    @Test
    void aModelHasWhatWasMeasuredAndSaysWhatWasNot() {
        LiveRecord live = new LiveRecord(
                "Docker",
                List.of(),
                List.of(
                        new Sampled(Kind.DISK_SYNC, "n1", 1_000, lognormal(4 * MS)),
                        new Sampled(Kind.DISK_SYNC, "n2", 1_000, lognormal(4 * MS)),
                        new Sampled(Kind.START, "n1", 2, List.of(800_000_000L, 900_000_000L)),
                        new Sampled(Kind.DELAY_ADDED, "n1->n2", 500, List.of(40_000_000L)),
                        new Sampled(Kind.ONE_WAY, "n1->n2", 500, List.of(40_300_000L)),
                        new Sampled(Kind.ONE_WAY, "n3->n2", 500, List.of(40_300_000L))),
                List.of(),
                List.of());
        LiveOverheads.Tally overheads = new LiveOverheads.Tally();
        overheads.add("api", 8_000_000, 2_000_000, 1_000);
        Calibration.Given given = new Calibration.Given(
                Optional.of(Delays.of(100_000)),
                List.of(new Calibration.Service(
                        "api",
                        Optional.of(Delays.of(8_000_000)),
                        8 * MS,
                        64.0 * MS * MS,
                        Optional.empty(),
                        Optional.empty(),
                        false)),
                times -> false,
                List.of(),
                Map.of(),
                true,
                false);
        Calibration.Result result = Calibration.of(live, overheads.overheads(), given);
        assertThat(result.missing())
                .contains("nodes.cpu.start is not in the model. Fitting it needs at least 3"
                        + " start-up times, but the run has 2 that can be used.");
        String text = ModelText.of(result, "a run");
        assertThat(text)
                .contains("network:\n")
                .contains("  jitter: 400us\n")
                .contains("    sync: { lognormal: { median: ")
                .contains("    # 2,000 journal syncs: lognormal.\n")
                .contains("AIC")
                .contains("    work: 10ms\n");
    }

    @Test
    void startsOfAllProcessesAtOnceCountWhereFewStartedAlone() {
        List<Sampled> starts = new ArrayList<>(List.of(new Sampled(Kind.START, "n1", 1, List.of(900 * (long) MS))));
        for (String process : List.of("n1", "n2", "n3", "load")) {
            starts.add(new Sampled(Kind.START_TOGETHER, process, 1, List.of(2_000 * (long) MS)));
        }
        assertThat(start(starts).about()).endsWith("(4 from simultaneous starts)");
        assertThat(start(starts).fitted().orElseThrow().count()).isEqualTo(5);

        starts.add(new Sampled(Kind.START, "n2", 2, List.of(900 * (long) MS)));
        assertThat(start(starts).about()).doesNotContain("simultaneous");
        assertThat(start(starts).value()).isEqualTo("900ms");
    }

    @Test
    void oneStallDoesNotBecomeATail() {
        List<Long> quantiles = new ArrayList<>(Collections.nCopies(Sampled.STEPS, 1_000_000L));
        quantiles.add(2_000_000_000L);
        PooledDurations times = PooledDurations.of(
                        List.of(new Sampled(Kind.DISK_SYNC, "n1", 10_000, quantiles)), Kind.DISK_SYNC)
                .orElseThrow();
        assertThat(times.quantile(0.9975)).isLessThan(3 * MS);
    }

    @Test
    void rareLongWorkIsKept() {
        for (int oneIn : new int[] {200, 1_000, 4_000}) {
            long[] work = new long[oneIn];
            Arrays.fill(work, 1_000_000);
            work[oneIn - 1] = 500_000_000;
            assertThat(Fit.of(Delays.of(work), new double[] {0}, 20)
                            .chosen()
                            .value()
                            .toString())
                    .endsWith("[" + "1ms, ".repeat(oneIn - 1) + "500ms]}");
        }
    }

    @Test
    void eachSizeOfWorkGetsItsOwnOverheadsHoweverOftenItWasTimed() {
        LiveOverheads.Tally tally = new LiveOverheads.Tally();
        tally.add("api", 1_000, 100, 3);
        tally.add("api", 1_000, 5_000, 1);
        tally.add("api", 20_000, 700, 900);
        tally.add("api", 20_000, 90_000, 100);
        tally.add("web", 500_000, 8_000, 1);
        WorkOverheads overheads = new WorkOverheads(tally.overheads(), "api");
        long[] work = {1_000, 1_000, 1_000, 1_000, 20_000, 476_000};

        assertThat(overheads.count()).isEqualTo(1_004);
        assertThat(overheads.of(work)).containsExactly(100, 100, 100, 5_000, 700, 700);
        assertThat(overheads.untimed(work)).isEqualTo(0.952);
    }

    private static Calibration.Entry start(List<Sampled> starts) {
        LiveRecord live = new LiveRecord("Docker", List.of(), starts, List.of(), List.of());
        return Calibration.of(
                        live,
                        LiveOverheads.NONE,
                        new Calibration.Given(
                                Optional.empty(), List.of(), times -> false, List.of(), Map.of(), true, false))
                .entries()
                .getFirst();
    }

    private List<Long> lognormal(double median) {
        double[] values = DoubleStream.generate(() -> median * Math.exp(0.5 * random.nextGaussian()))
                .limit(2_001)
                .sorted()
                .toArray();
        return Arrays.stream(values).mapToObj(Math::round).toList();
    }

    private Fitted fit(DoubleSupplier times) {
        double[] values = DoubleStream.generate(times).limit(4_000).sorted().toArray();
        return Fit.of(values, values.length);
    }

    @SuppressWarnings("unchecked") // The value of a lognormal is a map of texts.
    private static double time(Fitted fitted, String key) {
        Map<String, Object> parameters =
                (Map<String, Object>) ((Map<String, Object>) fitted.chosen().value()).get("lognormal");
        String text = (String) parameters.get(key);
        assertThat(text).endsWith("ms");
        return Double.parseDouble(text.substring(0, text.length() - 2));
    }

    @Test
    void rareLongDurationsKeepTheirShare() {
        double[] values = new double[PooledDurations.VALUES];
        Arrays.setAll(values, i -> i < 0.988 * values.length ? 1e6 : 1e9);

        Map<?, ?> written = (Map<?, ?>) Fit.of(values, values.length).chosen().value();

        List<?> quantiles = (List<?>) written.get("empirical");
        assertThat(Collections.frequency(quantiles, quantiles.getLast()) / (double) quantiles.size())
                .isEqualTo(0.012);
    }

    @Test
    void aFamilyWithoutTheTailDoesNotFit() {
        Random random = new Random(1);
        double[] twoMeans = DoubleStream.generate(
                        () -> random.nextExponential() * (random.nextInt(50) == 0 ? 8e8 : 8e7))
                .limit(PooledDurations.VALUES)
                .sorted()
                .toArray();
        double[] nearlyConstant = new double[PooledDurations.VALUES];
        Arrays.setAll(nearlyConstant, i -> i < 0.991 * nearlyConstant.length ? 2e7 : 6e7);

        assertThat(List.of(twoMeans, nearlyConstant))
                .map(values -> Fit.of(values, values.length).chosen().family())
                .containsOnly("empirical");
    }
}
