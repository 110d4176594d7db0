package dev.drydock.scenario.live;

import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.CallsPlan;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.protocol.InputException;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.CallsSpec;
import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.workload.CallDraws;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/** Plans the calls of servers. They depend on what happens in the run, so each chooses among draws that are made beforehand. */
final class CallPlans {
    private static final int DRAWS = 1 << 16;

    /** Later attempts repeat the last work, so that the header stays short. */
    private static final int MOST_WORKS = 64;

    private final TrialSpec trial;
    private final long seed;
    private final Map<String, List<Address>> entrances;
    private final IntFunction<StoreLoadPart> clients;
    private final Map<String, List<CallsPlan.Call>> byService = new HashMap<>();

    /**
     * @param entrances the addresses of each service's balancers
     * @param clients plans the clients of the group at a site of callers
     */
    CallPlans(TrialSpec trial, long seed, Map<String, List<Address>> entrances, IntFunction<StoreLoadPart> clients) {
        this.trial = trial;
        this.seed = seed;
        this.entrances = entrances;
        this.clients = clients;
    }

    /** Returns the site of a server that calls the group, among those of callers. */
    static int site(TrialSpec trial, ServiceSpec service, int server) {
        return new GroupCallers(trial.services().orElseThrow(), trial.cluster().orElseThrow())
                .site(service.servers().servers().get(server).zone(), server);
    }

    /** Returns the calls of a server, from 0, among this many. */
    CallsPlan of(ServiceSpec service, int server, int servers) {
        CallsSpec spec = service.calls();
        if (spec.calls().isEmpty()) {
            return CallsPlan.NONE;
        }
        return new CallsPlan(
                byService.computeIfAbsent(service.name(), any -> calls(service)),
                spec.callOrder() == CallsSpec.Order.IN_TURN,
                spec.holdsCore(),
                service.drawsAttempts(),
                servers,
                spec.toGroup() ? Optional.of(clients.apply(site(trial, service, server))) : Optional.empty());
    }

    private List<CallsPlan.Call> calls(ServiceSpec service) {
        RandomStream random = new RandomStreams(seed).stream("service/" + service.streamName() + "/live-calls");
        List<CallsPlan.Call> calls = new ArrayList<>();
        for (CallSpec call : service.calls().calls()) {
            if (call.count() > LoadBounds.DEFAULT.connections()) {
                throw new InputException("in live runs the fanOut of a call must be at most "
                        + LoadBounds.DEFAULT.connections() + ", not " + call.count() + ": lower it in " + service.key()
                        + ".calls, or simulate it with drydock run");
            }
            calls.add(call.toGroup() ? toGroup(service, call, random) : toService(call, random));
        }
        return calls;
    }

    private CallsPlan.Call toService(CallSpec call, RandomStream random) {
        ServiceSpec callee = trial.services().orElseThrow().services().stream()
                .filter(each -> each.name().equals(call.service()))
                .findFirst()
                .orElseThrow();
        return call(
                call,
                () -> callee.work().sample(random),
                new CallsPlan.ToService(
                        callee.name(),
                        entrances.get(callee.name()),
                        CallsPlan.Spread.valueOf(callee.balancer().assignment().name()),
                        Math.min(MOST_WORKS, ServiceLoad.worksPerRequest(callee))));
    }

    private CallsPlan.Call toGroup(ServiceSpec service, CallSpec call, RandomStream random) {
        CallDraws draws = new CallDraws(
                call.operations().orElseThrow(),
                call.keys().orElse(trial.cluster().orElseThrow().group().usualKeys()));
        LongSupplier codes = () -> {
            draws.draw(random.nextLong());
            return StoreScript.code(StoreScript.Kind.valueOf(draws.kind().name()), draws.key());
        };
        if (call.caller().filter(caller -> !(caller instanceof CallerOptions)).isPresent()) {
            throw new InputException("live runs do not support this caller in the calls of " + service.name());
        }
        return call(
                call,
                codes,
                new CallsPlan.ToGroup(
                        call.caller().map(CallerOptions.class::cast),
                        call.keys().isEmpty()));
    }

    private static CallsPlan.Call call(CallSpec call, LongSupplier draws, CallsPlan.Target target) {
        return new CallsPlan.Call(
                call.count(),
                call.needed(),
                Longs.of(LongStream.generate(draws).limit(DRAWS).toArray()),
                target);
    }
}
