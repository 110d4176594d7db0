package dev.drydock.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Rehearsal;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.Start;
import dev.drydock.record.History;
import dev.drydock.scenario.EveryFault;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every kind of fault of nodes in the simulator and in scripts. {@code EveryFaultLiveTest} has the live worlds. */
class EveryFaultTest {
    private static final long SEED = 1;
    private static final String ALL = "dev.drydock.scenario.EveryFault#all";
    private static final History UNDISTURBED = history("slow: n2, factor: 1, at: 1ms");

    /** Meets the needs of all faults: processors and disks take time, and the nodes restart later. */
    private static TrialSpec trial(String fault) {
        return EveryFault.trial(
                "network: { latency: 1ms..3ms }",
                "nodes: { group: { protocol: raft, count: 3 }, disk: { sync: 1ms }, cpu: { perMessage: 100us } }",
                "workload: { arrivals: { poisson: 100/s } }",
                "faults: [ { " + fault + " }, { at: 750ms, restart: [n1, n2, n3] } ]");
    }

    private static History history(String fault) {
        return Trials.run(trial(fault), SEED, 1).history();
    }

    @Test
    void noKindIsMissing() {
        List<Class<?>> kinds = new ArrayList<>();
        EveryFault.all()
                .map(each -> trial(each).cluster().orElseThrow().faults().getFirst())
                .forEach(spec -> {
                    kinds.add(spec.getClass());
                    if (spec instanceof FaultSpec.Once once) {
                        kinds.add(once.fault().getClass());
                    } else if (spec instanceof FaultSpec.Repeated repeated) {
                        kinds.add(repeated.fault().getClass());
                    }
                });

        assertThat(kinds)
                .containsAll(Stream.of(Fault.class, FaultSpec.class)
                        .flatMap(EveryFault::kindsOf)
                        .toList());
    }

    @Test
    void aFaultWithoutEffectLeavesTheHistoryAlone() {
        assertThat(history("slowDisk: n2, factor: 1, at: 500ms, for: 100ms")).isEqualTo(UNDISTURBED);
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void aFaultChangesWhatSimulatedClientsSee(String fault) {
        assertThat(history(fault)).isNotEqualTo(UNDISTURBED);
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource(ALL)
    void aScriptRepeatsWhatAFaultDidToTheNodes(String fault) {
        assertScriptRepeats(trial(fault));
    }

    /** The leader is replaced in time only if the recorded trial has ticks and closed connections too. */
    @ParameterizedTest
    @ValueSource(strings = {"etcd, raft: { electionTimeout: 100ms", "zookeeper, raft: { electionDelay: 50ms"})
    void aScriptRepeatsTheElectionsOfAPreset(String preset) {
        assertScriptRepeats(EveryFault.trial(
                "network: { latency: 1ms..3ms }",
                "nodes: { group: { protocol: raft, count: 3 }, like: " + preset + ", heartbeat: 20ms } }",
                "workload: { arrivals: { poisson: 100/s } }",
                "faults: [ { at: 300ms, crash: leader } ]"));
    }

    private static void assertScriptRepeats(TrialSpec trial) {
        List<String> simulated = new ArrayList<>();
        TrialRun run = Trials.of(trial, SEED, null, witness(simulated));
        while (run.step()) {}

        List<String> scripted = new ArrayList<>();
        Group<?, ?> group =
                new StoryGroups<>(trial.cluster().orElseThrow().group().protocol()).open(3, 0);
        group.watch(witness(scripted), 0);
        List<String> broken = new Rehearsal(
                        new RecordedTrial(trial, SEED, 1, () -> false).recording(), group, () -> false)
                .onCourse()
                .lawsBroken();

        // A script ends with the first law that breaks.
        assertThat(scripted)
                .isNotEmpty()
                .isEqualTo(broken.isEmpty() ? simulated : simulated.subList(0, scripted.size()));
    }

    /** Notes what each start finds on its disk, and each entry that a node applies. */
    private static Witness witness(List<String> seen) {
        return (Witness) Proxy.newProxyInstance(
                Witness.class.getClassLoader(), new Class<?>[] {Witness.class}, (self, method, arguments) -> {
                    if (method.getName().equals("started") && arguments[1] instanceof Start start) {
                        seen.add(start.self() + " finds " + start.journal().size() + " records, " + start.condition());
                    } else if (method.getName().equals("applied")) {
                        seen.add(arguments[1] + " applies " + arguments[2]);
                    }
                    return null;
                });
    }
}
