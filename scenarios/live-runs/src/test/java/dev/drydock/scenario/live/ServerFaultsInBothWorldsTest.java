package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.conduct.Conductor;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.fleet.local.LocalFleet;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.record.FaultBand;
import dev.drydock.sim.Simulation;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the server faults of a simulated trial with those of a live run of the same scenario and seed. */
class ServerFaultsInBothWorldsTest {
    private static final long END = 20_000_000_000L;

    private static final String SERVICE = """
              %s:
                %s
                work: 1ms
                balancer: { policy: random }
                servers:
                  count: 8
                  faults:
                    - { every: { exponential: 100ms }, for: 10ms..200ms, crash: 2 of all }
                    - { at: 10ms..90ms, every: 50ms, for: { exponential: 80ms }, slow: 3 of all }
            """;

    /** Faults that end before the run does. */
    private static List<FaultBand> over(List<FaultBand> faults) {
        return faults.stream().filter(fault -> fault.untilNanos() < END).toList();
    }

    @Test
    void theSameGoesWrongAtTheSameTime() {
        TrialSpec spec = LiveTrialPlans.spec(
                "services:",
                SERVICE.formatted("db", ""),
                SERVICE.formatted("api", "traffic: { arrivals: { poisson: 100/s } }") + "    calls: [{ service: db }]");

        List<FaultBand> live = new ArrayList<>();
        for (var faults : LiveTrialPlanTest.planned(spec).serverFaults().values()) {
            Simulation clock = new Simulation(1);
            faults.start(clock, conditions -> {});
            clock.runUntil(END);
            live.addAll(faults.bands());
        }

        assertThat(over(live))
                .hasSizeGreaterThan(400)
                .containsExactlyInAnyOrderElementsOf(
                        over(Trials.run(spec, 1, 1).record().faults()));
    }

    /** Faults at round times, so that many begin and end together. */
    @Test
    void latenessChangesNoOrder() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Set<Long> ends = new HashSet<>();
            String faults = Stream.of("drain", "crash", "pause", "slow")
                    .map(kind -> {
                        long at = random.nextInt(4);
                        int every = 1 + random.nextInt(3);
                        int lasting = 1 + random.nextInt(3);
                        LongStream.range(0, 20).forEach(turn -> ends.add(at + turn * every + lasting));
                        return "{ at: %ds, every: %ds, for: %ds, %s: s1 }".formatted(at, every, lasting, kind);
                    })
                    .collect(Collectors.joining(", "));
            TrialSpec spec = LiveTrialPlans.spec(
                    "services: { api: { traffic: { arrivals: { poisson: 1/s } }, work: 1ms, balancer: { policy: random },"
                            + " servers: { faults: [" + faults + "] } } }");

            Map<Long, List<String>> late = changes(spec, 10_000_000);
            Map<Long, List<String>> punctual = changes(spec, 0);

            assertThat(late).as(faults).hasSizeGreaterThan(10).containsOnlyKeys(punctual.keySet());
            // A process that starts again must not meet a fault that ends in the same instant.
            punctual.forEach((second, steps) -> assertThat(late.get(second))
                    .as("second %d of %s", second, faults)
                    .isEqualTo(ends.contains(second) ? List.of(steps.getLast()) : steps));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"drain", "crash", "pause", "slow", "blackHole"})
    void aFaultThatMovesOnHitsOneServerAtATime(String kind) {
        TrialSpec spec = LiveTrialPlans.spec(
                "services: { api: { traffic: { arrivals: { poisson: 1/s } }, work: 1ms, balancer: { policy: random },"
                        + " servers: { count: 2, faults: [{ at: 1s, every: 1s, for: 1s, " + kind
                        + ": 1 of all }] } } }");
        Map<Integer, Condition> now = new HashMap<>();
        Simulation clock = new Simulation(1);

        ServerMeans slow = changed -> {
            now.putAll(changed);
            assertThat(now.values())
                    .filteredOn(each -> !each.equals(Condition.WELL))
                    .hasSize(1);
        };

        LiveTrialPlanTest.planned(spec).serverFaults().get("api").start(new LateWorld(clock, 10_000_000), slow);
        clock.runUntil(END / 2);

        assertThat(now).hasSize(2);
    }

    /** Returns the changes of each instant, by its second. */
    private static Map<Long, List<String>> changes(TrialSpec spec, long lateNanos) {
        Map<Long, List<String>> changes = new HashMap<>();
        Simulation clock = new Simulation(1);
        LiveTrialPlanTest.planned(spec)
                .serverFaults()
                .get("api")
                .start(
                        new LateWorld(clock, lateNanos),
                        conditions -> changes.computeIfAbsent(clock.now() / 1_000_000_000, any -> new ArrayList<>())
                                .add(conditions.toString()));
        clock.runUntil(END - 500_000_000);
        return changes;
    }

    @Test
    @Tag("process")
    void aFaultAtTheStartWaitsForIt() throws InterruptedException {
        TrialSpec spec = LiveTrialPlans.lasting("1s", """
                measure: { warmup: 0s }
                services:
                  api:
                    traffic: { arrivals: { constant: 10/s } }
                    work: 1ms
                    balancer: { policy: random }
                    servers: { faults: [{ at: 0s, slow: s1 }] }
                """);
        LiveTrialPlan plan = new LiveTrialPlan(spec, 1, LiveTrialPlanTest.OPTIONS);
        try (LocalFleet fleet = new LocalFleet(List.of(), note -> {})) {
            Conductor conductor = new Conductor(fleet, step -> {});
            RunResults results =
                    conductor.run(plan.plan(conductor.open(plan.processes())), (members, containers, token) -> {});

            assertThat(results.actions())
                    .anyMatch(action -> action.what() == ControllerAction.What.FAULT)
                    .allMatch(action -> action.nanos() >= results.startNanos());
        }
    }
}
