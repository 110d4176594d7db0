package dev.drydock.cli.run;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.files.OwnFiles;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.monitor.PrometheusFiles;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files for Prometheus and Grafana. The tests of the package give them to a real Prometheus. */
class MonitorTest {
    private static final String SERVICE = """
            scenario: Steady
            duration: 10250ms
            services:
              db: { work: 1ms, servers: { count: 1 }, balancer: { policy: random } }
              api:
                traffic: { arrivals: { constant: 20/s } }
                work: 10ms
                calls: [ { service: db } ]
                servers: { count: 2, faults: [ { at: 3s, crash: s2, for: 2s } ] }
                balancer: { policy: round-robin }
            measure: { trials: 2 }
            """;

    @TempDir
    private Path folder;

    private Path out() {
        return folder.resolve("run");
    }

    private Path file(String name) {
        return new MonitorFiles(new RunFolder(out())).file(name);
    }

    private Done run(String scenario, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("my lab.yaml"), scenario);
        return drydock(Stream.concat(Stream.of("run", file, "--out", out(), "--no-report"), Stream.of(more))
                .toArray());
    }

    private TrialRecord trial() {
        return new RunFolder(out()).read().variants().getFirst().trials().getFirst();
    }

    /** Returns the values of the series with this name and these labels, by their time as written. */
    private Map<String, Double> series(String name, String... labels) throws IOException {
        Map<String, Double> values = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file(MonitorFiles.OPENMETRICS))) {
            if (line.startsWith(name + "{") && Stream.of(labels).allMatch(line::contains)) {
                String[] words = line.substring(line.lastIndexOf("} ") + 2).split(" ", -1);
                assertThat(values.put(words[1], Double.valueOf(words[0])))
                        .as(line)
                        .isNull();
            }
        }
        return values;
    }

    @Test
    void aServiceHasItsOwnTimeInSeconds() throws IOException {
        Done done = run(SERVICE + "monitor: { scrape_interval: 2s, startTime: 1970-01-01T01:01:40+01:00 }");

        assertThat(done.status()).as(done.err()).isZero();
        Map<String, Double> ok = series("drydock_service_requests_total", "service=\"api\"", "outcome=\"ok\"");
        assertThat(ok.keySet()).containsExactly("100", "102", "104", "106", "108", "110", "110.25");
        assertThat(ok)
                .containsEntry("100", 0.0)
                .containsEntry(
                        "110.25",
                        trial().series().stream().mapToDouble(SeriesPoint::ok).sum());
        assertThat(series("drydock_service_request_duration_seconds", "\"0.5\"").get("102"))
                .isBetween(0.0109, 0.0112);
        assertThat(series("drydock_service_request_duration_seconds_sum").get("102") / ok.get("102"))
                .isBetween(0.0109, 0.0111);
        assertThat(series("up", "api-s2").values()).containsExactly(1.0, 1.0, 0.0, 1.0, 1.0, 1.0, 1.0);
        assertThat(series("drydock_fault_active").values()).containsExactly(0.0, 0.0, 1.0, 0.0, 0.0, 0.0, 0.0);
        assertThat(series("drydock_service_requests_in_flight", "\"db\"").get("102"))
                .isEqualTo(0.02);
        assertThat(Files.readString(file(MonitorFiles.OPENMETRICS)))
                .contains("run=\"my-lab-")
                .endsWith("\n# EOF\n")
                .doesNotContain("\n\n", "trial=\"2\"");
        assertThat(Files.readString(file(MonitorFiles.DASHBOARD)))
                .contains("[8s]", "1970-01-01T00:01:40Z")
                .doesNotContain("queue", "drydock_term");
        assertThat(done.err())
                .contains(
                        "retention",
                        "/graph?g0.expr=rate%28drydock_service_requests_total%7Brun%3D%22my-lab-",
                        "%22%7D%5B8s%5D%29&",
                        "=20s&",
                        "1970-01-01+00%3A02%3A00")
                .doesNotContain("monitor.trials");
    }

    /** Each of two containers computes for 25 ms of every period, and is throttled for the rest. */
    @Test
    void containersHaveTheCountersOfCadvisor() throws IOException {
        Done done = run("""
                scenario: Throttled
                duration: 10s
                machines: { count: 1, cpu: 4 }
                nodes:
                  orchestrator: kubernetes
                  containers: { hog: { replicas: 2, cpuLimit: 0.25, idleCpu: 1 }, free: { replicas: 1, idleCpu: 0.3 } }
                measure: { trials: 1, start: running }
                monitor: { scrape_interval: 5s, startTime: 1970-01-01T00:00:00Z }
                """);

        assertThat(done.status()).as(done.err()).isZero();
        String hog = "workload=\"hog\",container=\"hog\"";
        assertThat(series("container_cpu_usage_seconds_total", hog).values()).containsExactly(0.0, 2.5, 5.0);
        assertThat(series("container_cpu_cfs_periods_total").values()).containsExactly(0.0, 100.0, 200.0);
        assertThat(series("container_cpu_cfs_throttled_periods_total").values()).containsExactly(0.0, 100.0, 200.0);
        assertThat(series("container_cpu_cfs_throttled_seconds_total").values()).containsExactly(0.0, 7.5, 15.0);
        assertThat(series("container_cpu_usage_seconds_total", "\"free\"")).containsEntry("10", 3.0);
        assertThat(series("drydock_machines_cpu_ratio", "\"all\"")).containsEntry("10", 0.2);
        assertThat(series("drydock_track")).isEmpty();
        assertThat(Files.readString(file(MonitorFiles.DASHBOARD))).contains("Throttled periods", "Cores in use");
        assertThat(done.out().replaceAll(" +", " "))
                .contains("hog 0.250 100 % 7.50 s", "Containers used 20 % of all CPU capacity.")
                .doesNotContain("waited for a core");
    }

    @Test
    void aLeaderThatCrashedHasNoRole() throws IOException {
        run("""
                scenario: A crash
                duration: 4s
                nodes: { group: { protocol: raft, count: 3 } }
                workload: { arrivals: { constant: 10/s } }
                faults: [ { at: 1999ms, crash: leader } ]
                measure: { trials: 1 }
                monitor: { startTime: 1970-01-01T00:00:00Z }
                """);

        Map<String, Double> leaders = new TreeMap<>();
        for (String node : List.of("\"n1\"", "\"n2\"", "\"n3\"")) {
            series("drydock_role", node, "\"leader\"")
                    .forEach((time, value) -> leaders.merge(time, value, Double::sum));
        }
        assertThat(leaders.values()).containsExactly(1.0, 1.0, 0.0, 1.0, 1.0);
        assertThat(series("drydock_operations_total", "\"ok\"").get("4"))
                .isPositive()
                .isEqualTo(
                        trial().series().stream().mapToDouble(SeriesPoint::ok).sum());
    }

    @Test
    void eventsOfAQueueAddUp() throws IOException {
        run("""
                scenario: A full queue
                duration: 10250ms
                queues:
                  orders: { rabbitmq: { max-length: 5 }, publish: { constant: 20/s }, consumers: { count: 1, work: 100ms, prefetch: 1 } }
                measure: { trials: 1 }
                monitor: { startTime: 1970-01-01T00:00:00Z }
                """);

        assertThat(series("drydock_queue_dead_letters_total", "queue=\"orders\"")
                        .get("10.25"))
                .isGreaterThan(90)
                .isEqualTo(trial().measures().get("deadLetters"));
        assertThat(series("drydock_queue_messages_ready").get("10")).isBetween(4.0, 5.0);
        assertThat(series("drydock_queue_oldest_message_age_seconds").get("10")).isBetween(0.1, 0.5);
    }

    @Test
    void aBacklogShowsAsSoonAsTheRecordKnowsIt() throws IOException {
        run("""
                scenario: A backlog
                duration: 60s
                queues:
                  orders: { rabbitmq: {}, backlog: 100, publish: { constant: 1/s }, consumers: { count: 1, work: 100ms, prefetch: 1 } }
                measure: { trials: 1, warmup: 0s }
                monitor: { scrape_interval: 30s, startTime: 1970-01-01T00:00:00Z }
                """);

        Map<String, Double> ready = series("drydock_queue_messages_ready");
        assertThat(ready.keySet()).containsExactly("0.5", "30", "60");
        assertThat(ready.get("0.5")).isBetween(90.0, 100.0);
        assertThat(series("drydock_queue_redeliveries_total").keySet()).containsExactly("0", "30", "60");
    }

    @Test
    void consumersOfEveryQueueAreDownUntilCrashAndPauseHaveEnded() throws IOException {
        run("""
                scenario: Consumers that crash
                duration: 6s
                queues:
                  failed: { rabbitmq: {} }
                  orders:
                    rabbitmq: { dead-letter-exchange: failed }
                    publish: { constant: 2/s }
                    consumers: { count: 2, work: 10ms, faults: [ { at: 500ms, crash: s1, for: 1s } ] }
                  events:
                    kafka: {}
                    publish: { constant: 2/s }
                    consumers: { count: 1, work: 10ms, faults: [ { at: 1500ms, pause: s1, for: 2s }, { at: 2500ms, crash: s1, for: 2s } ] }
                measure: { trials: 1, warmup: 0s }
                monitor: {}
                """);

        assertThat(series("up", "orders-s1").values()).containsExactly(1.0, 0.0, 1.0, 1.0, 1.0, 1.0, 1.0);
        assertThat(series("drydock_service_requests_total", "service=\"orders\"", "\"ok\""))
                .isNotEmpty();
        assertThat(series("up", "orders-s2").values()).containsOnly(1.0);
        assertThat(series("up", "events-s1").values()).containsExactly(1.0, 1.0, 0.0, 0.0, 0.0, 1.0, 1.0);
    }

    @Test
    void everyQuerySelectsItsOwnRun() throws IOException {
        run(SERVICE, "--monitor");
        String label = Files.readString(file(MonitorFiles.OPENMETRICS)).replaceFirst("(?s).*?run=\"([^\"]+)\".*", "$1");

        assertThat(Files.readAllLines(file(MonitorFiles.DASHBOARD)))
                .filteredOn(line -> line.contains("\"expr\""))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line.replace("{run=\\\"" + label + "\\\"", "!"))
                        .contains("!")
                        .doesNotContainPattern("(drydock_\\w++|\\bup\\b)(?!!)"));
    }

    @Test
    void variantsAndTrialsHaveLabelsWithEscapes() throws IOException {
        Done done = run(SERVICE + """
                sweep: { services.api.work: { "a \\"b\\" \\\\ c": 10ms, other: 20ms } }
                monitor: { trials: 5 }
                """);

        assertThat(done.err()).contains("monitor.trials is 5, but the run has only 2 trials.");
        assertThat(series("up", "api-s1", "variant=\"1\",settings=\"work=a \\\"b\\\" \\\\ c\",trial=\"2\""))
                .hasSize(12);
        assertThat(series("up", "api-s1", "variant=\"2\",settings=\"work=other\",trial=\"1\""))
                .hasSize(12);
    }

    @Test
    void theBlockChangesNoResultAndEndsThreeHoursBeforeTheRun() throws IOException {
        run(SERVICE);
        TrialRecord plain = trial();
        assertThat(file("")).doesNotExist();

        run(SERVICE, "--monitor");
        long began =
                Instant.parse(new RunFolder(out()).read().machine().startedAt()).getEpochSecond();
        assertThat(series("up", "api-s1").keySet())
                .hasSize(12)
                .allMatch(time -> Double.parseDouble(time) <= began - 3 * 3_600.0
                        && Double.parseDouble(time) > began - 5 * 3_600.0);

        Done done = run(SERVICE + "monitor: { scrape_interval: 700ms, write: openmetrics }");
        assertThat(trial()).isEqualTo(plain);
        assertThat(done.err()).contains("every 1s", "rounded up from 700ms");
        assertThat(file("").toFile().list()).containsExactly(MonitorFiles.OPENMETRICS);
    }

    @Test
    @Tag("simulation")
    void aStoredRunKeepsItsSettingsUnlessTheyAreChanged() throws IOException {
        run(SERVICE + "monitor: { scrape_interval: 2s, startTime: 1970-01-01T00:01:40Z }");

        assertThat(drydock("report", out(), "--set", "monitor.scrape_interval=5s")
                        .status())
                .isZero();
        assertThat(series("up", "api-s1").keySet()).containsExactly("100", "105", "110", "110.25");
        assertThat(drydock("report", out(), "--set", "duration=1s").err()).contains("must be a setting under monitor");
        assertThat(drydock("report", out(), "--set", "monitor.trial=1").err()).contains("did you mean 'trials'");
    }

    @Test
    @Tag("simulation")
    void aSettingOfFiguresChangesThemAndWritesNothingForPrometheus() throws IOException {
        run(SERVICE);

        assertThat(drydock("report", out(), "--set", "figures.axes.time.label=Clock")
                        .status())
                .isZero();
        assertThat(file("").resolveSibling("figures/course.svg")).content().contains(">Clock (s)<");
        assertThat(file("")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-07 09:15:00Z              | 2026-03-07T09:15:00Z     | false
            2026-03-07t09:15:00.250z          | 2026-03-07T09:15:00.250Z | false
            2026-03-07T10:15+0100             | 2026-03-07T09:15:00Z     | false
            2026-03-07 04:15:00 -0500 EST     | 2026-03-07T09:15:00Z     | false
            Sat Mar  7 09:15:00 UTC 2026      | 2026-03-07T09:15:00Z     | false
            Sat, 07 Mar 2026 09:15:00 GMT     | 2026-03-07T09:15:00Z     | false
            2026-03-07 09:15:00               | 2026-03-07T09:15:00Z     | true
            2026-03-07                        | 2026-03-07T00:00:00Z     | true
            """)
    void theUsualSpellingsOfATimeAreRead(String written, Instant meant, boolean warned) {
        Loaded loaded = ScenarioRun.of(new ScenarioText("s.yaml", SERVICE + "monitor:\n  startTime: " + written))
                .loaded();

        assertThat(loaded.scenario().monitor().orElseThrow().startMillis()).hasValue(meant.toEpochMilli());
        assertThat(loaded.remarks().toString().contains("has no zone, so it is in UTC"))
                .isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            monitor.scrape_interval=1ms                | from 100ms to 24h
            monitor.startTime=1767225600               | a date and time with a zone
            monitor.startTime=2026-02-30T00:00:00Z     | a date that exists
            monitor.startTime=1969-12-31T23:59:59Z     | 1970 to 2199
            monitor.startTime=9999-12-31T23:59:59Z     | 1970 to 2199
            monitor.startTime=01/02/2026 00:00:00Z     | a date and time with a zone
            monitor.startTime=2026-01-01T00:00:00+25   | a date and time with a zone
            monitor.trials=21                          | at most 20
            monitor.write=[dashbord.json]              | dashboard.json
            monitor={write: prometheus.yml, trials: 2} | only applies to openmetrics
            sweep={monitor.trials: [1, 2]}             | from the sweep
            """)
    void wrongSettingsAreRefused(String setting, String message) throws IOException {
        Done done = run(SERVICE, "--set", setting);

        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains(message);
    }

    @Test
    void aFileThatIsTooLargeIsRefusedButTheRunIsKept() throws IOException {
        Done done = run("""
                scenario: Long
                duration: 400h
                services: { api: { traffic: { arrivals: { constant: 1/h } }, servers: { count: 60 }, balancer: { policy: random } } }
                measure: { trials: 1, interval: 30s }
                monitor: { scrape_interval: 30s }
                """);

        assertThat(done.status()).isEqualTo(Exit.WRONG_INPUT);
        assertThat(done.err()).contains("at most 2,000,000 samples", "scrape_interval to 60s");
        assertThat(out().resolve(RunFolder.RUN)).exists();
        assertThat(file("")).doesNotExist();
    }

    @Test
    void filesOfTheUserStay() throws IOException {
        run(SERVICE, "--monitor");
        Files.writeString(file(MonitorFiles.CONFIGURATION), "mine");

        assertThat(run(SERVICE, "--monitor").err()).contains("was not written by Drydock");
        assertThat(run(SERVICE).status()).isZero();
        assertThat(file("").toFile().list()).containsExactly(MonitorFiles.CONFIGURATION);
        assertThat(file(MonitorFiles.CONFIGURATION)).hasContent("mine");
    }

    @Test
    void aLiveRunGivesBackTheFilesOfTheRunBefore() throws IOException {
        run(SERVICE, "--monitor");
        String before = Files.readString(file(MonitorFiles.CONFIGURATION));
        MonitorFiles files = new MonitorFiles(new RunFolder(out()));

        Runnable restore = files.borrow();
        files.update(
                pending -> PrometheusFiles.write(
                        pending,
                        1_000_000_000,
                        List.of(new PrometheusFiles.Target("127.0.0.1:1", Map.of("process", "n1"))),
                        "secret"),
                warning -> {});
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file(MonitorFiles.TOKEN))))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file(MonitorFiles.CONFIGURATION)) + Files.readString(file(MonitorFiles.TARGETS)))
                .doesNotContain("secret");
        assertThat(OwnFiles.in(out()).inTheWay(List.of(RunFile.MONITOR))).isEmpty();
        restore.run();

        assertThat(file(MonitorFiles.CONFIGURATION)).content().isEqualTo(before);
        assertThat(file("").toFile().list())
                .containsExactlyInAnyOrder(
                        MonitorFiles.CONFIGURATION, MonitorFiles.DASHBOARD, MonitorFiles.OPENMETRICS);
    }

    @Test
    void theSeriesOfConsumersEndWithTheListOfTheirCrashes() throws IOException {
        Done done = run("""
                scenario: Poison
                duration: 40s
                queues:
                  orders:
                    rabbitmq: {}
                    publish: { constant: 1/s }
                    poison: { at: [0s], crashFor: 1ms }
                    consumers: { count: 20, work: 1ms }
                  other: { rabbitmq: {}, publish: { constant: 1/s }, consumers: { count: 1, work: 1ms } }
                measure: { trials: 1, warmup: 0s }
                monitor: { startTime: 1970-01-01T00:00:00Z }
                """);

        assertThat(trial().timeline()).anyMatch(event -> event.text().contains("not listed"));
        assertThat(series("up", "\"orders-s1\"")).containsKey("1").doesNotContainKey("40");
        assertThat(series("up", "\"other-s1\"")).containsEntry("40", 1.0);
        assertThat(done.err()).contains("end early");
    }

    @Test
    void aLiveRecordOfAnEarlierVersionIsRead() throws IOException {
        Files.writeString(folder.resolve(LiveFiles.LIVE), """
                { "engine": "Docker", "means": [], "sampled": [], "notes": [], "usage": [
                  { "timeNanos": 1, "process": "n1", "processorNanos": 2, "throttledNanos": 3, "memoryBytes": 4, "writtenBytes": 5, "sentBytes": 6 } ] }
                """);

        assertThat(new LiveFiles(new RunFolder(folder)).live().orElseThrow().usage())
                .containsExactly(new LiveRecord.Usage(1, "n1", 2, 3, 4, 5, 6));
    }
}
