package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.About;
import dev.drydock.record.Cause;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.Population;
import dev.drydock.record.RunRecord;
import dev.drydock.record.course.CauseCounter;
import dev.drydock.record.course.Recording;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.HtmlReport;
import dev.drydock.report.JsonReport;
import dev.drydock.report.Reports;
import dev.drydock.report.TextReport;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.measure.Part;
import dev.drydock.trial.Assembly;
import dev.drydock.trial.PartProvider;
import dev.drydock.verdict.Stars;
import dev.drydock.verdict.Variants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The way of a cause from a plug-in to the answer, the report, JSON and CSV. */
class OwnCausesTest {
    private static final String SCENARIO = """
            scenario: x
            duration: 1s
            services:
              api: { traffic: { arrivals: { poisson: 10/s } }, work: 1ms, servers: { count: 3 }, balancer: { policy: random } }
            gate: { locked: 40 }
            measure: { trials: 2 }
            answer: turnedAway
            """;

    @TempDir
    private Path folder;

    public record Visitors(
            @About("Of 1,000.") int locked,
            @About("Of 1,000.") int full) {}

    /** Turns visitors away for two causes. */
    public static final class Gate implements PartProvider<Visitors> {
        @Override
        public String key() {
            return "gate";
        }

        @Override
        public String summary() {
            return "Turns visitors away.";
        }

        @Override
        public Visitors defaults() {
            return new Visitors(0, 0);
        }

        @Override
        public List<Measure> measures() {
            return List.of(Measure.share("turnedAway", "Turned away", "Share of the visitors."));
        }

        @Override
        public Part create(Visitors options, Assembly trial) {
            return new Part() {
                @Override
                public void start() {}

                @Override
                public void markEnd() {}

                @Override
                public void measure(Map<String, Double> measures) {
                    measures.put("turnedAway", (options.locked() + options.full()) / 1000.0);
                }

                @Override
                public void record(Recording recording) {
                    CauseCounter failed = new CauseCounter(Fate.FAILED);
                    failed.count(0, 5, options.locked());
                    failed.count(1, 7, options.full());
                    List<Cause> causes = List.of(
                            new Cause("locked", "visitors at a <locked> gate", "=the gate was locked", "gate.locked"),
                            new Cause("full", "visitors of a full yard", "the yard was full", "gate.full"));
                    failed.record(new Population("", "visitor"), "turnedAway", 1000, causes::get, recording);
                }
            };
        }
    }

    private RunRecord run(String more) throws IOException {
        Path services = Files.createDirectories(folder.resolve("plugin/META-INF/services"));
        Files.writeString(services.resolve(PartProvider.class.getName()), Gate.class.getName() + "\n");
        return ScenarioRun.of(
                        new ScenarioText("x.yaml", SCENARIO), more.lines().toList(), List.of(folder.resolve("plugin")))
                .run();
    }

    private String answer(String more) throws IOException {
        return Answer.of(run(more)).orElseThrow();
    }

    @Test
    void theAnswerSaysHowMuchOfTheLossesTheLargestCauseExplains() throws IOException {
        assertThat(answer("gate.full=1")).endsWith("Visitors failed because =the gate was locked.");
        assertThat(answer("gate.full=60")).endsWith("Visitors failed, mostly because the yard was full.");
        assertThat(answer("gate.locked=0")).doesNotContain("because");
    }

    @Test
    void aCauseWhoseOperationsFailOrStayUnansweredIsOneCause() {
        String scenario = """
                scenario: x
                duration: 8s
                nodes:
                  group: { protocol: multi-paxos, count: 4, leader: n1 }
                  multi-paxos: { phase1Quorum: 2, phase2Quorum: 4 }
                workload: { arrivals: { poisson: 50/s }, timeout: 1s, giveUp: 3s }
                faults: [ { at: 1s, crash: n3 } ]
                measure: { trials: 1 }
                """;
        RunRecord run = ScenarioRun.of(new ScenarioText("x.yaml", scenario)).run();

        assertThat(run.variants().getFirst().causes())
                .extracting(cause -> cause.fate())
                .contains(Fate.FAILED, Fate.UNANSWERED);
        assertThat(Answer.of(run).orElseThrow()).contains("were abandoned because too few nodes");
        assertThat(TextReport.render(run, TextStyle.PLAIN)).containsOnlyOnce("\noperations without a quorum");
    }

    @Test
    void aReasonForBothLossesAndRedeliveriesIsGivenOnce() throws Exception {
        String scenario = """
                scenario: x
                duration: 30m
                queues:
                  jobs: { rabbitmq: { prefetch: 1, consumer_timeout: 2m }, backlog: 3, consumers: { work: 5m } }
                measure: { trials: 1 }
                answer: redelivered
                """;
        RunRecord run = ScenarioRun.of(new ScenarioText("x.yaml", scenario)).run();

        assertThat(Answer.of(run).orElseThrow()).contains("never handled").containsOnlyOnce("consumer_timeout: 120s");
    }

