package dev.drydock.cli;

import static dev.drydock.cli.Done.drydock;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.cli.stored.Lab;
import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.record.Checks;
import dev.drydock.record.LiveComparison.OfVariant;
import dev.drydock.record.LiveComparison.Status;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunRecordBuilder;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.VariantRecordBuilder;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code calibrate} gets simulated runs in place of live ones, and must find the model that they had. */
class CalibrateTruthTest {
    private static final Pattern FITTED = Pattern.compile("of the mean: (\\d+) %\\.\\n(?: *#.*\\n)? *(\\w+):");
    private static final String HEAD = "scenario: Known truth\nduration: 5s\nmeasure: { warmup: 1s, trials: 2 }\n";
    private static final String SERVICE = """
            services:
              api:
                traffic: { arrivals: %s }
                work: %s
                servers: { count: 2, cores: 8, %s }
                balancer: { latency: 2ms, policy: %s }
            """;
    private static final String SLOW =
            SERVICE.formatted("{ poisson: 30/s }", "50ms", "faults: [{ at: 0s, slow: all, factor: 4 }]", "random");
    private static final String SLOW_TRUTH = "services: { api: { work: 55ms, balancer: { latency: 2.4ms } } }";
    private static final String GROUP = """
            network: { latency: 1ms, jitter: 200us }
            nodes: { group: { protocol: %s, count: 3 }, disk: { sync: 1ms } }
            workload: { arrivals: { poisson: 40/s }, operations: { write: 100%% } }
            faults: [%s]
            """;
    private static final String GROUP_TRUTH = """
            network: { jitter: 300us }
            nodes: { disk: { sync: %s }, cpu: { perMessage: { exponential: 30us }, perRequest: 80us } }
            """;

    @TempDir
    Path folder;

    private int runs;

    @Test
    @Tag("simulation")
    void faultsSpeedsOfVariantsAndPlannedDelaysAreNoCosts() throws Exception {
        assertThat(check(SLOW + "sweep: { services.api.servers.speed: [0.5, 2] }", SLOW_TRUTH, 0))
                .containsExactly("work", "latency");
    }

    @Test
    @Tag("simulation")
    void onlyDisksWithoutAFaultAreFitted() throws Exception {
        String truth = GROUP_TRUTH.formatted("1ms");
        assertThat(check(GROUP.formatted("raft", "{ at: 0s, slowDisk: all, factor: 4 }"), truth, 0))
                .containsExactly("jitter", "perMessage", "perRequest");
        assertThat(check(GROUP.formatted("raft", "{ at: 2s, slowDisk: n2, factor: 4 }"), truth, 0))
                .contains("sync");
    }

    @Test
    @Tag("simulation")
    void overheadStaysOutOfADelayThatAFaultMultiplies() throws Exception {
        String truth = GROUP_TRUTH.formatted("1ms");
        assertThat(check(GROUP.formatted("raft", "{ at: 2s, for: 1s, network: { slower: 3 } }"), truth, 0))
                .containsExactly("sync", "perMessage", "perRequest");
        assertThat(check(GROUP.formatted("raft", "{ at: 2s, for: 1s, network: { loss: 1% } }"), truth, 0))
                .contains("jitter");
    }

    @Test
    @Tag("simulation")
    void aSweptKeyIsLeftToTheSweep() throws Exception {
        assertThat(check(SLOW + "sweep: { services.api.work: [5ms, 20ms] }", SLOW_TRUTH, 0))
                .containsExactly("latency");
        assertThat(check(SLOW + "sweep: { services.api.balancer: [{ policy: random, latency: 9ms }] }", SLOW_TRUTH, 0))
                .containsExactly("work");
    }

    @Test
    @Tag("simulation")
    void aModelThatFitsWorseThanNoneIsNotWritten() throws Exception {
        LiveFiles files = PretendedLiveRun.write(
                file("scenario", HEAD + SLOW), file("truth", SLOW_TRUTH), folder.resolve("live"), 0);
        addOverhead(files, "api", 88);

        Done done = drydock("calibrate", files.folder().path(), "--out", folder.resolve("model.yaml"));

        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("less accurate: sojourn.p50 was 225 ms live", "204 ms without it");
        assertThat(folder.resolve("model.yaml")).doesNotExist();
    }

    /** Makes it seem that each request of {@link #SLOW} took this many milliseconds. */
    private static void addOverhead(LiveFiles files, String service, long millis) {
        LiveOverheads.Tally wrong = new LiveOverheads.Tally();
        wrong.add(service, 50_000_000, (millis - 50) * 1_000_000, 100_000);
        files.write(LiveOverheads.sum(List.of(files.overheads().orElseThrow(), wrong.overheads())));
    }

    @Test
    @Tag("simulation")
    void timeoutsDoNotShortenTheWork() throws Exception {
        String api = SERVICE.formatted("{ poisson: 100/s }", "{ exponential: 50ms }", "speed: 1", "random")
                + "    caller: { timeout: 60ms }\n";

        assertThat(check(api, "{}", 0)).contains("work");
        assertThat(folder.resolve("model1.yaml"))
                .content()
                .containsPattern("work: \\{ exponential: (49\\.[89]|50)")
                .containsPattern("work, [56]\\d % is in requests of sizes that were never timed")
                .doesNotContain("nodes.disk.sync");
    }

    @Test
    @Tag("simulation")
    void workWhoseRarestRequestsMatterStaysAsItIs() throws Exception {
        for (String work : List.of(
                "{ bimodal: { short: 1ms, long: 10s, share: 0.01% } }", "{ lognormal: { mean: 10ms, sigma: 2.2 } }")) {
            assertThat(check(SERVICE.formatted("{ poisson: 30/s }", work, "speed: 1", "random"), "{}", 0))
                    .containsExactly("latency");
            assertThat(folder.resolve("model" + runs + ".yaml")).content().contains("would lose its rarest requests");
        }
    }

