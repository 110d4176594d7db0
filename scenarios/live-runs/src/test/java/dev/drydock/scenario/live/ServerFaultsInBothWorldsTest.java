package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.record.FaultBand;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.fault.ServerFaults;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Compares the server faults of a simulated trial with those of a live run of the same scenario and seed. */
class ServerFaultsInBothWorldsTest {
    private static final long SEED = 3;
    private static final long END = 20_000_000_000L;
    private static final LiveOptions OPTIONS = new LiveOptions(
            Security.Mode.PLAIN, false, false, ServerPart.Manner.SLEEP, Limits.NONE, Optional.empty(), List.of());

    /** Faults that end before the run does. */
    private static List<FaultBand> over(List<FaultBand> faults) {
        return faults.stream().filter(fault -> fault.untilNanos() < END).toList();
    }

    @Test
    void theSameGoesWrongAtTheSameTime() {
        ServicesSpec spec = LiveTrialPlans.spec(
                        "services:",
                        "  api:",
                        "    traffic: { load: 50% }",
                        "    work: 1ms",
                        "    balancer: { policy: random }",
                        "    servers:",
                        "      count: 8",
                        "      faults:",
                        "        - { every: { exponential: 100ms }, for: 10ms..200ms, crash: 2 of all }",
                        "        - { at: 10ms..90ms, every: 50ms, for: { exponential: 80ms }, slow: 3 of all }")
                .services()
                .orElseThrow();
        ServiceMembers live = new ServiceMembers(
                spec.services().getFirst(), spec.measure(), SEED, OPTIONS, Optional.empty(), Optional.empty());

        ServerFaults faults = live.faults(new RandomStreams(SEED));
        Simulation clock = new Simulation(SEED);
        faults.start(clock, conditions -> {});
        clock.runUntil(END);

        assertThat(over(faults.bands()))
                .hasSizeGreaterThan(200)
                .isEqualTo(over(Trials.run(TrialSpec.of(spec), SEED, 1).record().faults()));
    }
}
