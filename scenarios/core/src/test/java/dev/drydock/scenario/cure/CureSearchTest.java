package dev.drydock.scenario.cure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drydock.record.Cures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CureSearchTest {
    private static final String API = "services.api.";
    private static final String FAULTS = API + "servers.faults";

    /** A small service that passes. */
    private static final ScenarioText SERVICE = new ScenarioText("api.yaml", """
            scenario: A small service
            duration: 20s
            measure: { trials: 3 }
            services:
              api:
                traffic: { arrivals: { poisson: 30/s } }
                work: 20ms
                servers: { count: 2, cores: 2 }
                caller: { timeout: 1s }
                balancer: { policy: round-robin }
            expect: [ errors < 1% ]
            """);

    private static final String IMPATIENT = API + "caller.timeout=2ms";

    private static ScenarioRun service(String... set) {
        return ScenarioRun.of(SERVICE, set);
    }

    private static ScenarioRun question(String name, String... set) {
        return ScenarioRun.of(ScenarioText.read(CuredQuestionsTest.FOLDER.resolve(name + ".yaml")), set)
                .withTrials(List.of(3));
    }

    private static Cures search(ScenarioRun run) {
        return new CureSearch(run, run.run(), CureBudget.SMALL).run();
    }

    private static Screen screen(ScenarioRun run) {
        Failure failure = Failure.of(run.run()).orElseThrow();
        return Screen.of(failure, new Reruns(run, failure, List.of(), CureBudget.LARGE))
                .orElseThrow();
    }

    /** Searches among these changes alone; each is a fixed setting. */
    private static Findings among(ScenarioRun run, String... changes) {
        return among(
                run,
                Stream.of(changes)
                        .map(each ->
                                Candidate.fixed(Setting.parse(each).path(), each.contains("servers.co"), List.of(each)))
                        .toList());
    }

    private static Findings among(ScenarioRun run, List<Candidate> candidates) {
        Findings findings = new Findings();
        new ChangeSearch(screen(run), findings, 3).run(Move.plan(candidates));
        return findings;
    }

    private static Findings blame(ScenarioRun run) {
        Findings findings = new Findings();
        Screen screen = screen(run);
        new EventBlame(screen, screen.reruns().candidates(), findings, 1).run();
        return findings;
    }

    @Test
    void findsARoundValueThatDoublingDoesNotReach() {
        Cures.Cure cure = search(service(IMPATIENT)).cures().getFirst();

        assertThat(cure.set()).singleElement().asString().matches(API + "caller.timeout=[34]0ms");
        assertThat(cure.shift().before()).isEqualTo(1);
        RunRecord printed = service(cure.set().getFirst()).run();
        assertThat(RunVerdict.isAsExpected(printed)).isTrue();
        assertThat(Variants.summary(printed.variants().getFirst(), "errors")
                        .orElseThrow()
                        .mean()
                        .value())
                .isEqualTo(cure.shift().after());
    }

    @Test
    void anExtremeFactorRanksAfterAnOrdinaryChange() {
        String key = API + "caller.timeout";
        Candidate far = new Candidate(key, false, List.of(), "400us", Candidate.Direction.UP, false, 1, false);
        Candidate plain = Candidate.fixed("other", false, List.of(API + "caller={}"));
        ScenarioRun run = service(key + "=400us");
        Findings findings = new Findings();

        new ChangeSearch(screen(run), findings, 2)
                .run(List.of(
                        new Move.Planned(1, new Move(far, "40ms"), List.of()),
                        new Move.Planned(2, new Move(plain, ""), List.of())));

        assertThat(findings.best(3)).map(Cures.Cure::set).hasSize(2).first().isEqualTo(plain.set());
    }

    @Test
    void movesADefaultThatIsNotWritten() {
        assertThat(search(question("05", "duration=5s")).cures().getFirst().set())
                .containsExactly(API + "balancer.policy.zone-aware.minimumServers=4");
    }

    @Test
    void aBrokenLawGetsNoCureEvenIfABoundFailsToo() {
        ScenarioText text = new ScenarioText("group.yaml", """
                scenario: A group
                duration: 3s
                measure: { trials: 1 }
                nodes: { group: { protocol: raft, count: 3 } }
                workload: {}
                expect: [ write.p50 < 1us ]
                """);
        ScenarioRun slow = ScenarioRun.of(text);
        ScenarioRun wrong = ScenarioRun.of(text, "faults=[{at: 1500ms, crash: all, wipe: true, for: 100ms}]");
        RunRecord record = wrong.run();

        assertThat(CureSearch.applies(slow, slow.run())).isTrue();
        assertThat(RunVerdict.expectations(record)).containsExactly(Status.BROKEN);
        assertThat(Failure.failedChecks(record.variants().getFirst())).isNotEmpty();
        assertThat(CureSearch.applies(wrong, record)).isFalse();
    }

    @Test
    void takesALargerStepIfOneWithSideEffectsPassedByLuck() {
        Candidate limit = new Candidate(
                "queues.jobs.rabbitmq.max-length", false, List.of(), "500", Candidate.Direction.UP, true, 1, false);

        assertThat(among(question("30"), List.of(limit)).cures)
                .singleElement()
                .satisfies(cure -> assertThat(cure.worse()).isNotEmpty());
    }

    @Test
    void neverAdvisesLessWork() {
        Cures found = search(service("expect=[sojourn.p50 < 15ms]", "duration=5s"));

        assertThat(found.cures()).isEmpty();
        assertThat(found.closest()).isNull();
        assertThat(found.tried()).isNotEmpty().noneMatch(key -> key.contains("work") || key.contains("traffic"));
    }

    @Test
    void pairsChangesThatOnlyHelpTogether() {
        Findings found = among(
                service(IMPATIENT, API + "caller.deadline=2ms"),
                API + "caller.timeout=1s",
                API + "balancer.policy=random",
                API + "caller.deadline=1s");

        assertThat(found.cures)
                .map(Cures.Cure::set)
                .containsExactly(List.of(API + "caller.deadline=1s", API + "caller.timeout=1s"));
    }

    @Test
    void aPairOfSettingsComesBeforeOneThatDilutesAFaultWithServers() {
        String retries = API + "caller.retries={ most: 2 }";
        Findings found = among(
                service(IMPATIENT, FAULTS + "=[{ at: 1s, sinkhole: s1 }]", "expect=[errors < 5%]"),
                API + "caller.timeout=1s",
                API + "servers.count=40",
                retries);

        assertThat(found.best(1).getFirst().set()).containsExactly(retries, API + "caller.timeout=1s");
    }

    @Test
    void namesTheClosestMiss() {
        Findings found = among(
                service(API + "work=10ms..30ms", IMPATIENT), API + "caller.timeout=25ms", API + "caller.timeout=15ms");

        assertThat(found.closest().set()).containsExactly(API + "caller.timeout=25ms");
        assertThat(found.closest().flaw()).isEqualTo(Cures.Flaw.FAILS);
    }

    @Test
    void aChangeThatOnlyPassesOnTheSeedOfTheRunIsNoCure() {
        String change = API + "caller.timeout=29ms";
        Screen lucky = IntStream.rangeClosed(1, 40)
                .mapToObj(seed -> screen(
                        service("seed=" + seed, "measure.trials=1", "duration=1s", API + "work=10ms..30ms", IMPATIENT)))
                .filter(screen -> screen.with(List.of(change)).orElseThrow().passes())
                .findFirst()
                .orElseThrow();

        assertThat(Confirmation.of(lucky, List.of(change)).flaw()).contains(Cures.Flaw.UNCONFIRMED);
    }

    @Test
    void moreMemoryOnlyPostponesALeak() {
        Candidate limit = new Candidate(
                "nodes.containers.web.memoryLimit", true, List.of(), "512MiB", Candidate.Direction.UP, false, 1, false);

        Findings found = among(question("38", API + "traffic.arrivals.poisson=3/s"), List.of(limit));

        assertThat(found.cures).isEmpty();
        assertThat(found.closest().flaw()).isEqualTo(Cures.Flaw.POSTPONES);
    }

    @Test
    void anUpdateThatIsStillUnderWayAtTheEndIsNotCured() {
        Screen screen = screen(question("41", API + "traffic.arrivals.poisson=2/s", "expect=[web.serving.min > 90%]"));
        String web = "nodes.containers.web.";
        String surge = web + "rollout={maxSurge: 1, maxUnavailable: 0}";

        Rerun slow = screen.with(List.of(surge, web + "ready=100s")).orElseThrow();

        assertThat(RunVerdict.isFine(slow.record())).isTrue();
        assertThat(slow.passes()).isFalse();
        assertThat(screen.with(List.of(surge, web + "ready=5s")).orElseThrow().passes())
                .isTrue();
    }

    @Test
    void saysThatErrorsBecomeLatencyAndPrefersCapacityThen() {
        ScenarioRun run = service(
                API + "traffic.arrivals={spike: {rate: 20/s, peak: 400/s, at: 2s, for: 1s}}",
                API + "servers.queue=1",
                API + "caller.timeout=10s");

        List<Cures.Cure> cures =
                among(run, API + "servers.queue=500", API + "servers.cores=16").best(3);

        assertThat(cures).map(Cures.Cure::capacity).containsExactly(true, false);
        assertThat(cures.getFirst().worse()).isEmpty();
        assertThat(cures.getLast().worse()).map(shift -> shift.measure().name()).containsExactly("sojourn.p99");
    }

    @Test
    void settingsComeBeforeCapacity() {
        ScenarioRun run = service(
                API + "servers={count: 4, cores: 1}", API + "balancer.policy=random", "expect=[sojourn.p99 < 30ms]");

        assertThat(among(run, API + "servers.cores=8", API + "balancer.policy=round-robin")
                        .best(3))
                .map(Cures.Cure::capacity)
                .containsExactly(false, true);
    }

    @Test
    void aLatencyThatIsBoughtWithLostRequestsIsNoCure() {
        ScenarioRun run = service(API + "work=10ms..50ms", "expect=[sojourn.mean < 27ms]");

        Findings found = among(run, API + "caller.timeout=38ms");

        assertThat(found.cures).isEmpty();
        assertThat(found.closest().flaw()).isEqualTo(Cures.Flaw.LOSES);
    }

    @Test
    void skipsVariantsThatAreInvalidOrExplode() {
        Screen screen = screen(service(IMPATIENT));

        assertThat(screen.with(List.of(API + "servers.count=-1"))).isEmpty();
        assertThat(screen.with(List.of(API + "traffic.arrivals.poisson=20000/s")))
                .isEmpty();
        assertThat(screen.reruns().spent()).isLessThan(100_000);
        assertThat(screen.with(List.of(API + "caller.timeout=1s")).orElseThrow().passes())
                .isTrue();
    }

    @Test
    void blamesOnlyTheFaultThatMatters() {
        Findings found = blame(service(
                FAULTS + "=[{at: 2s, for: 9s, slow: all, factor: 2}, {silent: true, at: 5s, for: 5s, crash: all}]"));

        assertThat(found.harmless).containsOnlyKeys(0);
        assertThat(found.blamed.values()).singleElement().satisfies(event -> {
            assertThat(event.key()).isEqualTo(FAULTS + "[1]");
            assertThat(List.of(event.kind(), event.target(), event.at())).containsExactly("crash", "all", "5s");
            assertThat(event.passes()).isTrue();
        });
    }

    @Test
    void blamesBothFaultsIfEachSuffices() {
        Findings found = blame(service(FAULTS
                + "=[{at: 5s, for: 5s, sinkhole: all}, {at: 1s, for: 1ms, pause: s1}, {at: 5s, for: 5s, crash: all}]"));

        assertThat(found.blamed).containsOnlyKeys(0, 2);
        assertThat(found.blamed.values()).noneMatch(Cures.Event::passes);
        assertThat(found.harmless).containsOnlyKeys(1);
    }

    @Test
    void callsNoCrashHarmlessIfAnyTwoOfThreeSuffice() {
        Findings found = blame(ScenarioRun.of(new ScenarioText("group.yaml", """
                scenario: Three crashes
                duration: 15s
                measure: { trials: 3 }
                nodes: { group: { protocol: raft, count: 3 } }
                faults: [ { at: 1s, for: 10s, crash: n1 }, { at: 1s, for: 10s, crash: n2 }, { at: 1s, for: 10s, crash: n3 } ]
                expect: [ leaderless.total < 2s ]
                """)));

        assertThat(found.blamed).hasSize(2);
        assertThat(found.harmless).isEmpty();
    }

    @Test
    void noiseBlamesNothing() {
        for (int seed = 1; seed <= 8; seed++) {
            Findings found = blame(service(
                    "seed=" + seed,
                    "duration=5s",
                    API + "work={exponential: 100ms}",
                    API + "caller.timeout=20s",
                    FAULTS + "=[{at: 100ms, for: 50ms, drain: s1}]",
                    "expect=[sojourn.mean < 90ms]"));

            assertThat(found.blamed).isEmpty();
        }
    }

    @Test
    void aCureInASweepSelectsItsVariantAndKeepsItsExpectations() {
        List<String> swept =
                List.of("sweep." + API + "caller.timeout={patient: 1s, hasty: 2ms}", "expect=[errors < 1% with hasty]");
        ScenarioRun run = ScenarioRun.of(SERVICE, swept, List.<Path>of());

        Cures found = search(run);

        assertThat(found.variant()).isEqualTo(1);
        RunRecord printed = service(Stream.concat(swept.stream(), found.cures().getFirst().set().stream())
                        .toArray(String[]::new))
                .run();
        assertThat(RunVerdict.expectations(printed)).containsExactly(Status.HELD);
    }

    @Test
    void aPassingVariantIsTheCureOnlyInTheSameWorld() {
        Cures found = search(
                service("duration=5s", "sweep={" + API + "work: [20ms, 100us], " + API + "caller.timeout: [2ms, 7s]}"));

        assertThat(found.reruns()).isZero();
        assertThat(found.cures().getFirst().set()).endsWith(API + "work=20ms", API + "caller.timeout=7s");
        assertThat(search(service("duration=5s", IMPATIENT, "sweep." + API + "work=[20ms, 100us]"))
                        .curedBySweep())
                .isFalse();
    }

    @Test
    void aFaultAfterTheEndNeedsNoSearch() {
        for (int at : List.of(19, 20)) {
            ScenarioRun run = service(IMPATIENT, FAULTS + "=[{at: " + at + "s, for: 10ms, crash: s1}]");
            assertThat(CureSearch.applies(run, run.run())).isEqualTo(at < 20);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "servers.cores=8; 22ms; NO_WORK_MARGIN",
                "servers.faults=[{at: 5s, for: 5s, pause: all}]; 5200ms; NO_TIMING_MARGIN",
                "traffic.arrivals={constant: 190/s}; 100ms; NO_LOAD_MARGIN NO_WORK_MARGIN"
            })
    void aCureWithoutAMarginSaysSoAndRanksLater(String world, String timeout, String lacks) {
        String tight = API + "caller.timeout=" + timeout;
        Findings found = among(
                service(IMPATIENT, API + world),
                List.of(
                        Candidate.fixed("tight", false, List.of(tight)),
                        Candidate.fixed("wide", false, List.of(API + "caller.timeout=1m", API + "servers.count=4"))));

        assertThat(found.cures.getFirst().caveats().stream().map(Enum::name)).containsExactly(lacks.split(" ", -1));
        assertThat(found.best(3)).map(Cures.Cure::set).hasSize(2).last().isEqualTo(List.of(tight));
    }

    @Test
    void aRewriteComesAfterCapacityAndSaysSo() {
        Findings found = among(
                service(
                        "duration=5s",
                        API + "holdsCore=true",
                        API + "calls=[{service: db}]",
                        "services.db={work: 300ms, servers: {cores: 64}, balancer: {policy: random}}",
                        "expect=[api.errors < 1%]"),
                API + "holdsCore=false",
                API + "servers.cores=32");

        assertThat(found.best(3)).map(Cures.Cure::capacity).containsExactly(true, false);
        assertThat(found.best(3).getLast().caveats()).containsExactly(Cures.Caveat.NEEDS_CODE);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = ';',
            value = {
                "dead-server; caller.retries={ most: 2 }",
                "idle-close; connections.idleTimeout=4s",
                "drain-two; budget={ maxUnavailable: 1 }",
                "poll; maxPollRecords=200"
            })
    void removesTheMechanismOrLeavesAMargin(String name, String cure) {
        Cures found = search(ScenarioRun.of(ScenarioText.read(Path.of("src/test/resources/advice", name + ".yaml"))));

        assertThat(found.cures().getFirst().set()).first().asString().endsWith(cure);
        assertThat(found.cures().getFirst().caveats()).isEmpty();
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({
        "ip-hash, policy=nginx-least-conn",
        "no-keepalive, maxIdle=",
        "ejection-cap, maxEjectionShare=50%",
        "pick-first, policy=round-robin",
        "slow-start, probes.startup=",
        "pool-leak, caller.timeout=",
        "envoy-storm, budget={ underWay",
        "dns-ttl, service_ttl=5s"
    })
    void undoesAMisconfigurationInsteadOfMaskingIt(String name, String change) {
        Cures.Cure cure = search(
                        ScenarioRun.of(ScenarioText.read(Path.of("src/test/resources/advice", name + ".yaml"))))
                .cures()
                .getFirst();

        assertThat(cure.set().getFirst()).contains(change);
        assertThat(cure.lacksMargin()).isFalse();
        assertThat(cure.caveats().contains(Cures.Caveat.ENDS_AFFINITY)).isEqualTo(name.equals("ip-hash"));
    }

    @Test
    void theWorkOfAnInlineTraceGrows() {
        Screen screen = screen(ScenarioRun.of(new ScenarioText("trace.yaml", """
                scenario: A trace
                duration: 3s
                measure: { trials: 2, warmup: 0s }
                services:
                  api:
                    traffic: { arrivals: { trace: { times: [0s, 1s], works: [100ms, 200ms] } } }
                    balancer: { policy: random }
                    servers: { count: 1 }
                    caller: { timeout: 50ms }
                expect: [errors < 1%]
                """)));

        assertThat(screen.reruns().worlds())
                .flatMap(ChangedWorld::set)
                .containsExactly(API + "traffic.arrivals.trace.works=[120ms, 240ms]");
    }

    @Test
    void evenTwoClientsBecomeMore() {
        Screen screen = screen(
                service(API + "traffic.arrivals={closed: {clients: 2}}", "duration=2s", "expect=[sojourn.p50 < 15ms]"));

        assertThat(screen.reruns().worlds())
                .flatMap(ChangedWorld::set)
                .contains(API + "traffic.arrivals.closed.clients=3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            balancer.policy=[ring-hash, round-robin]                                    | ENDS_AFFINITY
            balancer=[{policy: ring-hash}, {policy: round-robin}]                       | ENDS_AFFINITY
            balancer.policy=[ring-hash, {bounded-ring-hash: {balanceFactor: 1.1}}]      |
            holdsCore=[true, false]                                                     | NEEDS_CODE
            """)
    void aPassingVariantHasTheCaveatsOfItsChange(String sweep, Cures.Caveat caveat) {
        Cures found = search(service(
                "duration=5s",
                API + "traffic={arrivals: {constant: 30/s}, keys: {uniform: 1}}",
                API + "balancer.policy=ring-hash",
                API + "servers.count=4",
                API + "holdsCore=true",
                API + "calls=[{service: db}]",
                "services.db={work: 150ms, servers: {cores: 64}, balancer: {policy: random}}",
                "expect=[api.errors < 1%]",
                "sweep." + API + sweep));

        assertThat(found.curedBySweep()).isTrue();
        assertThat(found.cures().getFirst().caveats())
                .isEqualTo(Stream.ofNullable(caveat).toList());
    }

    @Test
    void aRetryGetsTimeEvenIfTheSavedRequestsAreSlow() {
        assertThat(search(question("10", "duration=30s", API + "traffic.arrivals.poisson=100/s"))
                        .cures()
                        .getFirst()
                        .set())
                .singleElement()
                .asString()
                .startsWith(API + "caller.timeout=");
    }

    @Test
    void theNearestPassingVariantWithAMarginIsTheCure() {
        Cures found = search(service(
                "duration=5s", API + "servers.cores=8", "sweep." + API + "caller.timeout=[2ms, 21ms, 22ms, 9s, 50ms]"));

        assertThat(found.cures().getFirst().set()).endsWith(API + "caller.timeout=50ms");
    }

    @Test
    void aPassingVariantIsTheCureOnlyIfItsLinesChangeNothingElse() {
        Cures exact = search(service("duration=5s", API + "proxy=nginx", "sweep." + API + "caller.timeout=[2ms, 1s]"));
        // Retrying status 500 also makes it count towards max_fails.
        Cures more = search(service(
                "duration=5s",
                API + "proxy=nginx",
                FAULTS + "=[{at: 1s, sinkhole: s1}]",
                API + "balancer.health.active={deep: false, unhealthyThreshold: 1}",
                API + "caller.retries.most=1",
                "sweep." + API + "caller.retries.on=[[rejected, timed-out], [failed, rejected, timed-out]]"));

        assertThat(exact.curedBySweep()).isTrue();
        assertThat(exact.cures().getFirst().proxyLines().getFirst().lines()).isNotEmpty();
        assertThat(more.curedBySweep()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"50%", "0.5"})
    void moreWorkRaisesTheUtilisationThatALoadSets(String load) {
        Screen screen = screen(service(API + "traffic={load: " + load + "}", "expect=[sojourn.p50 < 15ms]"));

        assertThat(screen.reruns().worlds())
                .hasSize(2)
                .allSatisfy(world -> assertThat(Variants.summary(
                                        screen.with(world.set()).orElseThrow().record(), "utilisation")
                                .orElseThrow()
                                .mean()
                                .value())
                        .isBetween(0.56, 0.64));
    }

    @Test
    void curesARunThatChoosesItsWarmupAndTrials() {
        assertThat(search(service(IMPATIENT, "measure.warmup=auto", "measure.precision={arrivals: 20%}"))
                        .cures())
                .hasSize(1);
    }

    @Test
    void slicesChangeNothing() {
        ScenarioRun run = service(FAULTS + "=[{at: 5s, for: 5s, sinkhole: s1}]");
        CureSearch sliced = new CureSearch(run, run.run(), CureBudget.SMALL);
        List<Double> shares = new ArrayList<>();
        while (sliced.advance(() -> true)) {
            shares.add(sliced.share());
        }

        assertThat(shares).hasSizeGreaterThan(10).isSorted();
        assertThat(sliced.result()).isEqualTo(search(run));
    }

    @Test
    void anUnconfirmedSettingIsKeptOnlyBesideCuresThatAddCapacity() {
        Screen screen = screen(service(IMPATIENT));
        List<String> set = List.of(API + "caller.timeout=1s");
        Rerun rerun = screen.with(set).orElseThrow();
        Findings findings = new Findings();
        findings.cures.add(
                new Cures.Cure(List.of(API + "servers.count=4"), true, null, List.of(), List.of(), List.of()));

        findings.missed(screen, set, true, rerun, Cures.Flaw.UNCONFIRMED);
        assertThat(findings.closest()).isNull();
        findings.missed(screen, set, false, rerun, Cures.Flaw.UNCONFIRMED);
        assertThat(findings.closest().set()).isEqualTo(set);
        findings.cures.add(
                new Cures.Cure(List.of(API + "caller.timeout=2s"), false, null, List.of(), List.of(), List.of()));
        assertThat(findings.closest()).isNull();
    }

    @Test
    void saysWhyItEnded() {
        ScenarioRun run = service("expect=[sojourn.p50 < 15ms]");
        RunRecord record = run.run();
        CureSearch stopped = new CureSearch(run, record, CureBudget.SMALL);
        stopped.advance(() -> true);
        stopped.stop();
        Cures tooLarge = new CureSearch(run, record, new CureBudget(9_000, 0, 9_000, 1, false)).run();
        Cures usedUp = new CureSearch(run, record, new CureBudget(90_000, 0, 90_000, 1, false)).run();

        assertThat(stopped.run().end()).isEqualTo(Cures.End.STOPPED);
        assertThat(tooLarge.end()).isEqualTo(Cures.End.TOO_LARGE);
        assertThat(tooLarge.events()).isZero();
        assertThat(usedUp.end()).isEqualTo(Cures.End.BUDGET);
        assertThat(usedUp.events()).isBetween(1L, 90_000L);
    }

    @Test
    void doesNotApplyToARunThatPassesOrWasExpectedToDoWorse() {
        for (ScenarioRun run : List.of(service(), service("expect=[errors > 30%]"))) {
            RunRecord record = run.run();

            assertThat(CureSearch.applies(run, record)).isFalse();
            assertThatIllegalArgumentException().isThrownBy(() -> new CureSearch(run, record, CureBudget.SMALL));
        }
    }

    @Test
    void aTimeoutThatEtcdRefusesIsNotTried() {
        Screen screen = screen(ScenarioRun.of(new ScenarioText("etcd.yaml", """
                scenario: A failover
                duration: 6s
                nodes: { like: etcd, group: { protocol: raft } }
                workload: { arrivals: { poisson: 20/s } }
                faults: [{ at: 3s, crash: leader }]
                expect: [outage < 500ms]
                """)));

        assertThat(screen.with(List.of("nodes.raft.electionTimeout=499ms"))).isEmpty();
        assertThat(screen.with(List.of("nodes.raft.electionTimeout=500ms"))).isPresent();
    }
}
