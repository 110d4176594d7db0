package dev.drydock.scenario.live;

import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.load.CallLog;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.MadeCall;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.record.Operation;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What the group's own clients and the calling servers of a live trial have reported, with all operations as one history. */
final class ClientReports {
    /** Of all clients, without the final reads. */
    final List<Attempted> operations = new ArrayList<>();

    /** After all nodes were killed at once; empty if the run has no such check. */
    final List<Attempted> finalReads = new ArrayList<>();

    private final TrialSpec trial;
    private final RunResults collected;
    private final Map<String, List<MadeCall>> calls = new TreeMap<>();

    /** The numbers of client processes in the history, by those in the run. */
    private final Map<Integer, Integer> numbers = new HashMap<>();

    /** By site: the processes that have a number. */
    private final int[] numbered;

    private long offered;

    /** @param end of the load */
    ClientReports(TrialSpec trial, Optional<StoreLoadPlan> load, RunResults collected, long end) {
        this.trial = trial;
        this.collected = collected;
        this.numbered = new int
                [trial.cluster().map(cluster -> cluster.clientSites().size()).orElse(0)];
        load.ifPresent(this::addDirect);
        trial.services().ifPresent(all -> all.services().forEach(service -> addCalls(service, end)));
    }

    private void addDirect(StoreLoadPlan load) {
        ClusterSpec cluster = trial.cluster().orElseThrow();
        int sites = Math.max(1, numbered.length - cluster.callers().size());
        UnaryOperator<Attempted> placed =
                each -> cluster.callers().isEmpty() ? each : at(each.operation().process() % sites, each);
        LoadResults results = load.results(collected);
        results.operations().stream().map(placed).forEach(operations::add);
        results.finalReads().stream().map(placed).forEach(finalReads::add);
        offered += load.offered(results.operations());
    }

    private void addCalls(ServiceSpec service, long end) {
        List<MadeCall> made = new ArrayList<>();
        calls.put(service.name(), made);
        for (int server = 0; collected.calls().containsKey(ServiceMembers.serverName(service, server)); server++) {
            String name = ServiceMembers.serverName(service, server);
            CallLog log = collected.calls().get(name);
            made.addAll(log.requests(server));
            if (service.calls().toGroup()) {
                ClusterSpec cluster = trial.cluster().orElseThrow();
                int site = numbered.length - cluster.callers().size() + CallPlans.site(trial, service, server);
                for (MadeCall.ToGroup call :
                        log.operations(server, cluster.workload().orElseThrow().valueBytes(), stops(name), end)) {
                    operations.add(at(site, call.attempted()));
                    made.add(new MadeCall.ToGroup(call.of(), server, operations.getLast()));
                    offered++;
                }
            }
        }
    }

    private List<Long> stops(String process) {
        return collected.actions().stream()
                .filter(action ->
                        action.what() == ControllerAction.What.DOWN || action.what() == ControllerAction.What.PAUSED)
                .filter(action -> action.subject().equals(process))
                .map(action -> action.nanos() - collected.startNanos())
                .sorted()
                .toList();
    }

    /** Renumbers the process of an operation: in a history, process p is at site p modulo their number. */
    private Attempted at(int site, Attempted attempted) {
        Operation given = attempted.operation();
        int process = numbers.computeIfAbsent(given.process(), any -> numbered[site]++ * numbered.length + site);
        return new Attempted(
                new Operation(
                        process,
                        given.action(),
                        given.intendedNanos(),
                        given.invokedNanos(),
                        given.completedNanos(),
                        given.outcome()),
                attempted.endedNanos(),
                attempted.attempts(),
                attempted.failures());
    }

    /** Returns the number of operations that were to begin. */
    long offered() {
        return offered;
    }

    /** Returns the calls that a service has made. */
    TrialData.Calls of(ServiceSpec service) {
        List<String> needed = service.calls().toServices().stream()
                .filter(call -> call.needed() > 0)
                .map(CallSpec::service)
                .toList();
        return new TrialData.Calls(
                calls.get(service.name()),
                service.calls().holdsCore(),
                reachesGroup(service),
                needed,
                service.workPerCall());
    }

    private boolean reachesGroup(ServiceSpec service) {
        return service.calls().toGroup()
                || trial.services().orElseThrow().services().stream()
                        .anyMatch(other -> service.targets().contains(other.name()) && reachesGroup(other));
    }

    /** Returns the requests that servers have sent to a service. */
    List<TrialData.Request> to(String service) {
        return calls.values().stream()
                .flatMap(List::stream)
                .flatMap(call ->
                        call instanceof MadeCall.ToService sent && sent.callee().equals(service)
                                ? Stream.of(sent.request())
                                : Stream.empty())
                .toList();
    }
}
