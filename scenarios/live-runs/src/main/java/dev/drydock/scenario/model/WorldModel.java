package dev.drydock.scenario.model;

import dev.drydock.live.comparison.ModelAssumptions;
import dev.drydock.live.plan.Delays;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.PresetCosts;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The assumptions of a scenario about its environment, in the terms of a live run. */
public final class WorldModel {
    private final List<Sampled> times = new ArrayList<>();
    private final Map<Kind, String> parts = new EnumMap<>(Kind.class);
    private final Map<String, Long> requests = new HashMap<>();

    /** Variants share most of their distributions, and each takes millions of draws. */
    private final Map<Distribution, Delays> drawn = new HashMap<>();

    private WorldModel() {}

    /**
     * Returns the times that a live run would have measured if the model were right.
     *
     * @param live the scenario of that run
     * @param model the scenario as simulated
     */
    public static ModelAssumptions assumed(RunRecord run, Loaded live, Loaded model, Protocols protocols) {
        WorldModel world = new WorldModel();
        SimulatedWork work = new SimulatedWork(run);
        int matched = 0;
        for (int i = 0; i < run.variants().size(); i++) {
            Variant planned = live.variants().get(i);
            for (Variant variant : model.variants()) {
                if (variant.settings().equals(planned.settings())) {
                    matched++;
                    Scenario scenario = variant.scenario();
                    run.variants().get(i).trials().forEach(trial -> work.add(scenario.trial(protocols), trial));
                    PresetCosts.nodesOf(scenario)
                            .filter(nodes -> nodes.group().isPresent())
                            .ifPresent(world::addNodes);
                    world.add(
                            Kind.ONE_WAY,
                            world.beyond(
                                    scenario.network().jitter(),
                                    planned.scenario().network().jitter()));
                    scenario.services().forEach(service -> world.addBalancer(service, planned.scenario(), work));
                }
            }
        }
        world.times.addAll(work.all());
        // Live times are pooled over all variants, so they say nothing about only some of them.
        return new ModelAssumptions(
                world.times,
                matched < run.variants().size()
                        ? any -> true
                        : PlannedTimes.stretched(run).or(each -> world.parts.containsKey(each.kind())));
    }

    private void addNodes(Nodes nodes) {
        PlannedTimes.addParts(nodes, parts);
        add(Kind.DISK_SYNC, quantiles(nodes.disk().sync()));
        add(Kind.STEP_MESSAGE, quantiles(nodes.cpu().perMessage()));
        add(Kind.STEP_REQUEST, quantiles(nodes.cpu().perRequest()));
        add(Kind.START, quantiles(nodes.cpu().start()));
    }

    /** A live balancer's time is without its planned latency, and a model has half of it in each direction. */
    private void addBalancer(ServiceSpec service, Scenario live, SimulatedWork work) {
        if (live.services().stream().anyMatch(PlannedTimes::holdsRequests)) {
            parts.put(Kind.PROXY, "caller.limit.queue");
        }
        Optional<Distribution> planned = live.services().stream()
                .filter(each -> each.name().equals(service.name()))
                .findFirst()
                .flatMap(each -> each.balancer().latency());
        // Live times are pooled, so each service of each variant counts as often as it got a request.
        long earlier = requests.getOrDefault(service.name(), 0L);
        requests.put(service.name(), work.requests(service.name()));
        add(
                Kind.PROXY,
                work.requests(service.name()) - earlier,
                Arrays.stream(beyond(service.balancer().latency(), planned))
                        .map(each -> 2 * each)
                        .toArray());
    }

    /** Returns by how much each quantile of a modelled delay exceeds the planned one. */
    private long[] beyond(Optional<Distribution> modelled, Optional<Distribution> planned) {
        long[] own = quantiles(planned);
        long[] beyond = quantiles(modelled);
        Arrays.setAll(beyond, i -> Math.max(0, beyond[i] - own[i * own.length / beyond.length]));
        return beyond;
    }

    private void add(Kind kind, long[] nanos) {
        add(kind, 1, nanos);
    }

    private void add(Kind kind, long count, long[] nanos) {
        times.add(new Sampled(
                kind, "", count, Arrays.stream(nanos).sorted().boxed().toList()));
    }

    private long[] quantiles(Optional<Distribution> time) {
        return time.map(each -> drawn.computeIfAbsent(each, PlannedTimes::delays))
                .orElse(Delays.NONE)
                .quantiles();
    }
}
