package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.edn.EdnHistoryWriter;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.TextReport;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.run.ComparisonChoices;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyByPlaceTest {
    private static final String SCENARIO = """
            scenario: x
            duration: 2s
            network: { regions: { roundTrip: { eu us: 100ms }, withinRack: 1ms, betweenZones: 1ms } }
            nodes: { group: { protocol: raft, place: [eu, eu, eu], leader: n1 } }
            workload:
              arrivals: { poisson: 60/s }
              clients: { place: [eu, us/a, eu] }
              timeout: 200ms
              giveUp: 400ms
            measure: { warmup: 500ms, trials: 1 }
            """;
    private static final String CUT_OFF = "network.links=[{ from: us, to: eu, loss: 100% }]";

    private static ScenarioRun read(String... settings) {
        return ScenarioRun.of(new ScenarioText("x.yaml", SCENARIO), settings);
    }

    private static TrialOutcome trial(ScenarioRun run) {
        return Trials.run(run.loaded().scenario().trial(run.protocols()), 1, 1);
    }

    private static String text(RunRecord run) {
        return TextReport.render(run, new TextStyle(false, true, 80));
    }

    @Test
    void theMeasuresOfAPlaceAreThoseOfItsClientsInTheHistory() throws IOException {
        TrialOutcome outcome = trial(read("network.jitter=0ms..5ms"));
        List<Long> far = outcome.history().operations().stream()
                .filter(each -> each.process() % 3 == 1
                        && each.intendedNanos() >= 500_000_000
                        && each.action() instanceof Action.Read)
                .map(Operation::latencyNanos)
                .sorted()
                .toList();
        Map<String, Double> measures = outcome.record().measures();
        StringWriter edn = new StringWriter();
        EdnHistoryWriter.write(outcome.history(), edn);

        assertThat(far).hasSizeBetween(10, 99);
        assertThat(measures.get("from.us/a.read.mean"))
                .isCloseTo(far.stream().mapToLong(each -> each).average().orElseThrow(), within(1.0));
        assertThat(measures)
                .containsEntry("from.us/a.read.p50", (double) far.get((far.size() - 1) / 2))
                .containsEntry("from.us/a.read.p99", (double) far.getLast())
                .containsEntry("from.us/a.lost.operations", 0.0);
        assertThat(measures.get("from.us/a.write.mean") - measures.get("from.eu.write.mean"))
                .isCloseTo(100e6, within(10e6));
        assertThat(edn.toString().lines().filter(line -> line.contains(":process 1,")))
                .isNotEmpty()
                .allMatch(line -> line.endsWith(", :place \"us/a\"}"));
    }

    @Test
    void clientsAtOnePlaceHaveNone() {
        TrialOutcome outcome = trial(read("workload.clients.place=[us, us]"));

        assertThat(outcome.record().measures().keySet()).noneMatch(name -> name.startsWith("from."));
        assertThat(outcome.history().places()).isEmpty();
    }

    @Test
    void aPlaceThatIsCutOffDoesNotLookFast() {
        RunRecord run = read(
                        CUT_OFF,
                        "expect=[p99(from.us/a.write) < 300ms, from.us/a.write.mean < 1s, from.eu.write.p50 < 300ms]")
                .run();

        assertThat(run.variants().getFirst().expectations())
                .extracting(each -> each.status())
                .containsExactly(Verdict.Status.BROKEN, Verdict.Status.BROKEN, Verdict.Status.HELD);
        assertThat(text(run)).containsPattern("write from us/a( +–)+ +100 %");
    }

    @Test
    void aBoundOnAllLossesDoesNotExcuseThoseOfAPlace() {
        RunRecord run = read(
                        "network.links=[{ from: us, to: eu, loss: 85% }]",
                        "duration=5s", "expect=[from.us/a.all.p50 < 1s, lost.operations < 50%]")
                .run();

        assertThat(run.variants().getFirst().expectations())
                .extracting(each -> each.status())
                .containsExactly(Verdict.Status.BROKEN, Verdict.Status.HELD);
    }

    @Test
    void variantsAreShownSideBySideAndNotAmongTheOtherMeasures() {
        RunRecord run = read(
                        "sweep.network.links={ whole: [], cut: [{ from: us, to: eu, loss: 100% }] }",
                        "measure.trials=2")
                .compared(new ComparisonChoices(null, null, "from.eu.write.p90", null, true, 2))
                .run();

        assertThat(text(run))
                .contains("Write latency, p90:")
                .containsPattern("whole +[\\d.]+ ms +10[\\d.]+ ms\n")
                .containsPattern("cut +[\\d.]+ ms +100 % given up\n");
        assertThat(HtmlReport.render(run)).contains("read from us/a").doesNotContain("<code>from.eu.read.p50");
    }

    @Test
    void aPrecisionCanBeAboutAPlace() {
        RunRecord run = read(
                        "network.jitter=0ms..5ms",
                        "measure={ trials: 2, maxTrials: 3, precision: { from.eu.all.mean: 0.01% } }")
                .run();

        assertThat(run.variants().getFirst().trialsDone()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            [eu, us] | expect=[from.ue.write.p99 < 1s]            | no client is at 'ue'
            [eu, us] | answer=from.asia.all.mean                  | no client is at 'asia'
            [eu, us] | measure={ precision: {from.x.all.p50: 1%} } | no client is at 'x'
            [eu, us] | expect=[from.eu.throughput > 1/s]          | after from.PLACE must come one of all.mean
            [eu]     | expect=[p99(from.eu.write) < 1s]           | needs a group with clients at 2 to 32 places
            """)
    void aMeasureThatNoTrialCanHaveIsRefused(String places, String setting, String message) {
        assertThatThrownBy(
                        () -> read("workload.clients.place=" + places, setting).loaded())
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"roundTrip, 6ms", "oneWay, 3ms"})
    void theDiagonalIsTheLatencyWithinARegion(String key, String time) {
        ScenarioRun run = read("network.regions." + key + ".eu eu=" + time);
        ScenarioRun again = ScenarioRun.of(new ScenarioText("resolved.yaml", run.resolved()));

        assertThat(trial(run).record().measures())
                .isEqualTo(
                        trial(read("network.regions.withinRack=3ms")).record().measures());
        assertThat(again.loaded().scenario()).isEqualTo(run.loaded().scenario());
        assertThat(run.loaded().remarks().toString()).contains("a region to itself also applies inside a rack");
    }

    @Test
    void aRoundTripThatItsMirrorImageReplacesIsNamed() {
        String matrix = """
                scenario: Measured
                duration: 1s
                network: { regions: { roundTrip: { eu us: 8ms, us eu: %s } } }
                nodes: { group: { protocol: raft, place: [eu, eu, us] } }
                """;

        assertThat(ScenarioRun.of(new ScenarioText("a.yaml", matrix.formatted("20ms")))
                        .loaded()
                        .remarks())
                .singleElement()
                .asString()
                .contains("roundTrip.eu us", "replaces it");
        assertThat(ScenarioRun.of(new ScenarioText("a.yaml", matrix.formatted("8000us")))
                        .loaded()
                        .remarks())
                .isEmpty();
    }
}
