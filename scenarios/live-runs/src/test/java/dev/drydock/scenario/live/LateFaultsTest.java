package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.conduct.InjectedFaults;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.RecurringFaults;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller falls behind at 5 s of 20. Each fault of the scenario must begin once in time, or be missing. */
class LateFaultsTest {
    private static final long SECOND = 1_000_000_000L;

    private record Behind(Simulation clock, LongSupplier nanos) implements World {
        Behind(Simulation clock, long nanos) {
            this(clock, () -> nanos);
        }

        @Override
        public long now() {
            return clock.now() + (clock.now() < 5 * SECOND ? 0 : nanos.getAsLong());
        }

        @Override
        public Timer timer(Runnable action) {
            return clock.timer(action);
        }

        @Override
        public Randomness stream(String name) {
            return clock.stream(name);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 6s, isolate: n1 }",
                "{ at: 6s..7s, isolate: n1 }",
                "{ from: 6s, every: 2s, isolate: n1 }",
                "{ from: 6s, every: 2s, until: 7s, isolate: n1 }",
                "{ at: 1s, for: 1s, isolate: n1 }, { at: 6s, isolate: n1 }",
                "{ from: 1s, every: 5s, for: 1s, isolate: n2 }, { at: 6s, isolate: n1 }"
            })
    void ofNodes(String faults) throws Exception {
        assertThat(missingOfNodes(faults, SECOND / 10)).isEmpty();
        assertThat(missingOfNodes(faults, 15 * SECOND))
                .singleElement()
                .asString()
                .contains("was delayed");
    }

    private static List<String> missingOfNodes(String faults, long behind) throws Exception {
        RunPlan.Group group = plan("nodes: { group: { protocol: raft, count: 3 } }", "faults: [" + faults + "]")
                .group()
                .orElseThrow();
        try (InjectedFaults injected = new InjectedFaults(group)) {
            Simulation clock = new Simulation(1);
            injected.start(new Behind(clock, behind));
            clock.runUntil(20 * SECOND);
            return group.faults().missing().stream().map(Miss::text).toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 6s, crash: s1 }",
                "{ at: 6s..7s, crash: s1 }",
                "{ at: 6s, every: 2s, crash: s1 }",
                "{ at: 1s, for: 1s, crash: s1 }, { at: 6s, crash: s1 }",
                "{ at: 1s, every: 5s, for: 1s, slow: 1 of all }, { at: 6s, crash: s1 }"
            })
    void ofServers(String faults) {
        assertThat(missingOfServers(faults, SECOND / 10)).isEmpty();
        assertThat(missingOfServers(faults, 15 * SECOND))
                .singleElement()
                .asString()
                .contains("was delayed");
    }

    @Test
    void aFaultOfServersThatTakesUntilAfterTheLoadToApplyIsMissing() {
        var ofApi = serverFaults("{ at: 6s, pause: s1 }");
        Simulation clock = new Simulation(1);
        AtomicLong behind = new AtomicLong();
        ofApi.start(new Behind(clock, behind::get), changed -> behind.set(15 * SECOND));
        clock.runUntil(20 * SECOND);

        assertThat(ofApi.tooLate()).map(Miss::text).singleElement().asString().contains("was delayed");
    }

    @Test
    void delaysOfRepeatedFaultsOfServersDoNotAddUp() {
        var ofApi = serverFaults("{ at: 1s, every: 1s, for: 100ms, pause: s1 }");
        Simulation clock = new Simulation(1);
        // The controller loses a tenth of its time.
        ofApi.start(new Behind(clock, () -> clock.now() / 9), changed -> {});
        clock.runUntil(20 * SECOND);

        assertThat(ofApi.bands()).hasSize(19);
    }

    private static List<String> missingOfServers(String faults, long behind) {
        var ofApi = serverFaults(faults);
        Simulation clock = new Simulation(1);
        ofApi.start(new Behind(clock, behind), changed -> {});
        clock.runUntil(20 * SECOND);
        return ofApi.tooLate().stream().map(Miss::text).toList();
    }

    private static RecurringFaults<?, ServerMeans> serverFaults(String faults) {
        return plan(
                        "services: { api: { traffic: {}, balancer: { policy: random },",
                        "  servers: { count: 9, faults: [" + faults + "] } } }")
                .serverFaults()
                .get("api");
    }

    private static RunPlan plan(String... lines) {
        return LiveTrialPlanTest.planned(LiveTrialPlans.spec(lines));
    }

    /** The run catches up before the end, or does not. */
    @ParameterizedTest
    @CsvSource({"1, 0", "4, 1", "15, 1"})
    void faultsThatFallFarBehindAreMissing(int seconds, int misses) throws Exception {
        long behind = seconds * SECOND;
        assertThat(List.of(
                        missingOfNodes("{ from: 1s, every: 1s, for: 100ms, isolate: n1 }", behind),
                        missingOfNodes("{ from: 1s, every: 1s, for: 100ms, until: 7s, isolate: n1 }", behind),
                        missingOfNodes("{ at: 1s, for: 4500ms, isolate: n1 }", behind),
                        missingOfServers("{ at: 1s, every: 1s, for: 100ms, pause: s1 }", behind),
                        missingOfServers("{ at: 1s, for: 4500ms, pause: s1 }", behind)))
                .allSatisfy(missing ->
                        assertThat(missing).hasSize(misses).allMatch(each -> each.contains("behind their plan")));
    }

    @Test
    void aFaultOfServersAtTheStartCanBeLateToo() {
        var ofApi = serverFaults("{ errors: s1 }");
        Simulation clock = new Simulation(1);
        clock.timer(() -> ofApi.start(clock, changed -> {})).arm(4 * SECOND);
        clock.runUntil(20 * SECOND);

        assertThat(ofApi.tooLate()).map(Miss::text).singleElement().asString().startsWith("faults fell 4 s behind");
    }
}