    @Test
    void variantsAreToldApartByTheirCause() throws IOException {
        assertThat(told(run("sweep={gate.locked: [0, 47, 40]}")))
                .contains(
                        "at `locked: 47`. With `locked: 47`, visitors failed because =the gate was locked.",
                        "With `locked: 0`, failures from this cause fell from 4.70 % to 0 %.");
    }

    @Test
    void aVariantThatOnlyTradesOneCauseForAnotherIsNoCure() throws IOException {
        assertThat(told(run("sweep={gate: {shut: {locked: 50}, open: {locked: 0, full: 48}}}")))
                .contains("with `shut`. With `gate: shut`, visitors failed because")
                .doesNotContain(" fell from ");
    }

    private static RunRecord faults(String sweep) {
        String scenario = """
                scenario: x
                duration: 40s
                services:
                  api:
                    traffic: { arrivals: { poisson: 50/s } }
                    work: 2ms
                    servers: { count: 4, faults: [ { at: 5s, pause: s2 } ] }
                    caller: { timeout: 1s }
                    balancer:
                      policy: round-robin
                      discovery: { consul: { check: { http: /up, interval: 5s, timeout: 2s, failures_before_critical: 4 } } }
                measure: { trials: 1 }
                answer: errors
                sweep:
                  services.api.servers.faults:
                    machine: [ { at: 5s, crash: s2, silent: true } ]
                """;
        return ScenarioRun.of(new ScenarioText("x.yaml", scenario + "    " + sweep))
                .run();
    }

    @Test
    void anotherFaultThatLosesRequestsInItsOwnWayIsNoCure() {
        assertThat(told(faults("frozen: [ { at: 5s, pause: s2 } ]")))
                .contains("frozen server")
                .doesNotContain(" fell from ");
        assertThat(told(faults("none: []"))).containsPattern("With `faults: none`, .* fell from ");
    }

    @Test
    void anotherFaultIsNoCureUnderWhateverKeyItIsSwept() {
        String scenario = """
                scenario: x
                duration: 40s
                services:
                  api:
                    traffic: { arrivals: { poisson: 50/s } }
                    work: 2ms
                    caller: { timeout: 1s }
                    balancer: { policy: round-robin }
                measure: { trials: 1 }
                answer: errors
                sweep:
                  services.api.servers:
                    frozen: { count: 4, faults: [ { at: 5s, pause: s2 } ] }
                    other: { count: 4, faults: [ { at: 5s, for: 5s, %s: s3 } ] }
                """;
        RunRecord another = ScenarioRun.of(new ScenarioText("x.yaml", scenario.formatted("crash")))
                .run();
        RunRecord shorter = ScenarioRun.of(new ScenarioText("x.yaml", scenario.formatted("pause")))
                .run();

        assertThat(told(another)).doesNotContain(" fell from ");
        assertThat(told(shorter)).containsPattern("With `servers: other`, .* fell from ");
    }

    @Test
    void aPartOfTheTimeHasOneRowWithAllItsKeys() {
        RunRecord run = ScenarioRun.of(new ScenarioText("x.yaml", """
                        scenario: x
                        duration: 30s
                        services:
                          db: { work: 1ms, balancer: { policy: random }, servers: { faults: [ { at: 5s, for: 5s, crash: all } ] } }
                        queues:
                          jobs: { kafka: { partitions: 2 }, publish: { poisson: 20/s }, consumers: { work: 2ms, calls: [ { service: db } ] } }
                        measure: { trials: 1 }
                        sweep: { queues.jobs.kafka.backOff: [1s, 10s] }
                        """)).run();

        assertThat(TextReport.render(run, TextStyle.PLAIN))
                .containsPattern("(?m)^failing calls +[\\d.]+ s +[\\d.]+ s +servers.faults of db, backOff");
    }

    @Test
    void aCauseHasARowForEachOfItsKeys() {
        assertThat(TextReport.render(faults("killed: [ { at: 5s, crash: s2 } ]"), TextStyle.PLAIN))
                .containsPattern("crashed.* 0 +[\\d.]+ % +check.failures_before_critical")
                .containsPattern("crashed.* [\\d.]+ % +0 +gossip_lan");
    }

