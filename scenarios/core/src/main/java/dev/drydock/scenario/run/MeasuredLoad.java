package dev.drydock.scenario.run;

import dev.drydock.record.LatencyCheck;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialOutcome;
import dev.drydock.scenario.Deployed;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.MeasuredSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.service.traffic.RequestDraws;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Simulates services without faults at the load at which their latency was measured. */
public final class MeasuredLoad {
    /** Requests at all services together. For one service at half load, they give p99 to within a few percent. */
    private static final int REQUESTS = 100_000;

    private static final int MOST_REQUESTS = 1_000_000;
    /** Health checks go on however rare requests are, so the trial is at most this many times as long as the scenario's. */
    private static final double MOST_DURATIONS = 30;

    private MeasuredLoad() {}

    /** Checks the file of a run. Settings are what-ifs, except those of {@code measured}, or if the file needs them. */
    static List<LatencyCheck> checks(ScenarioRun run) {
        Scenario set = run.loaded().scenario();
        Map<String, MeasuredSpec> measured = measured(set);
        if (measured.isEmpty()) {
            return List.of();
        }
        Scenario file;
        try {
            file = new ScenarioLoader(run.protocols())
                    .load(run.source(), List.of())
                    .scenario();
        } catch (Mistakes incomplete) {
            file = set;
        }
        boolean whole = file.services().stream().map(ServiceSpec::name).toList().containsAll(measured.keySet());
        return checks(whole ? file : set, measured, run.protocols());
    }

    /** Returns a check for each service with the key {@code measured}. */
    public static List<LatencyCheck> checks(Scenario scenario, Protocols protocols) {
        return checks(scenario, measured(scenario), protocols);
    }

    private static Map<String, MeasuredSpec> measured(Scenario scenario) {
        Map<String, MeasuredSpec> all = new LinkedHashMap<>();
        scenario.services().forEach(service -> service.measured().ifPresent(spec -> all.put(service.name(), spec)));
        return all;
    }

    private static List<LatencyCheck> checks(
            Scenario scenario, Map<String, MeasuredSpec> measured, Protocols protocols) {
        List<ServiceSpec> services = scenario.services().stream()
                .map(each -> each.withMeasured(Optional.ofNullable(measured.get(each.name()))))
                .map(MeasuredLoad::asMeasured)
                .toList();
        Map<String, Double> values =
                simulate(scenario, services, REQUESTS, protocols).record().measures();
        List<LatencyCheck> checks = new ArrayList<>();
        measured.forEach((name, spec) -> {
            String prefix = prefix(services, name);
            List<LatencyCheck.Figure> figures = new ArrayList<>();
            BiConsumer<String, Optional<Long>> add =
                    (figure, time) -> time.ifPresent(nanos -> figures.add(new LatencyCheck.Figure(
                            figure,
                            nanos.doubleValue(),
                            values.getOrDefault(prefix + Measures.SOJOURN + "." + figure, 0.0))));
            add.accept("mean", spec.meanNanos());
            add.accept("p50", spec.p50Nanos());
            add.accept("p99", spec.p99Nanos());
            checks.add(new LatencyCheck(
                    name,
                    values.getOrDefault(prefix + "goodput", 0.0),
                    values.getOrDefault(prefix + Measures.LOST, 0.0),
                    figures));
        });
        return checks;
    }

    /** Returns a service without faults, and at its measured rate if it has one. */
    public static ServiceSpec asMeasured(ServiceSpec service) {
        ServiceSpec calm = service.withServers(service.servers().withFaults(List.of()));
        return service.measured()
                .flatMap(MeasuredSpec::rate)
                .map(rate -> at(calm, rate))
                .orElse(calm);
    }

    /** Returns a service with independent arrivals from outside at this rate. */
    public static ServiceSpec at(ServiceSpec service, double perSecond) {
        Optional<TrafficSpec> old = service.traffic();
        return service.withTraffic(Optional.of(new TrafficSpec(
                new ArrivalSpec.Poisson(perSecond),
                Optional.empty(),
                old.flatMap(TrafficSpec::keys),
                old.map(TrafficSpec::priorities).orElse(List.of()))));
    }

    /** Returns the requests per second at each service, from outside and from its callers; unknown rates count as 0. */
    public static Map<String, Double> rates(List<ServiceSpec> services) {
        Map<String, Double> rates = new TreeMap<>();
        // Each round follows the calls one step further.
        for (int round = 0; round < services.size(); round++) {
            Map<String, Double> next = new TreeMap<>();
            for (ServiceSpec service : services) {
                next.merge(
                        service.name(),
                        service.traffic()
                                .flatMap(traffic ->
                                        RequestDraws.arrivals(service, traffic).meanPerSecond())
                                .orElse(0.0),
                        Double::sum);
                for (CallSpec call : service.calls().calls()) {
                    next.merge(
                            call.service(),
                            rates.getOrDefault(service.name(), 0.0) * service.legs() * call.count(),
                            Double::sum);
                }
            }
            rates = next;
        }
        return rates;
    }

    /** Returns what the names of a service's measures begin with. */
    public static String prefix(List<ServiceSpec> services, String name) {
        return services.stream()
                        .filter(each -> each.traffic().isPresent())
                        .limit(1)
                        .anyMatch(first -> first.name().equals(name))
                ? ""
                : name + ".";
    }

    /**
     * Runs one trial of a scenario with these services in place of its own, and without its faults and changes.
     *
     * @param requests decides how long it lasts; if their rate does not show the cost, the scenario's duration is the limit
     */
    public static TrialOutcome simulate(Scenario of, List<ServiceSpec> services, int requests, Protocols protocols) {
        double rate = rates(services).values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        double slow = services.stream()
                .flatMap(each -> each.measured().stream())
                .mapToDouble(spec ->
                        spec.p99Nanos().or(spec::meanNanos).or(spec::p50Nanos).orElseThrow() / 1e9)
                .max()
                .orElse(0);
        boolean open = of.nodes().isEmpty()
                && services.stream()
                        .flatMap(each -> each.traffic().stream())
                        .allMatch(traffic -> traffic.arrivals() instanceof ArrivalSpec.Poisson);
        double seconds = Math.min(Math.max(requests / rate, 10 * slow), MOST_REQUESTS / rate);
        long nanos = 1 + (long) Math.min(1e9 * seconds, (open ? MOST_DURATIONS : 1) * of.durationNanos());
        Scenario calm = new Scenario(
                of.title(),
                "",
                of.seed(),
                nanos,
                of.network(),
                of.machines()
                        .map(all -> new MachinesSpec(all.machines(), all.registry(), List.of(), all.isDescribed())),
                of.nodes().map(MeasuredLoad::unchanged),
                services,
                of.workload(),
                List.of(),
                List.of(),
                of.measure().fixed(nanos / 10, 1 + nanos / 10, 1),
                List.of(),
                Optional.empty(),
                Map.of());
        return Trials.run(calm.trial(protocols), of.seed(), 1);
    }

    private static Nodes unchanged(Nodes nodes) {
        Optional<Deployed> deployed =
                nodes.deployed().map(all -> new Deployed(all.files(), all.orchestrators(), all.values(), List.of()));
        return new Nodes(
                nodes.group(), nodes.disk(), nodes.cpu(), nodes.clock(), nodes.options(), deployed, nodes.like());
    }
}
