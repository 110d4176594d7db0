package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Trouble;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.SteppedRun;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.live.fleet.local.LocalFleet;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.live.service.HangGuard;
import dev.drydock.protocol.About;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Measures;
import dev.drydock.record.Outcome;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.EveryFault;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Every kind of fault takes local processes through the same states as their simulated twins. Each second of a scenario is
 * one step, which lasts as long as the processes need.
 */
class FaultTwinsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long WORK = 5_000_000;
    private static final Set<Kind> STATES =
            EnumSet.of(Kind.STARTED, Kind.CRASHED, Kind.HALTED, Kind.PAUSED, Kind.RESUMED);

    /** With n3 down, each write needs both other nodes, so it shows every fault. */
    private static final String GROUP = """
            nodes:
              group: { protocol: raft, count: 3 }
              disk: { sync: 1ms }
            workload: { arrivals: { constant: 20/s }, operations: { write: 100% }, timeout: 100ms, giveUp: 200ms }
            faults:
              - { at: 0s, crash: n3 }
              - { at: 1s, for: 2s, partition: [[n1]] }
              - { at: 2s, for: 2s, isolate: n2 }
              - { at: 4s, for: 1s, split: [one] }
              - { at: 4s, for: 1s, split: [majority] }
              - { at: 5s, for: 1s, oneWay: { from: n1, to: n2 } }
              - { at: 6s, for: 1s, topology: one-way-ring }
              - { at: 8s, for: 2s, pause: n2 }
              - { at: 9s, for: 2s, pause: n2 }
              - { at: 9s, clock: n2, jump: 1s }
              - { at: 10s, for: 2s, network: { loss: 100% } }
              - { at: 13s, for: 5s, pause: n2 }
              - { at: 13s, for: 5s, slow: n2, factor: 2 }
              - { at: 14s, for: 2s, crash: n2, torn: true }
              - { at: 15s, for: 2s, crash: n2 }
              - { at: 15s, for: 4s, slow: n2, factor: 2 }
              - { at: 16s, clock: n2, jump: 2s, drift: 1ppm }
              - { at: 16s, for: 3s, oneWay: { from: n2, to: n1 } }
              - { at: 20s, for: 2s, fullDisk: n2 }
              - { at: 21s, clock: n2, jump: 4s }
              - { at: 23s, for: 900ms, slowDisk: n2, factor: 1000000 }
              - { at: 24s, restart: n2 }
              - { at: 25s, for: 2s, crash: n2 }
              - { at: 26s, corrupt: n2 }
              - { at: 26s, crash: n1 }
              - { at: 28s, for: 2s, crash: n2 }
              - { at: 29s, for: 500ms, crash: n2, wipe: true }
            """;

    private static final String SERVICE = """
            services:
              api:
                traffic: { arrivals: { constant: 20/s } }
                work: 5ms
                balancer: { policy: round-robin }
                caller: { timeout: 300ms }
                servers:
                  count: 1
                  cores: 64
                  drift: [ { at: 1us, speed: 0.1 } ]
                  faults:
                    - { at: 1s, for: 2s, errors: s1 }
                    - { at: 2s, for: 2s, blackHole: s1 }
                    - { at: 4s, for: 1s, leak: s1 }
                    - { at: 5s, for: 1s, drain: s1 }
                    - { at: 7s, for: 2s, pause: s1 }
                    - { at: 8s, for: 2s, slow: s1, factor: 1000 }
                    - { at: 11s, for: 2s, crash: s1 }
                    - { at: 12s, for: 2s, crash: s1 }
                    - { at: 13s, for: 2s, sinkhole: s1 }
                    - { at: 16s, for: 3s, pause: s1 }
                    - { at: 17s, for: 1s, crash: s1 }
                    - { at: 20s, for: 1s, crash: s1, silent: true }
                    - { at: 22s, for: 2s, drain: s1 }
                    - { at: 23s, for: 2s, crash: s1 }
            """;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** The CPU limit of each process; 0 for none. */
    private final Map<String, Double> limits = new ConcurrentHashMap<>();

    @AfterEach
    void end() {
        http.shutdownNow();
    }

    /** Live runs refuse lying disks. */
    @Test
    void noKindOfFaultIsLeftOut() {
        List<Class<?>> kinds = new ArrayList<>(List.of(Fault.LyingDisk.class));
        LiveTrialPlans.lasting("31s", GROUP)
                .cluster()
                .orElseThrow()
                .faults()
                .forEach(spec -> kinds.add(((FaultSpec.Once) spec).fault().getClass()));
        assertThat(kinds).containsAll(EveryFault.kindsOf(Fault.class).toList());
        EveryFault.kindsOf(Trouble.class)
                .flatMap(kind -> Stream.ofNullable(kind.getAnnotation(About.class)))
                .forEach(about -> assertThat(SERVICE).contains(about.key() + ": s1"));
    }

    @Test
    @Tag("process")
    void nodes() throws Exception {
        TrialSpec spec = LiveTrialPlans.lasting("31s", GROUP);
        TrialOutcome twin = Trials.run(spec, 1, 1);
        try (ProcessFleet fleet = new LocalFleet(List.of(), note -> {});
                SteppedRun run = start(fleet, spec)) {
            for (int step = 0; step < 31; step++) {
                long from = step * SECOND;
                long until = from + SECOND * 8 / 10;
                run.advanceTo(until);
                boolean serves = twin.history().operations().stream()
                        .anyMatch(each -> each.outcome() == Outcome.OK
                                && each.invokedNanos() > from
                                && each.completedNanos() < until);
                assertThat(serves)
                        .as("the twin serves in step %d", step)
                        .isEqualTo(List.of(0, 7, 12, 19, 22, 24).contains(step));
                for (String node : List.of("n1", "n2")) {
                    long slowdowns = twin.record().faults().stream()
                            .filter(band -> band.fromNanos() <= until && until < band.untilNanos())
                            .filter(band -> band.disruption().hitsNodesBy("slow")
                                    && band.disruption().nodes().contains(node))
                            .count();
                    assertThat(limits.getOrDefault(node, 0.0))
                            .as("the CPU limit of %s in step %d", node, step)
                            .isEqualTo(slowdowns == 0 ? 0 : 1.0 / (1 << slowdowns));
                    List<Kind> expected = states(twin.record(), node, until);
                    await(step, expected, () -> {
                        if (expected.getLast() == Kind.HALTED) {
                            // Only a write finds that a disk is full.
                            writes(run);
                        }
                        return states(run.record(), node, Long.MAX_VALUE);
                    });
                }
                if (serves) {
                    await(step, true, () -> writes(run));
                } else {
                    assertThat(writes(run)).as("a write in step %d", step).isFalse();
                }
            }
            assertThat(limits).containsKey("n2");
            List<String> journals = run.record().timeline().stream()
                    .filter(event ->
                            event.kind() == Kind.STARTED && event.node().equals("n2"))
                    .map(TimelineEvent::text)
                    .toList();
            assertThat(journals)
                    .map(text -> text.replaceAll(",.*", ""))
                    .containsExactly("INTACT", "TORN", "INTACT", "INTACT", "CORRUPT", "INTACT");
            assertThat(journals.getLast()).endsWith(" 0 records");
            JsonNode clock = Plans.json()
                    .readTree(Path.of(fleet.folder(1), "begun.json"))
                    .path("clock");
            assertThat((clock.path("shownNanos").asLong()
                                    - clock.path("trueNanos").asLong())
                            / SECOND)
                    .isEqualTo(1 + 2 + 4);
            assertThat(clock.path("driftPpm").asDouble()).isEqualTo(1);
        }
    }

    @Test
    @Tag("process")
    void servers() throws Exception {
        TrialSpec spec = LiveTrialPlans.lasting("26s", SERVICE);
        TrialRecord twin = Trials.run(spec, 1, 1).record();
        try (ProcessFleet fleet = new LocalFleet(List.of(), note -> {});
                SteppedRun run = start(fleet, spec)) {
            for (int step = 0; step < 26; step++) {
                long until = step * SECOND + SECOND / 2;
                run.advanceTo(until);
                Ended expected = simulatedRequests(step);
                // Requests also arrive during a restart, and none may slip past a fault.
                Supplier<Ended> probe = () -> {
                    Ended ended = request(run);
                    assertThat(ended == Ended.OK && expected != Ended.OK)
                            .as("a success instead of %s", expected)
                            .isFalse();
                    return ended;
                };
                await(step, expected, probe);
                await(
                        step,
                        withLastingPauses(states(twin, "s1", until)),
                        () -> states(run.record(), "api-s1", Long.MAX_VALUE));
            }
        }
    }

    /** A simulated server that starts during a pause is frozen without a new event. */
    private static List<Kind> withLastingPauses(List<Kind> states) {
        List<Kind> all = new ArrayList<>();
        for (Kind state : states) {
            all.add(state);
            if (state == Kind.STARTED && all.lastIndexOf(Kind.PAUSED) > all.lastIndexOf(Kind.RESUMED)) {
                all.add(Kind.PAUSED);
            }
        }
        return all;
    }

    /** Only a container can be given less CPU, so this records the limits instead of applying them. */
    private <T> T recordingLimits(Class<T> type, T real) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (real instanceof FleetProcess process && method.getName().equals("limitProcessors")) {
                return limits.put(process.name(), (Double) arguments[0]);
            }
            try {
                Object result = method.invoke(real, arguments);
                return result instanceof FleetProcess process ? recordingLimits(FleetProcess.class, process) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private SteppedRun start(ProcessFleet fleet, TrialSpec spec) throws InterruptedException {
        LiveTrialPlan plan = new LiveTrialPlan(
                spec,
                1,
                new LiveOptions(
                        Security.Mode.PLAIN,
                        false,
                        false,
                        ServerPart.Manner.SLEEP,
                        Member.Limits.NONE,
                        Optional.empty(),
                        List.of()));
        return new SteppedRun(recordingLimits(ProcessFleet.class, fleet), plan.processes(), plan::plan);
    }

    private static <T> void await(int step, T expected, Supplier<T> seen) throws InterruptedException {
        long start = System.nanoTime();
        T last = seen.get();
        while (!last.equals(expected) && System.nanoTime() - start < HangGuard.NANOS) {
            Thread.sleep(50);
            last = seen.get();
        }
        assertThat(last).as("step %d", step).isEqualTo(expected);
    }

    private static List<Kind> states(TrialRecord trial, String process, long until) {
        return trial.timeline().stream()
                .filter(event -> event.node().equals(process) && event.timeNanos() <= until)
                .map(TimelineEvent::kind)
                .filter(STATES::contains)
                .toList();
    }

    /** Returns how all simulated requests of a step end. */
    private static Ended simulatedRequests(int step) {
        String begun = SERVICE.lines()
                .filter(line ->
                        !line.contains("- { at") || Integer.parseInt(line.replaceAll(".*at: (\\d+)s.*", "$1")) <= step)
                .reduce("", (text, line) -> text + line + "\n");
        TrialSpec spec = LiveTrialPlans.lasting(
                step + ".5s", begun + (step == 0 ? "        []" : ""), "measure: { warmup: " + step + ".1s }");
        Map<String, Double> measures = Trials.run(spec, 1, 1).record().measures();
        if (measures.get(Measures.ERRORS) == 0) {
            return Ended.OK;
        } else if (measures.get(Measures.TIMED_OUT) == 1) {
            return Ended.TIMED_OUT;
        }
        return measures.get(Measures.REJECTED) == 1 ? Ended.REJECTED : Ended.FAILED;
    }

    private Ended request(SteppedRun run) {
        long sent = System.nanoTime();
        HttpResponse<Void> answer = post(run.addresses(Member.Kind.BALANCER).getFirst(), "/work", HangGuard.DURATION)
                .orElseThrow();
        if (answer.statusCode() == 200) {
            assertThat(System.nanoTime() - sent)
                    .as("the time at a tenth of the speed")
                    .isGreaterThan(9 * WORK);
            return Ended.OK;
        }
        Ended ended =
                Ended.valueOf(answer.headers().firstValue(WorkHeaders.ENDED).orElseThrow());
        return ended == Ended.UNROUTED ? Ended.FAILED : ended;
    }

    private boolean writes(SteppedRun run) {
        return run.addresses(Member.Kind.NODE).stream()
                .flatMap(node -> post(node, "/kv/put", Duration.ofMillis(250)).stream())
                .anyMatch(answer -> answer.statusCode() == 200);
    }

    private Optional<HttpResponse<Void>> post(ProcessAddress to, String path, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + to.client() + path))
                .timeout(timeout)
                .header(WorkHeaders.WORK, Long.toString(WORK))
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"k\",\"value\":\"v\"}"))
                .build();
        try {
            return Optional.of(http.send(request, HttpResponse.BodyHandlers.discarding()));
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
