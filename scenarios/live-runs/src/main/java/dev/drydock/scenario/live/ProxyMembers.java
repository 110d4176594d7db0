package dev.drydock.scenario.live;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.engine.balance.Priorities;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.proxy.ProxySystem;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy.Weights;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.MaxconnSpec;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.WorkPer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The balancers of a service as real proxies. Refuses what no proxy can do, because requests pass through it unchanged. */
final class ProxyMembers {
    private final ServiceSpec spec;
    private final SystemChoice choice;
    private final ProxySystem system;
    private final Map<String, String> options;
    private final CallerOptions caller;
    private final HealthOptions health;
    private final ProxyPart unplaced;
    private final List<String> notes = new ArrayList<>();

    /** @throws InputException if the proxy cannot do what the scenario asks of its balancers */
    ProxyMembers(
            ServiceSpec spec, SystemChoice choice, ProxySystem system, CallerOptions caller, HealthOptions health) {
        this.spec = spec;
        this.choice = choice;
        this.system = system;
        this.caller = caller;
        this.health = health;
        this.options = choice.optionsOf(system.options());
        notes.add("The folder proxy has the configuration of " + system.name() + ".");
        BalancerSpec balancer = spec.balancer();
        refuseIf(balancer.discovery().isPresent(), "a registry", "remove balancer.discovery");
        refuseIf(
                spec.servers().priorities().distinct().stream()
                        .anyMatch(level -> level != 0 && level != Priorities.BACKUP),
                "priorities of servers",
                "replace priority by backup: true");
        requireLocal(balancer);
        balancer.connections().ifPresent(this::require);
        refuseIf(balancer.slots().limits() && !system.hasMaxconn(), "maxconn", "remove balancer.maxconn");
        requireAttempts();
        Address anywhere = new Address("127.0.0.1", 1);
        ProcessAddress nowhere = new ProcessAddress(anywhere, anywhere, anywhere, "");
        List<ProcessAddress> servers =
                Collections.nCopies(spec.servers().servers().size(), nowhere);
        this.unplaced = part(0, nowhere, servers);
        notes.addAll(system.configure(unplaced).notes());
    }

    private void requireLocal(BalancerSpec balancer) {
        Stream.of(balancer.latency(), balancer.betweenZones())
                .flatMap(Optional::stream)
                .map(latency -> latency.mean())
                .max(Double::compare)
                .ifPresent(longest -> {
                    refuseIf(
                            longest > RealNodes.LOCAL_NANOS,
                            "latencies above 1ms to servers",
                            "remove balancer.latency and betweenZones");
                    notes.add("The latency between balancers and servers applies only to the simulation.");
                });
    }

    private void require(ConnectionSpec connections) {
        refuseIf(
                connections.modeWith(spec.balancer().policy()) != ConnectionSpec.Mode.HTTP_PROXY
                        || connections.protocol() != ConnectionSpec.Protocol.HTTP1,
                "these connections",
                "give balancer.connections mode: http-proxy and protocol: http1");
        refuseIf(
                connections.connect().isPresent() || connections.connectCostNanos() > 0,
                "a time or cost of connecting",
                "remove connect and connectCost from balancer.connections");
        refuseIf(connections.keepalive().isPresent(), "pings", "remove balancer.connections.keepalive");
        if (connections.reuse().isPresent()) {
            notes.add(system.name() + " takes free connections in its own order, whatever connections.reuse says.");
        }
    }

    private void requireAttempts() {
        boolean timesOut =
                caller.timeoutNanos().isPresent() || caller.deadlineNanos().isPresent();
        refuseIf(
                timesOut
                        && spec.servers().admission().orElse(null) instanceof AdmissionOptions admission
                        && admission.deadlineNanos().isPresent(),
                "deadlines at servers",
                "remove servers.admission.deadline");
        if (caller.mostAttempts() > 1 && spec.workPer() == WorkPer.ATTEMPT) {
            // A request that timed out because its work is long would do so again.
            refuseIf(
                    caller.timeoutNanos().isPresent()
                            && caller.retries()
                                    .filter(retries -> retries.on().contains(Ended.TIMED_OUT))
                                    .isPresent(),
                    "new work for a retry after a timeout",
                    "set workPer: request for " + spec.name());
            notes.add("All attempts of a request have the same work, as with workPer: request.");
        }
    }

    private void refuseIf(boolean asked, String what, String remedy) {
        if (asked) {
            throw new InputException("live runs do not support " + what + " with " + system.name() + ": " + remedy);
        }
    }

    /** Returns the plan of the proxy with this number, from 0. */
    ProxyPart part(int number, ProcessAddress at, List<ProcessAddress> addresses) {
        PolicySpec<?> policy = spec.balancer().policy();
        List<ProxyPart.Server> servers = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            servers.add(new ProxyPart.Server(
                    ServerSpec.name(i),
                    addresses.get(i).client(),
                    policy.weights() == Weights.IGNORED
                            ? 1
                            : spec.servers().servers().get(i).weight(),
                    spec.servers().priorities().of(i) == Priorities.BACKUP,
                    false));
        }
        return new ProxyPart(
                system.name(),
                options,
                spec.name(),
                number,
                at.client(),
                at.folder(),
                policy.provider().name(),
                Plans.json().valueToTree(policy.options()),
                servers,
                caller,
                new HealthOptions(
                        health.active(),
                        health.outliers(),
                        health.panic(),
                        health.slowStart().filter(start -> policy.weights() == Weights.CURRENT)),
                spec.balancer().connections().map(ProxyMembers::pool),
                Optional.of(spec.balancer().slots())
                        .filter(MaxconnSpec::limits)
                        .map(slots -> new ProxyPart.Maxconn(
                                slots.maxconn().orElseThrow(),
                                slots.queueTimeoutNanos(),
                                policy.weights() == Weights.CONFIGURED && !slots.keepsAffinity())));
    }

    private static ProxyPart.Pool pool(ConnectionSpec connections) {
        return new ProxyPart.Pool(
                connections.size(),
                connections.maxIdle(),
                connections.maxRequests(),
                connections.idleTimeoutNanos(),
                connections.maxAgeNanos(),
                connections.connectTimeoutNanos());
    }

    /** Returns the configurations of the proxies among the processes of a run. */
    List<ProxySystem.Configuration> configurations(List<Member> members) {
        return members.stream()
                .map(Member::part)
                .filter(ProxyPart.class::isInstance)
                .map(part -> system.configure((ProxyPart) part))
                .toList();
    }

    /** Finds the files of the proxy. */
    Installation installation() {
        return choice.installation(system::installation);
    }

    /** Returns the name of the system with its version. */
    String measured(String version) {
        return (system.name() + " " + version).strip();
    }

    /** Returns the sentences that name the proxy, and say where it differs from the scenario. */
    List<String> notes(String version) {
        return Stream.of(choice.note().stream().toList(), notes, system.notes(unplaced, version))
                .flatMap(List::stream)
                .toList();
    }
}