    @Test
    @Tag("simulation")
    void workWithoutOverheadKeepsItsMeanAndItsTail() throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 12; i++) {
            String work = i % 3 == 2
                    ? "{ hyperexponential: { phases: [{ share: 99.7%%, mean: 5ms }, { share: 0.3%%, mean: %dms }] } }"
                            .formatted(random.nextInt(20, 40))
                    : i % 3 == 0
                            ? "{ bimodal: { short: 5ms, long: 50ms, share: 0.0%d } }"
                                    .formatted(random.nextInt(100, 300))
                            : "{ lognormal: { mean: 5ms, sigma: 0.%d } }".formatted(random.nextInt(10, 99));
            assertThat(check(SERVICE.formatted("{ poisson: 300/s }", work, "speed: 1", "random"), "{}", 0))
                    .contains("work");
            Distribution own = work(null);
            Distribution fitted = work(folder.resolve("model" + runs + ".yaml"));
            assertThat(fitted.mean()).as(work).isCloseTo(own.mean(), withinPercentage(1));
            assertThat(1 + fitted.cv2()).as(work).isCloseTo(1 + own.cv2(), withinPercentage(10));
            assertThat(p99(fitted)).as(work).isCloseTo(p99(own), withinPercentage(10));
        }
    }

    private Distribution work(Path model) {
        return PretendedLiveRun.load(folder.resolve("scenario.yaml"), model)
                .scenario()
                .services()
                .getFirst()
                .work();
    }

    private static long p99(Distribution times) {
        RandomStream random = new RandomStream(2);
        return LongStream.generate(() -> times.sample(random))
                .limit(400_000)
                .sorted()
                .toArray()[396_000];
    }

    @Test
    @Tag("simulation")
    void otherSourcesOfWorkAndDelayAreFittedOrNamed() throws Exception {
        String zones = SERVICE.formatted("{ poisson: 30/s }", "1ms", "zone: b", "random, zones: a, betweenZones: 3ms");
        assertThat(check(zones, "services: { api: { balancer: { latency: 3ms, betweenZones: 4ms } } }", 0))
                .containsExactly("work", "latency", "betweenZones");

        String trace = "{ trace: { times: %s, works: %s } }"
                .formatted(
                        IntStream.range(0, 50).mapToObj(i -> 100 * i + "ms").toList(), Collections.nCopies(50, "5ms"));
        assertThat(check(SERVICE.formatted(trace, "", "speed: 1", "random").replace("work: \n", "\n"), "{}", 0))
                .containsExactly("latency");
        assertThat(folder.resolve("model2.yaml")).content().contains("because the trace contains");

        String links =
                GROUP.formatted("raft", "").replace("jitter", "links: [{ from: n1, to: n2, latency: 2ms }], jitter");
        check(links, GROUP_TRUTH.formatted("1ms"), 0);
        assertThat(folder.resolve("model3.yaml")).content().contains("does not apply to network.links");
    }

    @Test
    @Tag("simulation")
    void lossesThatTheGoodputHidesAreInTheVerdict() throws Exception {
        String api = SERVICE.formatted("{ constant: 400/s }", "9ms..11ms", "faults: []", "round-robin");
        String text = HEAD.replace("trials: 2", "trials: 3") + api + api.replace("services:\n  api", "  web");
        Path lossy = file("scenario", text.replace("[]", "[{ at: 2s, for: 280ms, crash: s1 }]"));
        LiveFiles live = PretendedLiveRun.write(lossy, file("truth", "{}"), folder.resolve("live"), 0);

        assertThat(compare(live, file("other", text), "{}").out())
                .containsIgnoringWhitespaces(
                        "off for the share of lost requests and the share of lost requests in web");
    }

    @Test
    @Tag("simulation")
    void aSearchUnderAModelRepeatsFromItsFolder() throws Exception {
        Path scenario = file("scenario", """
                scenario: x
                duration: 2s
                services:
                  api: { traffic: { arrivals: { constant: 1/s } }, work: 20ms, balancer: { policy: round-robin } }
                """);
        Path model = file("model", "services: { api: { work: 40ms } }");
        Path out = folder.resolve("search");
        String over = "services.api.traffic.load=10%..90%";
        Path first = folder.resolve("first");
        drydock("run", scenario, "--set", "services.api.work=25ms", "--out", first);
        drydock("run", first, "--model", model, "--find", "sojourn.p50 < 50ms", "--over", over, "--out", out);
        Files.delete(model);

        assertThat(drydock("run", out, "--out", folder.resolve("again")).out()).contains("The same");
    }

    @Test
    @Tag("simulation")
    void aModelOnTheCommandLineReplacesTheCopyInAFolder() throws Exception {
        Path scenario = file("scenario", HEAD + SLOW + "expect: [sojourn.p50 < 300ms]");
        Path first = folder.resolve("first");
        drydock("run", scenario, "--model", file("model", SLOW_TRUTH), "--out", first, "--no-report");
        Path slower = file("model", SLOW_TRUTH.replace("55ms", "80ms"));

        assertThat(drydock("run", first, "--out", folder.resolve("same"), "--no-report")
                        .status())
                .isZero();
        assertThat(drydock("run", first, "--model", slower, "--out", folder.resolve("new"), "--no-report", "--no-cure")
                        .status())
                .isEqualTo(1);
    }

    @Test
    @Tag("simulation")
    void serversThatGetOnlySomeSizesOfWorkDoNotStandForAll() throws Exception {
        String bySize = SERVICE.formatted(
                "{ poisson: 100/s }",
                "{ empirical: [10ms, 12ms, 14ms, 200ms] }",
                "faults: [{ at: 4s, for: 200ms, slow: s2, factor: 2 }]",
                "{ sita: { cutoffs: 50ms } }");

        assertThat(check(bySize, "{}", 0)).contains("work");
    }

    @Test
    @Tag("simulation")
    void rareWorkKeepsItsSizeWhicheverRunDrewIt() throws Exception {
        String work = "{ bimodal: { short: %s, long: %s, share: 2%% } }";
        String truth = "services: { api: { work: " + work.formatted("400us", "500.2ms") + " } }";
        for (String servers : List.of("speed: 1", "drift: [{ at: 4s, speed: 0.99 }]")) {
            for (int run = 0; run < 8; run++) {
                String text =
                        SERVICE.formatted("{ poisson: 4/s }", work.formatted("200us", "500ms"), servers, "random");
                LiveFiles live = PretendedLiveRun.write(
                        file("scenario", HEAD + text + "seed: " + run / 2),
                        file("truth", truth),
                        folder.resolve("live" + ++runs),
                        run % 2);
                Path model = folder.resolve("model" + runs + ".yaml");
                drydock("calibrate", live.folder().path(), "--out", model);

                List<Double> longs = Pattern.compile("([\\d.]+)ms")
                        .matcher(Files.readString(model).replaceFirst("(?s).*? work: (.*?)\\n.*", "$1"))
                        .results()
                        .map(each -> Double.valueOf(each.group(1)))
                        .filter(millis -> millis > 400)
                        .toList();
                assertThat(longs).as("%s, run %d", servers, run).hasSize(4).allMatch(millis -> millis < 510);
            }
        }
    }

    @Test
    @Tag("simulation")
    void aClosedLoopDoesNotTurnSpeedsIntoWork() throws Exception {
        String closed = "{ closed: { clients: 1 } }";
        String drift = "drift: [{ at: 2500ms, speed: 1 }, { at: 2501ms, speed: 0.4 }]";
        for (String text : List.of(
                SERVICE.formatted(closed, "10ms", "speed: 1", "random")
                        + "sweep: { services.api.servers.speed: [1, 2.5] }",
                SERVICE.formatted(closed, "10ms", drift, "random"))) {
            LiveFiles live = PretendedLiveRun.write(
                    file("scenario", HEAD + text),
                    file("truth", "services: { api: { balancer: { latency: 6ms } } }"),
                    folder.resolve("live" + ++runs),
                    0);
            Path model = folder.resolve("model" + runs + ".yaml");

            drydock("calibrate", live.folder().path(), "--out", model);

            assertThat(model).content().as(text).contains("work: 10ms");
            String varying = text.replace("10ms", "{ exponential: 10ms }");
            check(varying, "services: { api: { work: { exponential: 11ms }, balancer: { latency: 6ms } } }", 0);
            assertThat(folder.resolve("model" + runs + ".yaml"))
                    .content()
                    .containsPattern("work: \\{ exponential: (10\\.[89]|11(\\.[01]|ms))");
        }
    }

    @Test
    @Tag("simulation")
    void variantsWithTheSameDrawsAreOneSample() throws Exception {
        String text = SERVICE.formatted(
                "{ poisson: 12/s }", "{ exponential: 50ms }", "speed: 1", "[random, round-robin, two-choices, jsq]");
        for (int seed = 1; seed <= 3; seed++) {
            LiveFiles live = PretendedLiveRun.write(
                    file("scenario", HEAD + text + "seed: " + seed),
                    file("truth", "{}"),
                    folder.resolve("l" + seed),
                    0);
            Path model = folder.resolve("model" + seed + ".yaml");

            drydock("calibrate", live.folder().path(), "--out", model);

            assertThat(model).content().containsPattern("work: \\{ exponential: (49|50)(\\.\\d+)?ms");
        }
    }

    @Test
    @Tag("simulation")
    void theOverheadOfShortWorkDoesNotStretchLongWork() throws Exception {
        String work = "{ empirical: [1ms, 1ms, 1ms, 50ms] }";
        String truth = "services: { api: { work: { empirical: [1.5ms, 1.5ms, 1.5ms, 50.5ms] } } }";
        String drift = "drift: [{ at: 4s, speed: 0.9 }]";
        String plain = SERVICE.formatted("{ poisson: 200/s }", work, "speed: 1", "random");
        for (String text : List.of(
                SERVICE.formatted("{ poisson: 200/s }", work, drift, "{ sita: { cutoffs: 10ms } }"),
                plain + "    caller: { hedge: { after: 20ms, most: 2 } }\n",
                plain + "    workPer: request\n    caller: { tell: false, hedge: { after: 20ms, most: 2 } }\n")) {
            assertThat(check(text, truth, 0)).contains("work");
            Distribution fitted = work(folder.resolve("model" + runs + ".yaml"));
            assertThat(fitted.mean()).as(text).isCloseTo(13.75e6, withinPercentage(2));
        }
    }

    @Test
    @Tag("simulation")
    void workThatIsRepeatedBecauseItIsLongCountsOnce() throws Exception {
        String work = "{ empirical: [10ms, 10ms, 10ms, 10ms, 200ms] }";
        String api =
                SERVICE.formatted("{ poisson: 100/s }", work, "speed: 1", "random")
                                .replace("cores: 8", "cores: 99") + "    workPer: request\n";
        String db =
                "  db: { work: " + work + ", servers: { cores: 99 }, balancer: { policy: random, latency: 1ms } }\n";
        for (String caller : List.of("timeout: 100ms, retries: { most: 3 }", "hedge: { after: 50ms, most: 2 }")) {
            String repeating = api + "    caller: { tell: false, " + caller + " }\n";
            assertThat(check(repeating, "{}", 0)).contains("work");
            assertThat(check(repeating.replace(work, "1ms") + "    calls: [{ service: db }]\n" + db, "{}", 0))
                    .containsExactly("work", "latency", "work", "latency");
        }
    }

    @Test
    @Tag("simulation")
    void waitingInABalancerIsNoDelayOfIt() throws Exception {
        String api = SERVICE.formatted("{ poisson: 30/s }", "10ms", "speed: 1", "random");
        String limited = api + "    caller: { limit: { requests: 1, queue: 100 } }\n";

        assertThat(check(limited + api.replace("services:\n  api", "  web"), "{}", 0))
                .containsExactly("work", "work", "latency");
        assertThat(folder.resolve("model1.yaml")).content().contains("caller.limit.queue");
        assertThat(causes(limited, "{}", "{}")).isEmpty();
    }

    @Test
    @Tag("simulation")
    void requestsThatWaitForAConnectionAreNoHealthChecks() throws Exception {
        assertThat(check(SERVICE.formatted("{ poisson: 100/s }", "5ms", "speed: 1", "random, maxconn: 1"), "{}", 0))
                .contains("work");
    }

    @Test
    @Tag("simulation")
    void healthChecksThatTakeTimeAreNoWork() throws Exception {
        String health = "health: { active: { interval: 50ms, timeout: 50ms, cost: %s } }";
        String truth = "services: { api: { work: 40.5ms, balancer: { %s } } }".formatted(health.formatted("1.5ms"));
        for (String servers : List.of("speed: 1", "drift: [{ at: 4s, speed: 0.8 }]")) {
            String text = SERVICE.formatted("{ poisson: 30/s }", "40ms", servers, "random, " + health.formatted("1ms"))
                    + "    calls: [{ service: db }]\n"
                    + "  db: { work: 1ms, servers: { cores: 9 }, balancer: { policy: random, latency: 1ms } }\n";

            assertThat(check(text, truth, 0)).containsExactly("work", "latency", "work", "latency");
            Path old = folder.resolve("old" + runs);
            PretendedLiveRun.write(folder.resolve("scenario.yaml"), folder.resolve("truth.yaml"), old, 0, true);
            Done estimated = drydock("calibrate", old);
            assertThat(estimated.err()).containsIgnoringWhitespaces("work is only estimated");
            assertThat(estimated.out())
                    .containsPattern(servers.startsWith("speed") ? "work: 40\\.[45]" : "api.work is not in the model");
        }
    }

    @Test
    @Tag("simulation")
    void manyFaultsInOneTrialGiveNoVerdict() throws Exception {
        String text = "scenario: Kills\nduration: 30s\nmeasure: { warmup: 1s, trials: 1 }\n"
                + GROUP.formatted("raft", "{ from: 2s, every: 3s, for: 1s, crash: leader }");
        LiveFiles live = PretendedLiveRun.write(
                file("scenario", text), file("truth", GROUP_TRUTH.formatted("1ms")), folder.resolve("live"), 0);
        Path slower = file("other", text.replace("disk:", "raft: { electionTimeout: 600ms..700ms }, disk:"));

        assertThat(compare(live, slower, "{}").status()).isZero();
        assertThat(live.comparison().orElseThrow().variants().getFirst().measures())
                .anyMatch(each -> each.name().equals("leaderless.median"))
                .allMatch(each -> each.status() == Status.UNDECIDED);
    }

    @Test
    @Tag("simulation")
    void aFaultThatTheRunMissedIsNamedAndFailsTheComparison() throws Exception {
        Path scenario = file("scenario", HEAD + SLOW);
        LiveFiles live = PretendedLiveRun.write(scenario, file("truth", "{}"), folder.resolve("live"), 0);
        assertThat(compare(live, scenario, "{}").status()).isZero();
        RunRecord run = live.folder().read();
        VariantRecord only = run.variants().getFirst();
        List<Verdict> missed = List.of(Verdict.broken(Checks.COMPLETE, "a fault was missed"));
        VariantRecord incomplete = VariantRecordBuilder.builder(only)
                .trials(only.trials().stream()
                        .map(trial -> trial.withVerdicts(missed))
                        .toList())
                .build();
        live.folder().write(run.withVariants(List.of(incomplete)));

        assertThat(drydock("calibrate", live.folder().path()).err()).containsIgnoringWhitespaces("a fault was missed.");
        Done compared = compare(live, scenario, "{}");
        assertThat(compared.status()).as(compared.err()).isEqualTo(1);
        assertThat(compared.out()).containsIgnoringWhitespaces("does not judge the simulation. The live run failed");
    }

    @Test
    @Tag("simulation")
    void aStoppedTrialIsFittedToItsOwnPartAndJudgesNothing() throws Exception {
        String drift = "drift: [{ at: 6s, speed: 1 }, { at: 7s, speed: 0.5 }]";
        String text = HEAD.replace("trials: 2", "trials: 1")
                + SERVICE.formatted("{ poisson: 30/s }", "50ms", drift, "random")
                + "sweep: { services.api.servers.cores: [8, 9] }";
        Path truth = file("truth", "services: { api: { work: 75ms } }");
        LiveFiles live = PretendedLiveRun.write(file("part", text), truth, folder.resolve("live"), 0);
        Path whole = file("whole", text.replace("5s", "30s").replace("trials: 1", "trials: 8"));
        RunRecord run = live.folder().read();
        VariantRecord stopped = VariantRecordBuilder.builder(run.variants().getFirst())
                .durationNanos(30_000_000_000L)
                .build();
        VariantRecord notBegun = VariantRecordBuilder.builder(run.variants().getLast())
                .trialsDone(0)
                .trials(List.of())
                .summary(List.of())
                .build();
        live.folder()
                .write(RunRecordBuilder.builder(run)
                        .variants(List.of(stopped, notBegun))
                        .scenario(PretendedLiveRun.LOADER.print(PretendedLiveRun.load(whole, null)))
                        .durationNanos(30_000_000_000L)
                        .interrupted(true)
                        .build());

        Done calibrated = drydock("calibrate", live.folder().path());
        assertThat(calibrated.out()).as(calibrated.err()).contains("work: 75");
        Done compared = compare(live, whole, Files.readString(truth));
        assertThat(compared.status()).as(compared.err()).isZero();
        assertThat(compared.err()).containsPattern("not compared.*9'");
        assertThat(live.comparison().orElseThrow().suggestions()).isEmpty();
        assertThat(live.comparison().orElseThrow().variants().getFirst().measures())
                .isNotEmpty()
                .allMatch(each -> each.status() == Status.UNDECIDED);
    }

    @Test
    @Tag("simulation")
    void aSweepOfDataFilesIsReadFromTheirCopies() throws Exception {
        Files.writeString(folder.resolve("a.csv"), "5ms\n10ms\n");
        Files.writeString(folder.resolve("b.csv"), "20ms\n30ms\n");
        String text = SERVICE.formatted("{ poisson: 30/s }", "{ empirical: a.csv }", "speed: 1", "random")
                + "sweep: { services.api.work.empirical: [a.csv, b.csv] }";

        assertThat(check(text, "services: { api: { balancer: { latency: 2.4ms } } }", 0))
                .containsExactly("latency");
        LiveFiles live = new LiveFiles(new RunFolder(folder.resolve("live1")));
        assertThat(compare(live, folder.resolve("scenario.yaml"), "{}").err()).isEmpty();
        assertThat(drydock("compare-live", live.folder().path()).err()).isEmpty();
    }

    @Test
    @Tag("simulation")
    void aRunWithAPlugInIsComparedWithoutItsCode() throws Exception {
        Path plugin = folder.resolve("mine");
        Files.writeString(
                Files.createDirectories(plugin.resolve("META-INF/services")).resolve(PolicyProvider.class.getName()),
                Lab.Even.class.getName());
        Path scenario = file("scenario", HEAD + SLOW.replace("random", "mine"));
        Path live = folder.resolve("live");
        for (Path out : List.of(live, folder.resolve("simulated"))) {
            drydock("run", scenario, "--plugin", plugin, "--out", out, "--no-report");
        }
        new LiveFiles(new RunFolder(live))
                .write(new LiveRecord("Simulator", List.of(), List.of(), List.of(), List.of()));

        Done compared = drydock("compare-live", live, "--simulated", folder.resolve("simulated"));
        Done calibrated = drydock("calibrate", live);

        assertThat(compared.status()).as(compared.err()).isZero();
        assertThat(calibrated.status()).isEqualTo(2);
        assertThat(List.of(compared.err(), calibrated.err()))
                .allSatisfy(err -> assertThat(err).containsIgnoringWhitespaces("does not load plug-ins"));
    }

    @Test
    @Tag("simulation")
    void noServiceIsJudgedInPlaceOfAnother() throws Exception {
        String head = HEAD.replace("trials: 2", "trials: 4");
        String api = SERVICE.formatted("{ constant: 200/s }", "1ms..3ms", "speed: 1", "round-robin");
        String both = head + api + api.replace("services:\n  api", "  web");
        Path truth = file("truth", "services: { web: { work: 3ms..5ms } }");
        LiveFiles live = PretendedLiveRun.write(file("scenario", both), truth, folder.resolve("live"), 0);

        assertThat(compare(live, file("other", head + api), "{}").out())
                .containsIgnoringWhitespaces("? The simulation", "The goodput in web was not compared");
        String reversed = head + api.replace("api", "web") + api.replace("services:\n", "");
        Done replacing = compare(live, file("other", reversed), "{}");
        assertThat(replacing.out()).containsIgnoringWhitespaces("Replaced the simulated run in");
        assertThat(List.of(replacing, drydock("compare-live", live.folder().path())))
                .allSatisfy(done -> assertThat(done.err()).containsIgnoringWhitespaces("another scenario"));
        assertThat(live.comparison().orElseThrow().variants().getFirst().measures())
                .isEmpty();
        assertThat(compare(live, file("other", both), "{}").err()).isEmpty();
        for (String written :
                List.of("api.sojourn.p50", "web.sojourn.p50", "sojourn.p50", "web.latency.p50", "latency")) {
            String owner = written.replaceFirst("(sojourn|latency).*", "");
            drydock("compare-live", live.folder().path(), "--tolerance", written + "=50%");
            OfVariant variant = live.comparison().orElseThrow().variants().getFirst();
            assertThat(List.of("sojourn.p50", "web.sojourn.p50"))
                    .extracting(name -> variant.named(name).orElseThrow().tolerance())
                    .containsExactly(owner.equals("web.") ? 0.15 : 0.5, owner.equals("api.") ? 0.15 : 0.5);
        }
        for (String wide : List.of("api.sojourn", "api.p50", "api.latency", "sojourn", "p50")) {
            drydock("compare-live", live.folder().path(), "--tolerance=sojourn.p50=5%", "--tolerance=" + wide + "=50%");
            OfVariant variant = live.comparison().orElseThrow().variants().getFirst();
            assertThat(variant.named("sojourn.p50").orElseThrow().tolerance())
                    .as(wide)
                    .isEqualTo(0.05);
        }
    }

    @Test
    @Tag("simulation")
    void harmToAnyServiceCounts() throws Exception {
        String web = SLOW.replace("services:\n  api", "  web");
        LiveFiles files = PretendedLiveRun.write(
                file("scenario", HEAD + SLOW + web), file("truth", SLOW_TRUTH), folder.resolve("live"), 0);
        addOverhead(files, "web", 110);

        assertThat(drydock("calibrate", files.folder().path()).err()).contains("less accurate: web.sojourn.p50");
    }

    @Test
    @Tag("simulation")
    void noCostOfTheScenarioCountsTwiceOrIsLost() throws Exception {
        String truth = GROUP_TRUTH.formatted("1ms");
        String group = GROUP.formatted("raft", "");
        assertThat(check(group.replace("disk:", "cpu: { perSend: 10us }, disk:"), truth, 0))
                .containsExactly("jitter", "sync");
        assertThat(check(group + "sweep: { nodes.disk.bandwidth: [1MB/s] }", truth, 0))
                .containsExactly("jitter", "perMessage", "perRequest");
        String preset = group.replace("disk: { sync: 1ms }", "like: etcd");
        assertThat(check(preset, truth, 0)).containsExactly("jitter", "sync", "perMessage", "perRequest");
        Path swept = folder.resolve("swept");
        PretendedLiveRun.write(
                file("swept", HEAD + preset + "sweep: { nodes.disk: [{ blocking: true }] }"),
                file("truth", truth),
                swept,
                0);
        assertThat(drydock("calibrate", swept).out()).contains("jitter").doesNotContain("perMessage:", "perRequest:");
        assertThat(check(preset.replace("[]", "[{ at: 4s, slowDisk: all, factor: 4 }]"), truth, 0))
                .containsExactly("jitter");
    }

    @Test
    @Tag("simulation")
    void aComparisonBlamesOnlyWhatTheModelLacks() throws Exception {
        String sweep = SLOW + "sweep: { services.api.servers.speed: [1, 2] }";
        String truth = SLOW_TRUTH.replace("55ms", "75ms");
        assertThat(causes(sweep, truth, truth)).isEmpty();
        assertThat(causes(SLOW, truth, "{}"))
                .satisfiesExactly(
                        work -> assertThat(work).contains("took 300 ms", "assumes 200 ms"),
                        proxy -> assertThat(proxy).contains("took 800 µs", "assumes 0."));
        String disks =
                GROUP.formatted("raft", "{ at: 0s, slowDisk: n2, factor: 4 }") + "sweep: { nodes.disk.sync: [3ms] }";
        assertThat(causes(disks, GROUP_TRUTH.formatted("1ms"), "{}"))
                .isNotEmpty()
                .noneMatch(cause -> cause.contains("syncs"));
        assertThat(causes(disks, GROUP_TRUTH.formatted("1ms"), "nodes: { cpu: { perSend: 40us } }"))
                .noneMatch(cause -> cause.contains("steps"));
        String group = GROUP.formatted("raft", "");
        String far = GROUP_TRUTH.formatted("1ms").replace("300us", "900us");
        assertThat(causes(group, far, "{}")).anyMatch(cause -> cause.contains("Messages took 700 µs"));
        assertThat(causes(group, far, far)).isEmpty();
        String web =
                "{ traffic: { arrivals: { poisson: 90/s } }, work: 1ms, balancer: { policy: random, latency: 1ms } }";
        assertThat(causes(SLOW + "sweep: { services.web: [" + web + "] }", "{}", "{}"))
                .isEmpty();
        String unequal = SLOW.replace("30/s", "1/s") + "  web: " + web.replace("90/s", "200/s") + "\n";
        String delays = "services: { api: { balancer: { latency: 2.5ms } }, web: { balancer: { latency: 1.1ms } } }";
        assertThat(causes(unequal, delays, delays)).isEmpty();
    }

    @Test
    @Tag("simulation")
    void aRareLongShareOfWorkKeepsItsWeight() throws Exception {
        NormalDistribution normal = new NormalDistribution(Math.log(5000), 1);
        String work = "{ empirical: "
                + IntStream.range(0, 200)
                        .mapToObj(i -> i < 3
                                ? "500ms"
                                : Math.round(Math.exp(normal.inverseCumulativeProbability((i - 2.5) / 197))) + "us")
                        .toList()
                + " }";
        assertThat(check(SERVICE.formatted("{ poisson: 400/s }", work, "speed: 1", "random"), "{}", 0))
                .contains("work");
    }

    @Test
    @Tag("simulation")
    void undisturbedWorkGetsTheShapeThatWasMeasured() throws Exception {
        String service = SERVICE.formatted("{ poisson: 300/s }", "{ empirical: [%s] }", "speed: 1", "random");
        String truth = "services: { api: { work: { empirical: [200us, 200us, 200us, 10.1ms] } } }";
        for (String work : List.of("200us", "100us, 100us, 100us, 10ms")) {
            assertThat(check(service.formatted(work), truth, 0)).contains("work");
        }
    }

    @Test
    @Tag("simulation")
    void rareLongWorkAndOverheadsAreFittedBesideFaultsAndSpeeds() throws Exception {
        String truth = "services: { api: { work: { empirical: [200us, 200us, 200us, 10.1ms] } } }";
        String work = "{ empirical: [100us, 100us, 100us, 10ms] }";
        for (String servers : List.of("speed: 2", "faults: [{ at: 2s, slow: 1 of s1 }, { at: 4s, crash: s1 }]")) {
            assertThat(check(SERVICE.formatted("{ poisson: 300/s }", work, servers, "random"), truth, 0))
                    .contains("work");
        }
        String drift = "drift: [{ at: 4s, speed: 0.9 }]";
        assertThat(check(SERVICE.formatted("{ poisson: 300/s }", "200us", drift, "random"), truth, 0))
                .contains("work");
        for (String real : List.of(truth, truth.replace("200us", "100us").replace("10.1ms", "25ms"))) {
            assertThat(check(SERVICE.formatted("{ poisson: 300/s }", work, drift, "random"), real, 0))
                    .contains("work");
        }
    }

    @Test
    @Tag("simulation")
    void aServiceThatNeverAnswersLiveIsInTheVerdict() throws Exception {
        String text = HEAD.replace("trials: 2", "trials: 3") + SLOW;
        String web = SLOW.replace("services:\n  api", "  web");
        Path dead = file("scenario", text + web.replace("slow: all, factor: 4", "crash: all"));
        LiveFiles live = PretendedLiveRun.write(dead, file("truth", "{}"), folder.resolve("live"), 0);

        assertThat(compare(live, file("other", text + web), "{}").out())
                .containsIgnoringWhitespaces("is off for the goodput in web");
    }

    @Test
    @Tag("simulation")
    void aMeasureThatIsAskedForAndNotComparedIsNamed() throws Exception {
        List<String> faults = List.of("{ at: 3s, crash: leader }", "");
        for (String asked : List.of("answer: [leaderless.mean, terms]", "expect: [leaderless.mean < 9s, terms < 9]")) {
            String text = HEAD + GROUP + asked;
            for (List<String> both : List.of(faults, faults.reversed())) {
                LiveFiles live = PretendedLiveRun.write(
                        file("scenario", text.formatted("raft", both.getFirst())),
                        file("truth", GROUP_TRUTH.formatted("1ms")),
                        folder.resolve("live" + ++runs),
                        0);

                assertThat(compare(live, file("other", text.formatted("raft", both.getLast())), "{}")
                                .out())
                        .containsIgnoringWhitespaces(
                                "The mean leaderless time was not compared, because at least one run has no value.",
                                "term was not compared, because no tolerance is set.");
            }
        }
    }

    @Test
    @Tag("simulation")
    void aMeasureThatOneVariantLacksIsJudgedInTheOthers() throws Exception {
        Path scenario = file(
                "scenario",
                HEAD.replace("trials: 2", "trials: 3")
                        + SERVICE.formatted("{ poisson: 100/s }", "{ exponential: 10ms }", "speed: 1", "random")
                        + "sweep: { services.api.servers.faults: [[{ at: 0s, crash: all }], []] }");
        LiveFiles live = PretendedLiveRun.write(scenario, file("truth", SLOW_TRUTH), folder.resolve("live"), 0);

        assertThat(compare(live, scenario, "{}").out())
                .containsIgnoringWhitespaces(
                        "However, the median latency (where both runs have one) was 59",
                        "is off for the median latency (where both runs have one)");
    }

    @Test
    @Tag("simulation")
    void aLossOfTheLeaderCountsOnlyUntilTheLoadEnds() throws Exception {
        String text = HEAD.replace("trials: 2", "trials: 3") + GROUP.formatted("raft", "{ at: 4s, crash: all }")
                + "sweep: { duration: [6s] }";
        LiveFiles live = PretendedLiveRun.write(
                file("scenario", text), file("truth", GROUP_TRUTH.formatted("1ms")), folder.resolve("live"), 0);

        compare(live, file("scenario", text), "{}");

        OfVariant variant = live.comparison().orElseThrow().variants().getFirst();
        assertThat(List.of(
                        variant.named("leaderless.median").orElseThrow(),
                        variant.faults().getFirst()))
                .extracting(
                        each -> each.simulated().value(),
                        each -> each.measured().value())
                .containsOnly(tuple(2e9, 2e9));

        String unswept = text.substring(0, text.indexOf("sweep"));
        Path longer = file("scenario", unswept.replace("5s", "9s"));
        live = PretendedLiveRun.write(longer, folder.resolve("truth.yaml"), folder.resolve("longer"), 0);
        compare(live, file("other", unswept), "{}");
        assertThat(live.comparison().orElseThrow().variants().getFirst().faults())
                .extracting(each -> each.simulated().value())
                .containsExactly(1e9);
    }

    @Test
    @Tag("simulation")
    void aFaultIsComparedWithItselfHoweverLateItCame() throws Exception {
        String text = HEAD.replace("trials: 2", "trials: 4")
                + GROUP.formatted(
                        "raft",
                        "{ at: 1s, for: 500ms, slowDisk: n2, factor: 2 }, { at: %s, for: 100ms, network: { slower: 2 } },"
                                + " { at: 3s, crash: leader }");
        String truth = GROUP_TRUTH.formatted("1ms");
        for (List<String> times : List.of(List.of("1s", "1150ms"), List.of("1150ms", "1050ms"))) {
            LiveFiles live = PretendedLiveRun.write(
                    file("scenario", text.replace("%s", times.getLast())),
                    file("truth", truth),
                    folder.resolve("live" + ++runs),
                    0);

            compare(live, file("other", text.replace("%s", times.getFirst())), truth);

            assertThat(live.comparison().orElseThrow().variants().getFirst().faults())
                    .singleElement()
                    .satisfies(crash -> {
                        assertThat(crash.name()).endsWith("crash");
                        assertThat(crash.measured().value())
                                .isCloseTo(crash.simulated().value(), withinPercentage(50));
                    });
        }
    }

    @Test
    @Tag("simulation")
    void variantsAreRankedByEveryService() throws Exception {
        String api = SERVICE.formatted("{ poisson: 50/s }", "{ exponential: 10ms }", "speed: 1", "random");
        String text = HEAD.replace("trials: 2", "trials: 4") + api + api.replace("services:\n  api", "  web")
                + "sweep: { services.web.servers.speed: { a: %s, b: %s } }";
        LiveFiles live = PretendedLiveRun.write(
                file("scenario", text.formatted(1, 1.05)), file("truth", "{}"), folder.resolve("live"), 0);

        assertThat(compare(live, folder.resolve("scenario.yaml"), "{}").out())
                .containsIgnoringWhitespaces("The ranking is confirmed");
        Done reversed = compare(live, file("other", text.formatted(1.05, 1)), "{}");
        assertThat(reversed.out()).containsIgnoringWhitespaces("It ranks the variants differently");
        assertThat(reversed.status()).isEqualTo(1);
    }

    @Test
    @Tag("simulation")
    void serversThatWorkedOnlyLiveAreFitted() throws Exception {
        for (String servers : List.of("speed: 1", "drift: [{ at: 4s, speed: 0.9 }]")) {
            String text = SERVICE.formatted("{ constant: 5/s }", "10ms", servers, "random");

            check(text.replace("count: 2", "count: 30"), "{}", 1);

            assertThat(folder.resolve("model" + runs + ".yaml")).content().contains("# 40 service times");
        }
    }

    private List<String> causes(String text, String truth, String model) throws Exception {
        Path scenario = file("scenario", HEAD + text);
        LiveFiles live = PretendedLiveRun.write(scenario, file("truth", truth), folder.resolve("live" + ++runs), 0);
        compare(live, scenario, model);
        return live.comparison().orElseThrow().suggestions();
    }

    private Done compare(LiveFiles live, Path scenario, String model) throws IOException {
        Path out = folder.resolve("simulated" + ++runs);
        drydock("run", scenario, "--model", file("model", model), "--out", out, "--no-report", "--no-cure");
        return drydock("compare-live", live.folder().path(), "--simulated", out);
    }

    @Test
    @Tag("simulation")
    void aSimulationWithOtherLoadOrFaultsIsNamed() throws Exception {
        String api = HEAD + SERVICE.formatted("{ constant: 200/s }, load: 30%", "1ms..3ms", "speed: 1", "round-robin");
        String truth = "services: { api: { work: 2ms..4ms } }";
        LiveFiles live = PretendedLiveRun.write(file("scenario", api), file("truth", truth), folder.resolve("live"), 0);

        assertThat(compare(live, file("other", api), truth).err()).doesNotContain("another scenario");
        assertThat(List.of(
                        api.replace("30%", "40%"),
                        api.replace("constant", "poisson"),
                        api.replace("round-robin", "random"),
                        api.replace("speed: 1", "speed: 1, weight: 2"),
                        api.replace("speed: 1", "faults: [{ at: 1s, crash: s1 }]")))
                .allSatisfy(other -> assertThat(
                                compare(live, file("other", other), truth).err())
                        .containsIgnoringWhitespaces("another scenario (services.api."));
    }

    @Test
    @Tag("simulation")
    void aComparisonNamesTheVariantsThatItLacks() throws Exception {
        String sweep = HEAD + SLOW + "sweep: { services.api.servers.speed: ";
        LiveFiles live = PretendedLiveRun.write(
                file("scenario", sweep + "[1, 2] }"), file("truth", SLOW_TRUTH), folder.resolve("live"), 0);

        assertThat(compare(live, file("other", sweep + "[3] }"), "{}").status()).isEqualTo(2);
        assertThat(compare(live, file("other", sweep + "[1] }"), "{}").err()).containsPattern("not compared.*2'");
        compare(live, file("other", sweep + "[2] }"), SLOW_TRUTH);
        assertThat(live.comparison().orElseThrow().suggestions()).isEmpty();
    }

    @Test
    @Tag("simulation")
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aClosedLoopWithoutCostsIsNotSimulatedToItsEnd() throws Exception {
        String free = GROUP.formatted("raft", "")
                .replace("1ms", "100ns")
                .replace("200us", "1ns")
                .replace("poisson: 40/s", "closed: { clients: 8 }");
        Path live = folder.resolve("live");
        PretendedLiveRun.write(file("scenario", HEAD + free), file("truth", GROUP_TRUTH.formatted("20ms")), live, 0);

        assertThat(drydock("calibrate", live).out()).contains("sync: 20");
    }

    @TestFactory
    @Tag("simulation")
    Stream<DynamicTest> aFewGeneratedScenarios() {
        return generated(0, 3);
    }

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> manyGeneratedScenarios() {
        return generated(3, Integer.getInteger("drydock.long.percent", 100));
    }

    private Stream<DynamicTest> generated(int first, int count) {
        return IntStream.range(first, first + count)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
                    if (seed % 3 == 0) {
                        group(new SplittableRandom(seed));
                    } else {
                        services(new SplittableRandom(seed));
                    }
                }));
    }

    private void group(SplittableRandom random) throws Exception {
        String faults = fault(
                        random,
                        "slowDisk: leader, factor: 4",
                        "slowDisk: n2, factor: 4",
                        "slow: n1, factor: 4",
                        "pause: n3")
                + ", "
                + fault(
                        random,
                        "crash: leader",
                        "isolate: follower",
                        "network: { loss: 5% }",
                        "network: { slower: 3 }");
        String sweep =
                any(random, "", "sweep: { nodes.group.count: [3, 5] }", "sweep: { network.latency: [1ms, 5ms] }");
        assertThat(check(
                        seed(random) + GROUP.formatted(any(random, "raft", "multi-paxos"), faults) + sweep,
                        GROUP_TRUTH.formatted(shape(random).apply(random.nextInt(500, 3000))),
                        0))
                // Every busy link may end at a slowed or paused leader.
                .contains("perMessage", faults.contains("slowDisk") ? "jitter" : "sync");
    }

    private void services(SplittableRandom random) throws Exception {
        IntFunction<String> work = shape(random);
        String servers =
                any(random, "", "speed: 2, ", "drift: [{ at: 4s, speed: 0.4 }], ", "warmup: { from: 30%, over: 3s }, ")
                        + "faults: [" + fault(random, "slow: s1, factor: 4", "slow: all, factor: 2") + ", "
                        + fault(random, "crash: s2", "pause: s2", "slow: s2, factor: 3", "drain: s2") + "]";
        String db =
                "\n  db: { work: 15ms, servers: { count: 1, cores: 32 }, balancer: { policy: random, latency: 1ms } }\n";
        String scenario = seed(random)
                + SERVICE.formatted(
                        any(random, "{ poisson: 100/s }", "{ poisson: 1/s }, load: 10%", "{ closed: { clients: 4 } }"),
                        work.apply(10_000),
                        servers,
                        any(
                                random,
                                "random",
                                "round-robin",
                                "least-outstanding",
                                "random, health: { active: { interval: 100ms, timeout: 50ms } }"))
                + any(
                        random,
                        "",
                        "    caller: { timeout: 200ms, retries: { most: 1 } }\n",
                        "    calls: [{ service: db }]" + db)
                + any(
                        random,
                        "",
                        "sweep: { services.api.servers.speed: [0.5, 1] }",
                        "sweep: { services.api.servers.count: [2, 4] }");
        String truth = "services: { api: { work: %s, balancer: { latency: 2.2ms } }, db: { work: 15ms } }"
                .formatted(work.apply(10_000 + 1_500 * random.nextInt(3)));
        assertThat(check(scenario, truth, random.nextInt(2))).contains("work", "latency");

        Path old = folder.resolve("old" + runs);
        PretendedLiveRun.write(folder.resolve("scenario.yaml"), folder.resolve("truth.yaml"), old, 0, true);
        checkModel(old, scenario);
    }

    private static String seed(SplittableRandom random) {
        return "seed: " + random.nextInt(1, 1000) + "\n";
    }

    private static IntFunction<String> shape(SplittableRandom random) {
        String shape = any(
                random,
                "A",
                "{ exponential: A }",
                "{ lognormal: { median: A, p99: B } }",
                "{ empirical: [A, A, A, B] }");
        return micros -> shape.replace("A", micros + "us").replace("B", 4 * micros + "us");
    }

    private static String fault(SplittableRandom random, String... kinds) {
        return "{ at: " + random.nextInt(3000) + "ms, for: " + random.nextInt(300, 3000) + "ms, " + any(random, kinds)
                + " }";
    }

    private static String any(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Calibrates, checks each fitted mean and the model's median latency, and returns the fitted keys. */
    private List<String> check(String text, String truthText, int luck) throws Exception {
        Path live = folder.resolve("live" + ++runs);
        PretendedLiveRun.write(file("scenario", HEAD + text), file("truth", truthText), live, luck);
        return checkModel(live, text);
    }

    private List<String> checkModel(Path live, String text) throws Exception {
        Path scenario = folder.resolve("scenario.yaml");
        Path truthFile = folder.resolve("truth.yaml");
        Path modelFile = folder.resolve("model" + runs + ".yaml");

        Done done = drydock("calibrate", live, "--out", modelFile);

        assertThat(done.status()).as("%s%s", done.err(), text).isZero();
        if (text.contains("slowDisk")) {
            assertThat(done.err()).doesNotContain("journal syncs, but the run has none.");
        }
        Loaded truth = PretendedLiveRun.load(scenario, truthFile);
        Loaded model = PretendedLiveRun.load(scenario, modelFile);
        List<String> keys = new ArrayList<>();
        int noise = 0;
        String written = Files.readString(modelFile);
        for (Matcher fitted = FITTED.matcher(written); fitted.find(); ) {
            String key = fitted.group(2);
            String before = written.substring(0, fitted.start());
            int service = IntStream.range(0, model.scenario().services().size())
                    .filter(each -> before.contains(
                            "\n  " + model.scenario().services().get(each).name() + ":"))
                    .max()
                    .orElse(0);
            // Four standard errors, because the long search checks hundreds of means.
            int percent = 4 * Integer.parseInt(fitted.group(1));
            assertThat(mean(model.scenario(), key, service))
                    .as("%s of %s, %s", key, live.getFileName(), text)
                    .isCloseTo(mean(truth.scenario(), key, service), withinPercentage(percent));
            noise = Math.max(noise, percent);
            keys.add(key);
        }
        double real = latency(truth);
        assertThat(Math.abs(latency(model) - real))
                .as("error of the latency, %s", text)
                .isLessThan(Math.abs(latency(PretendedLiveRun.load(scenario, null)) - real) + noise / 100.0);
        return keys;
    }

    private static double mean(Scenario scenario, String key, int service) {
        Optional<Distribution> times = switch (key) {
            case "work" -> Optional.of(scenario.services().get(service).work());
            case "latency" -> scenario.services().get(service).balancer().latency();
            case "betweenZones" -> scenario.services().get(service).balancer().betweenZones();
            case "jitter" -> scenario.network().jitter();
            case "sync" -> scenario.nodes().orElseThrow().disk().sync();
            case "perMessage" -> scenario.nodes().orElseThrow().cpu().perMessage();
            case "perRequest" -> scenario.nodes().orElseThrow().cpu().perRequest();
            default -> throw new AssertionError(key);
        };
        return times.orElseThrow().mean();
    }

    /** Returns the logarithm of the last variant's median latency, on seeds that the calibration has not seen. */
    private static double latency(Loaded loaded) {
        TrialSpec spec = loaded.variants().getLast().scenario().trial(PretendedLiveRun.PROTOCOLS);
        return Math.log(IntStream.range(0, 5)
                .mapToDouble(seed -> Trials.run(spec, seed, 1)
                        .record()
                        .measures()
                        .get(spec.cluster().isPresent() ? "all.p50" : "sojourn.p50"))
                .sorted()
                .toArray()[2]);
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), text);
    }
}
