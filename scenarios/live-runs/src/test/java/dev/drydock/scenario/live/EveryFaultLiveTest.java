package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.conduct.Member.Limits;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.About;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.EveryFault;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every kind of fault in every kind of live run: it is refused exactly if it takes an action that the processes cannot
 * perform. No process starts. {@code EveryFaultTest} has the simulator and scripts, and checks that no kind is missing.
 */
class EveryFaultLiveTest {
    private static final String GROUP = "nodes: { group: { protocol: raft, count: 3 }, raft: { heartbeat: 20ms } }";
    private static final String OF_PROCESSES = "kill pause slow-processor";
    private static final String OF_PROXIES = " cut delay";

    /** A kind of live run, and the actions of {@link NotedNodes} that it can perform. */
    enum World {
        OWN_NODES(OF_PROCESSES + OF_PROXIES
                + " garble tear wipe slow-disk full-disk corrupt-journal clock-jump clock-drift"),
        STORE_IN_CONTAINERS(OF_PROCESSES + OF_PROXIES),
        LOCAL_STORE(OF_PROCESSES),
        REGISTRY(OF_PROCESSES);

        private final String actions;

        World(String actions) {
            this.actions = actions;
        }

        boolean canPerform(String fault) {
            TrialSpec trial = EveryFault.trial(GROUP, "faults: [ { " + fault + " } ]");
            Set<String> taken = NotedNodes.actionsOf(trial.cluster().orElseThrow());
            assertThat(taken).as("the actions of " + fault).isNotEmpty();
            return List.of(actions.split(" ", -1)).containsAll(taken);
        }

        /** Returns why the run is refused. */
        Optional<String> refusal(String fault) {
            Optional<SystemChoice> system = this == STORE_IN_CONTAINERS || this == LOCAL_STORE
                    ? system("etcd", this == STORE_IN_CONTAINERS)
                    : Optional.empty();
            String users = this == REGISTRY ? service("", "policy: random, discovery: { etcd: {} }") : "";
            try {
                new LiveTrialPlan(EveryFault.trial(GROUP, users, "faults: [ { " + fault + " } ]"), 1, options(system))
                        .requirePlannable();
                return Optional.empty();
            } catch (InputException refused) {
                return Optional.of(refused.getMessage());
            }
        }
    }

    private static Optional<SystemChoice> system(String name, boolean inContainers) {
        return Optional.of(
                new SystemChoice(name, Optional.empty(), Map.of(), SystemChoice.class.getClassLoader(), inContainers));
    }

    private static LiveOptions options(Optional<SystemChoice> system) {
        return new LiveOptions(
                Security.Mode.MAC, false, false, ServerPart.Manner.SLEEP, Limits.NONE, system, List.of());
    }

    private static String service(String faults, String balancer) {
        return "services: { api: { traffic: { arrivals: { poisson: 100/s } }, work: 5ms,"
                + " servers: { count: 2, faults: [" + faults + "] }, balancer: { " + balancer + " } } }";
    }

    @ParameterizedTest
    @EnumSource
    void aFaultOfNodesIsRefusedExactlyIfItCannotBePerformed(World world) {
        EveryFault.all().forEach(fault -> {
            Optional<String> refusal = world.refusal(fault);
            assertThat(refusal.isEmpty()).as("%s gets %s", fault, refusal).isEqualTo(world.canPerform(fault));
            refusal.ifPresent(
                    text -> assertThat(text).containsAnyOf("live runs do not support", Fault.KEYS_THAT_LOSE_WRITES));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"STORE_IN_CONTAINERS", "LOCAL_STORE"})
    void theRefusalOfARealSystemListsTheFaultsThatItSupports(World world) {
        String remedy = world.refusal("corrupt: n1, at: 1s").orElseThrow().replaceFirst(".*: use ", "");

        assertThat(remedy.split(", | or ", -1))
                .hasSameElementsAs(EveryFault.planned()
                        .filter(world::canPerform)
                        .map(fault -> fault.substring(0, fault.indexOf(':')))
                        .toList());
    }

    static Stream<String> faultsOfServers() {
        return EveryFault.kindsOf(Trouble.class)
                .flatMap(kind -> Stream.ofNullable(kind.getAnnotation(About.class)))
                .map(about -> "{ at: 500ms, for: 500ms, " + about.key() + ": s1 }");
    }

    /** Servers are Drydock's own behind any proxy, so no fault of theirs is refused. */
    @ParameterizedTest
    @MethodSource("faultsOfServers")
    void aFaultOfServersHasAnEffectInEveryWorld(String fault) {
        String balancer = "policy: round-robin";
        TrialSpec trial = EveryFault.trial(service(fault, balancer));
        String idle = "{ at: 500ms, for: 500ms, slow: s1, factor: 1 }";
        assertThat(Trials.run(trial, 1, 1).record().measures())
                .isNotEqualTo(Trials.run(EveryFault.trial(service(idle, balancer)), 1, 1)
                        .record()
                        .measures());

        ServicesSpec spec = trial.services().orElseThrow();
        for (Optional<SystemChoice> proxy :
                List.of(Optional.<SystemChoice>empty(), system("nginx", true), system("haproxy", true))) {
            List<Condition> sent = new ArrayList<>();
            Simulation clock = new Simulation(1);
            new ServiceMembers(
                            spec.services().getFirst(),
                            spec.measure(),
                            1,
                            options(proxy),
                            Optional.empty(),
                            Optional.empty())
                    .faults(new RandomStreams(1), "")
                    .start(clock, changed -> sent.addAll(changed.values()));
            clock.runUntil(spec.measure().durationNanos());

            assertThat(sent).as("behind %s", proxy).anyMatch(condition -> !condition.equals(Condition.WELL));
        }
    }
}