    @Test
    void aMessageThatIsNeverHandledInsteadOfGivenUpEarnsNoStarAndIsNoCure() {
        String scenario = """
                scenario: x
                duration: 20s
                queues:
                  jobs:
                    rabbitmq: { version: 4.3, type: quorum, prefetch: 1, delivery-limit: 2, delayed-retry-type: all, delayed-retry-min: 1s }
                    publish: { poisson: 20/s }
                    poison: { at: [3s, 4s] }
                    consumers: { count: 1, work: 5ms }
                measure: { trials: 4 }
                answer: errors
                sweep:
                """;
        RunRecord moved = ScenarioRun.of(
                        new ScenarioText("x.yaml", scenario + "  queues.jobs.rabbitmq.nack: [false, true]"))
                .run();
        RunRecord cured = ScenarioRun.of(
                        new ScenarioText("x.yaml", scenario + "  queues.jobs.poison.at: [[3s, 4s], []]"))
                .run();

        assertThat(told(moved)).doesNotContain(" fell from ");
        assertThat(starred(moved)).doesNotContain("errors", "deadLetters");
        assertThat(starred(cured)).contains("errors", "deadLetters");
    }

    private static List<String> starred(RunRecord run) {
        return Variants.measures(run).stream()
                .filter(measure -> Stars.best(run, measure).isPresent())
                .map(Measure::name)
                .toList();
    }

    @Test
    void aSmallDifferenceOrOneOfFewEventsIsNoCure() throws IOException {
        assertThat(told(run("sweep={gate.locked: [40, 30]}"))).doesNotContain(" fell from ");
        assertThat(told(run("sweep={gate.locked: [3, 0]}\nmeasure.trials=1"))).doesNotContain(" fell from ");
    }

    @Test
    void aCureMustBeClearAtTheConfidenceLevelOfTheRun() throws IOException {
        String crowded = """
                gate.locked=0
                answer=errors
                services.api.work=200ms
                services.api.caller.timeout=300ms
                duration=60s
                sweep={services.api.servers.count: [3, 30]}
                measure.confidence=""";

        assertThat(told(run(crowded + "80%"))).containsPattern("With `count: 30`, .* fell from ");
        assertThat(told(run(crowded + "99.9%"))).contains("because").doesNotContain(" fell from ");
    }

    @Test
    void theMeansOfThePartsAddUpToTheMeanLatencyInEveryOutput() throws IOException {
        RunRecord run = run("sweep={services.api.servers.count: [3, 30]}");
        RunFolder stored = RunFolder.create(folder.resolve("run"));
        Reports.writeMeasures(run, stored);
        double mean = Variants.summary(run.variants().getFirst(), "sojourn.mean")
                .orElseThrow()
                .mean()
                .value();

        List<String> lines = Files.readAllLines(stored.file(RunFolder.TIMES));
        assertThat(lines.getFirst()).matches(".*,slowestNanos,.*count.unit,meanNanos");
        assertThat(lines.stream()
                        .filter(line -> line.startsWith("1,") && line.contains(",sojourn,"))
                        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(',') + 1)))
                        .sum())
                .isBetween(0.99 * mean, 1.01 * mean);
        JsonNode parts = JsonMapper.shared().readTree(JsonReport.of(run, null)).at("/variants/0/times/0/parts");
        assertThat(parts.valueStream()
                        .mapToDouble(part -> part.path("meanNanos").doubleValue())
                        .sum())
                .isBetween(0.99 * mean, 1.01 * mean);
        assertThat(TextReport.render(run("services.api.work=200ms"), TextStyle.PLAIN))
                .containsPattern("latency of requests +mean +median")
                .containsPattern("work at api( +200 ms){3}");
    }

    @Test
    void aStoredRunShowsTheCausesEverywhereWithoutThePlugIn() throws IOException {
        RunFolder stored = RunFolder.create(folder.resolve("run"));
        stored.write(run("gate.full=10"));
        RunRecord run = RunFolder.open(folder.resolve("run")).read();
        Reports.writeMeasures(run, stored);

        assertThat(TextReport.render(run, TextStyle.PLAIN))
                .containsPattern("<locked> gate +failed +4 % +40 +gate.locked\n.*full yard +failed +1 %");
        assertThat(HtmlReport.render(run))
                .contains("visitors at a &lt;locked&gt; gate", "the yard was full", "Slowest 1 %")
                .doesNotContain("<locked>");
        JsonNode cause = JsonMapper.shared().readTree(JsonReport.of(run, null)).at("/variants/0/causes/0");
        assertThat(cause.path("name").asString()).isEqualTo("locked");
        assertThat(cause.path("share").doubleValue()).isEqualTo(0.04);
        assertThat(Files.readAllLines(stored.file(RunFolder.CAUSES)))
                .hasSize(3)
                .contains("1,,visitor,turnedAway,locked,visitors at a <locked> gate,'=the gate was locked,gate.locked,"
                        + "failed,40,0.04,0,2");
        assertThat(Files.readString(stored.file(RunFolder.TIMES))).contains("\n1,api,request,sojourn,");
    }

    /** Returns the answer, followed by the findings under Why. */
    private static String told(RunRecord run) {
        Answer answer = Answer.to(run, Optional.empty());
        return answer.text() + " " + String.join(" ", answer.rest());
    }
}
