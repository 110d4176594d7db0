package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.load.LoadResults;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LoadBounds;
import dev.drydock.live.plan.Longs;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreLoadPart.ClientLink;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.network.Endpoints;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.workload.ClientSpec;
import dev.drydock.sim.workload.Contact;
import dev.drydock.sim.workload.LoadScript;
import dev.drydock.sim.workload.Operations;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The clients of a consensus group as one process. They send the operations that the simulator draws for the same seed.
 */
final class StoreLoadPlan {
    static final String NAME = "load";

    private static final long PROOF_NANOS = 60_000_000_000L;

    private final ClusterSpec spec;
    private final WorkloadSpec workload;
    private final long seed;
    private final Member.Limits limits;
    private final Optional<StoreMembers> store;

    StoreLoadPlan(ClusterSpec spec, long seed, Member.Limits limits, Optional<StoreMembers> store) {
        this.store = store;
        this.spec = spec;
        this.workload = spec.workload().orElseThrow();
        this.seed = seed;
        this.limits = limits;
    }

    /** The load generator at its address; the nodes are at the first of {@code addresses}. */
    Member at(List<ProcessAddress> addresses, ProcessAddress own) {
        StoreLoadPart part = part(addresses, script(spec.measure().durationNanos()), spec.usualSites());
        return new Member(NAME, Member.Kind.LOAD, part, own, limits);
    }

    /** The clients of a server at one of the sites of callers. */
    StoreLoadPart ofCaller(List<ProcessAddress> addresses, int site) {
        return part(addresses, StoreScript.NONE, List.of(spec.callers().get(site)));
    }

    private StoreLoadPart part(List<ProcessAddress> addresses, StoreScript script, List<Place> places) {
        SortedMap<Integer, Address> nodes = new TreeMap<>();
        for (NodeId node : spec.group().nodes()) {
            nodes.put(node.number(), addresses.get(node.number() - 1).client());
        }
        return new StoreLoadPart(
                script,
                spec.measure().durationNanos(),
                workload.valueBytes(),
                nodes,
                spec.group().replicas().stream().map(NodeId::number).toList(),
                sites(places),
                contact(),
                new StoreLoadPart.Patience(workload.timeoutNanos(), workload.giveUpNanos(), PROOF_NANOS),
                LoadBounds.DEFAULT,
                0,
                seed,
                store.map(StoreMembers::plan));
    }

    private StoreScript script(long until) {
        LoadScript script = LoadScript.draw(workload, seed, until);
        List<Longs> operations =
                script.operations().stream().map(StoreLoadPlan::codes).toList();
        return new StoreScript(Longs.of(script.arrivals()), Longs.of(script.thinks()), operations);
    }

    private static Longs codes(Operations operations) {
        long[] codes = new long[operations.size()];
        for (int i = 0; i < codes.length; i++) {
            codes[i] =
                    StoreScript.code(StoreScript.Kind.valueOf(operations.kind(i).name()), operations.key(i));
        }
        return Longs.of(codes);
    }

    private List<StoreLoadPart.Site> sites(List<Place> places) {
        // Where the real network stands in for the scenario's, it does so for clients too. Short delays are busy waits.
        boolean direct = store.isPresent()
                && !RealNodes.needsProxies(spec)
                && workload.clients().oneWay().isEmpty();
        return places.stream().map(place -> site(spec, place, direct)).toList();
    }

    /** Returns the links of a client or the operator at a place. Direct ones add nothing to the real network. */
    static StoreLoadPart.Site site(ClusterSpec spec, Place place, boolean direct) {
        List<Place> nodes = spec.group().places();
        Endpoints endpoints = new Endpoints(
                nodes,
                List.of(place),
                spec.workload().flatMap(load -> load.clients().oneWay()));
        SortedMap<Integer, ClientLink> links = new TreeMap<>();
        for (int node = 0; node < nodes.size(); node++) {
            Endpoints.Way there = endpoints.way(nodes.size(), node, spec.network());
            Endpoints.Way back = endpoints.way(node, nodes.size(), spec.network());
            links.put(
                    node + 1,
                    direct
                            ? ClientLink.BARE
                            : new ClientLink(
                                    Quantiles.link(there, spec.network(), 0), Quantiles.link(back, spec.network(), 0)));
        }
        return new StoreLoadPart.Site(links);
    }

    private StoreLoadPart.Contact contact() {
        ClientSpec clients =
                workload.clients().resolved(spec.group().protocol().provider().servesAnywhere());
        return new StoreLoadPart.Contact(
                clients.reads().orElseThrow() == Contact.NEAREST
                        || store.filter(StoreMembers::readsLocally).isPresent(),
                clients.contact().orElseThrow() == Contact.NEAREST);
    }

    /** Returns the number of operations that were to begin; in a closed loop, those that did. */
    long offered(List<Attempted> begun) {
        int planned =
                LoadScript.draw(workload, seed, spec.measure().durationNanos()).arrivals().length;
        return planned > 0 ? planned : begun.size();
    }

    /** Results of the clients. */
    LoadResults results(RunResults collected) {
        return collected.results().get(NAME);
    }
}
