package dev.drydock.scenario.live;

import dev.drydock.engine.balance.Decision;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.ServerMeans;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.outcome.ServerState;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.TrialRecord;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.RecurringFaults;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/** A simulated trial of services, and what the clients and the controller of a live one would have recorded of the same events. */
final class ServedAsLive implements ServiceWitness {
    final TrialRecord simulated;

    private final TrialSpec spec;
    private final long seed;
    private final List<ServiceSpec> services;
    private final Map<String, List<Seen>> requests = new HashMap<>();

    /** By the numbers of the service and the request. */
    private final Map<List<Integer>, Seen> open = new HashMap<>();

    private final List<ControllerAction> actions = new ArrayList<>();

    private static final class Seen {
        long arrived;
        long ended = Long.MAX_VALUE;
        Ended how = Ended.TIMED_OUT;
        int attempts;

        Request request() {
            return new Request(arrived, ended, how, 0, attempts, Optional.empty(), 0, Served.PATIENCE_NANOS);
        }
    }

    ServedAsLive(TrialSpec spec, long seed) {
        this.spec = spec;
        this.seed = seed;
        this.services = spec.services().orElseThrow().services();
        services.forEach(service -> requests.put(service.name(), new ArrayList<>()));
        this.simulated = Trials.of(spec, seed, null, null, this)
                .run(seed, 1, () -> false)
                .record();
    }

    @Override
    public void arrived(long now, int service, int balancer, int request) {
        Seen seen = new Seen();
        seen.arrived = now;
        open.put(List.of(service, request), seen);
        requests.get(services.get(service).name()).add(seen);
    }

    @Override
    public void decided(long now, int service, int request, Decision decision) {
        open.get(List.of(service, request)).attempts++;
    }

    @Override
    public void over(long now, int service, int request, Ended how) {
        Seen seen = open.remove(List.of(service, request));
        seen.ended = now;
        seen.how = how;
    }

    /** Returns the record of the live twin, which has no counters and no calls. Called once. */
    TrialData data() {
        LiveTrialPlan plan = new LiveTrialPlan(spec, seed, LiveTrialPlanTest.OPTIONS);
        Map<String, RecurringFaults<?, ServerMeans>> faults =
                LiveTrialPlanTest.planned(plan).serverFaults();
        Map<String, LoadResults> loads = new HashMap<>();
        for (ServiceSpec service : services) {
            apply(service, faults.get(service.name()));
            loads.put(service.name() + "-load", load(service.name()));
        }
        RunResults results = new RunResults(
                0,
                List.of(),
                actions,
                loads,
                Map.of(),
                List.of(),
                null,
                null,
                null,
                faults.values().stream()
                        .flatMap(each -> each.tooLate().stream())
                        .toList(),
                OptionalLong.empty(),
                List.of(),
                "",
                List.of());
        TrialData data = plan.material(
                1,
                results,
                new ClientReports(
                        spec, Optional.empty(), results, spec.measure().durationNanos()));
        return new TrialData(
                1,
                seed,
                0,
                data.window(),
                List.of(),
                List.of(),
                List.of(),
                actions,
                Optional.empty(),
                data.services().stream().map(this::withCalls).toList(),
                data.missing(),
                List.of(),
                0,
                Optional.empty(),
                data.layout(),
                List.of());
    }

    private void apply(ServiceSpec service, RecurringFaults<?, ServerMeans> faults) {
        Simulation clock = new Simulation(seed);
        faults.start(
                clock,
                changed -> changed.forEach((server, condition) ->
                        log(clock.now(), What.CONDITION, ServiceMembers.serverName(service, server), text(condition))));
        clock.runUntil(spec.measure().durationNanos());
        if (faults.passing() > 0) {
            log(clock.now(), What.RECOVERING, "-", service.name());
        }
    }

    private static String text(Condition condition) {
        return ServerState.of(condition).stream().map(ServerState::name).collect(Collectors.joining(" "));
    }

    private void log(long at, What what, String subject, String text) {
        actions.add(new ControllerAction(at, what, subject, text, null, at + 1));
    }

    private List<Request> requests(String service) {
        return requests.get(service).stream().map(Seen::request).toList();
    }

    private LoadResults load(String service) {
        List<LoadResults.Answered> all = requests(service).stream()
                .map(request -> new LoadResults.Answered(request, Optional.empty(), 0))
                .toList();
        return new LoadResults(List.of(), List.of(), all, new TreeMap<>(), new Histogram(1), List.of(), false);
    }

    /** Gives a service without traffic the requests that its callers would have reported. */
    private Served withCalls(Served served) {
        List<Request> all = requests(served.service());
        return new Served(
                served.service(),
                all,
                served.servers(),
                served.balancers(),
                served.requests().isEmpty() ? all.size() : served.offered(),
                served.clients(),
                served.workload(),
                served.calls(),
                served.passing());
    }
}
