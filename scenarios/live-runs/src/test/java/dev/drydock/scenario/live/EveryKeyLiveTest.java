package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.Security;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.scenario.remark.KeyCase;
import dev.drydock.scenario.remark.Outcome;
import dev.drydock.scenario.remark.Trees;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No key that changes a simulation is dropped by a live run in silence: another value changes the plan, is refused, or is warned of.
 * It uses the cases of {@code EveryKeyTest}, which fails if a key has none. It cannot see whether a process uses all of its plan.
 */
class EveryKeyLiveTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final LiveOptions OPTIONS = new LiveOptions(
            Security.Mode.PLAIN,
            false,
            true,
            ServerPart.Manner.SLEEP,
            Member.Limits.NONE,
            Optional.empty(),
            IntStream.range(0, 64).boxed().toList());

    /** Keys that need not reach the plan, as regular expressions. */
    private static final List<String> EXCEPTIONS = List.of(
            // They describe the scenario.
            "scenario|about|services.api.ignored",
            // They act after the trials, or between simulated ones; live runs have --trials.
            "expect|answer|monitor.*|figures.*|measure.(trials|confidence)",
            // The command line turns them into the options of the run.
            "live.(cpu|memory)",
            // They describe the processors and disks, which a live run measures.
            "nodes.disk.(write|sync|bandwidth)",
            "nodes.cpu.(perMessage|perRequest|perSend|perEntry|perKiB|perSync|sharedCores|start)",
            // They act before the trial. A live run begins with the containers that then run in the simulation.
            "nodes.(compose|kubernetes|profiles|env|orchestrator.*)",
            "machines.(bandwidth|groups.bandwidth|registry.*)",
            "nodes.containers.\\w+.(constraints|image.*|start|ready|ready.after|ready.needs)");

    private enum Effect {
        APPLIED,
        REFUSED,
        WARNED,
        EXCEPTED,
        /** The simulation ignores the key here too, or the scenario is not valid. */
        NONE,
        DROPPED
    }

    /** What a live run makes of a scenario. */
    private record Live(Outcome simulated, boolean refused, List<String> warnings, List<Object> plans) {}

    private final Map<Object, Live> known = new HashMap<>();
    private final Set<String> needless = new TreeSet<>(EXCEPTIONS);

    @Test
    @Tag("simulation")
    void everyKeyIsAppliedOrRefusedOrWarnedOf() {
        Map<String, Object> settings = KeyCase.settings();
        List<String> dropped = new ArrayList<>();
        for (String name : List.of("clients", "service", "service-in-containers", "queue")) {
            // Containers cannot start cold in a live run.
            Object setting = Trees.with(settings.get(name), Trees.path("measure.start"), null);
            for (KeyCase each : KeyCase.all()) {
                boolean tried =
                        name.equals("service-in-containers") && each.key().startsWith("services.");
                if (!tried && each.fits(setting)) {
                    Effect effect = effect(each, setting);
                    if (effect == Effect.DROPPED) {
                        dropped.add(each + " in " + name);
                    }
                }
            }
        }

        assertThat(String.join("\n", dropped))
                .as("keys to apply in the plan, or to name in KeyWarnings")
                .isEmpty();
        assertThat(needless).as("exceptions that no key needs").isEmpty();
    }

    private Effect effect(KeyCase of, Object setting) {
        Object scenario = of.in(setting);
        Live before = live(scenario);
        Live after = live(Trees.with(scenario, of.path(), of.after()));
        if (before == null || after == null) {
            return Effect.NONE;
        }
        if (before.refused() || after.refused()) {
            // The refusal may be for one of the case's circumstances.
            KeyCase bare = bare(of);
            Effect alone =
                    before.refused() && after.refused() && !bare.equals(of) ? effect(bare, setting) : Effect.NONE;
            return alone == Effect.NONE ? Effect.REFUSED : alone;
        }
        if (!after.plans().equals(before.plans())) {
            return Effect.APPLIED;
        }
        if (!after.warnings().equals(before.warnings()) || namesItsBlock(after.warnings(), of.path(), setting)) {
            return Effect.WARNED;
        }
        List<String> reasons = EXCEPTIONS.stream().filter(of.key()::matches).toList();
        if (!reasons.isEmpty()) {
            reasons.forEach(needless::remove);
            return Effect.EXCEPTED;
        }
        boolean reachesTrial = !trials(after).equals(trials(before));
        boolean idle = after.simulated().warnsOf(of.path(), "has no effect")
                || (reachesTrial && after.simulated().hasMeasuresOf(before.simulated()));
        return idle ? Effect.NONE : Effect.DROPPED;
    }

    /** Returns a case without the values that it sets beside its key. */
    private static KeyCase bare(KeyCase of) {
        Map<String, Object> own = new LinkedHashMap<>(of.values());
        own.keySet().removeIf(path -> !(String.join(".", of.path()) + ".").startsWith(path + "."));
        return new KeyCase(own, of.needs(), of.path(), of.before(), of.after());
    }

    /** Returns true if a warning names the outermost block of a key that the setting lacks, such as {@code probes}. */
    private static boolean namesItsBlock(List<String> warnings, List<String> path, Object setting) {
        return IntStream.range(0, path.size())
                .filter(step -> Trees.at(setting, path.subList(0, step + 1)) == null)
                .limit(1)
                .anyMatch(step -> warnings.stream().anyMatch(warning -> warning.contains(" " + path.get(step) + " ")));
    }

    /** Returns null if the scenario is not valid. */
    private Live live(Object scenario) {
        if (!known.containsKey(scenario)) {
            Outcome outcome = Outcome.of(scenario, KeyCase.FOLDER);
            known.put(scenario, outcome.error().isEmpty() ? planned(outcome) : null);
        }
        return known.get(scenario);
    }

    private static Live planned(Outcome outcome) {
        List<String> warnings = new ArrayList<>();
        List<Object> plans = new ArrayList<>();
        try {
            KeyRefusals.check(outcome.loaded());
            variants(outcome).forEach(scenario -> {
                TrialSpec spec = scenario.trial(PROTOCOLS);
                LiveTrialPlan trial = new LiveTrialPlan(spec, scenario.seed(), OPTIONS);
                plans.add(contents(LiveTrialPlanTest.planned(trial)));
                // The record names them.
                plans.add(spec.cluster().map(ClusterSpec::clientPlaces));
                warnings.addAll(KeyWarnings.of(scenario));
                warnings.addAll(trial.warnings());
            });
            return new Live(outcome, false, warnings, plans);
        } catch (IllegalArgumentException refusal) {
            return new Live(outcome, true, List.of(), List.of());
        }
    }

    /** Returns a plan as values. The parts of processes count as far as they are written. */
    private static List<Object> contents(RunPlan plan) {
        List<Object> all = new ArrayList<>(List.of(plan.window(), plan.proof(), plan.registry(), plan.tenancy()));
        plan.members().forEach(member -> all.add(Arrays.hashCode(Plans.json().writeValueAsBytes(member.part()))));
        plan.group()
                .ifPresent(group -> all.addAll(List.of(
                        group.members(),
                        group.learners(),
                        group.electsFirst(),
                        field(group.faults(), "specs"),
                        field(group.agenda(), "specs"))));
        plan.serverFaults().values().forEach(faults -> all.add(field(faults, "faults")));
        return all;
    }

    private static Object field(Object of, String name) {
        return FieldSupport.EXTRACTION.fieldValue(name, Object.class, of);
    }

    private static List<TrialSpec> trials(Live live) {
        return variants(live.simulated()).map(each -> each.trial(PROTOCOLS)).toList();
    }

    private static Stream<Scenario> variants(Outcome outcome) {
        return outcome.loaded().variants().stream().map(Variant::scenario);
    }
}
