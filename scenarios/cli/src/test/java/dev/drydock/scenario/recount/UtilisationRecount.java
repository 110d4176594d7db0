package dev.drydock.scenario.recount;

import static dev.drydock.scenario.recount.GroupModel.number;
import static dev.drydock.scenario.recount.GroupModel.read;

import dev.drydock.protocol.Hold;
import dev.drydock.record.NodeResource;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.recount.GroupTrial.Event;
import dev.drydock.scenario.recount.NodeActivity.Use;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.node.NodeAccounts;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.random.Distribution;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Adds up what each resource was doing from event to event. Only where operations waited is taken from the product. */
final class UtilisationRecount implements Recount {

    /** The clocks of processors round to nanoseconds at each event. */
    static final double ROUNDING = 1e-5;

    @Override
    public List<String> measures() {
        return List.of(
                "utilisation\\.\\w+\\.(leader|follower|max|critical|n\\d+)", "utilisation.sharedCores", "window.full");
    }

    @Override
    public int scenarios() {
        return 20;
    }

    @Override
    public TrialRecord run(TrialSpec spec, long seed, Counted counted) {
        List<GroupTrial> shards = GroupTrial.ofShards(spec, seed);
        Map<String, Double> shares = new TreeMap<>();
        shards.forEach(trial -> new Tally(trial, counted).count(shares));
        shares.keySet().removeIf(name -> shards.size() > 1 && !name.equals("utilisation.cpu.max"));
        shares.forEach((name, share) -> counted.within(name, Math.min(1, share), ROUNDING));
        return shards.getFirst().outcome.record();
    }

    private static final class Resource {
        int node;
        Supplier<Use> source;
        Use use = Use.of(0);
        double total;
        double underLeader;
        Object meter;
        long waited;

        void add(double nanos) {
            total += nanos;
            underLeader += nanos;
        }
    }

    private static final class Tally {
        private final GroupTrial trial;
        private final Counted counted;
        private final NodeAccounts accounts;
        private final GroupRoles roles = new GroupRoles();
        private final Map<String, List<Resource>> resources = new TreeMap<>();
        private final List<Resource> windows = new ArrayList<>();
        private final List<Resource> all = new ArrayList<>();
        private final Map<String, Double> byRole = new TreeMap<>();
        private final Map<Integer, Object> states = new HashMap<>();
        private final Map<Integer, Hold.Kind> holds = new HashMap<>();
        private final double perSync;
        private int leader = -1;
        private long since;
        private long now;
        private double led;
        private double full;
        private boolean anyAnswer;

        Tally(GroupTrial trial, Counted counted) {
            this.trial = trial;
            this.counted = counted;
            accounts = read(trial.group, "cluster", "recorder", "accounts");
            ClusterSpec spec = trial.spec;
            NodeActivity activity = new NodeActivity(trial);
            perSync = spec.cpu().perSync().map(Distribution::mean).orElse(0.0);
            boolean shares = spec.cpu().sharedMillicores().isPresent()
                    || spec.group().containers().isPresent()
                    || spec.group().shards().isPresent();
            boolean fills =
                    !spec.disk().groupCommit() || spec.disk().bytesPerSecond().isPresent();
            watch(spec.cpu().takesTime(), NodeResource.CPU, activity::cpu);
            watch(spec.cpu().takesTime() && shares, NodeResource.CPU_WAIT, activity::cpuWait);
            watch(perSync > 0 && spec.disk().groupCommit(), NodeResource.CPU_SYNC, node -> Use.of(0));
            watch(spec.network().bitsPerSecond().isPresent(), NodeResource.CARD, activity::card);
            watch(!spec.disk().instant(), NodeResource.DISK, activity::disk);
            watch(!spec.disk().instant() && fills, NodeResource.DISK_CAPACITY, activity::diskCapacity);
            for (Object link : GroupModel.<Object[]>read(trial.group.network(), "links")) {
                if (link != null && number(link, "bitsPerSecond") > 0) {
                    int from = read(link, "from");
                    int to = read(link, "to");
                    add(
                            of(NodeResource.LINK),
                            from < trial.nodes.size() ? from : to,
                            () -> activity.link(link),
                            accounts.ofLink(from, to));
                }
            }
            trial.nodes.forEach(node -> add(
                    windows,
                    node.index(),
                    () -> Use.of(node.isRunning() && holds.get(node.index()) == Hold.Kind.FULL_WINDOW ? 1 : 0),
                    null));
        }

        /** Asks for the hold of each new state after a request, until there is none. */
        @SuppressWarnings({"unchecked", "ReferenceEquality"}) // A step that changes nothing returns its state.
        private <S, O extends Record> void followHold(ProtocolSpec<S, ?, O> protocol, Event event) {
            int node = event.node();
            if (event.is("asked")) {
                holds.putIfAbsent(node, null);
            } else if (event.is("START") || (event.is("PAUSE") && holds.get(node) == null)) {
                holds.remove(node);
            } else if (event.is("stepped")
                    && states.put(node, event.detail()) != event.detail()
                    && holds.containsKey(node)) {
                holds.compute(
                        node,
                        (same, before) -> protocol.provider()
                                .hold(protocol.options(), (S) event.detail())
                                .map(Hold::kind)
                                .orElse(null));
            }
        }

        private void watch(boolean costsTime, NodeResource kind, Function<SimNode<?, ?>, Use> source) {
            if (costsTime) {
                trial.nodes.forEach(
                        node -> add(of(kind), node.index(), () -> source.apply(node), accounts.of(kind, node.index())));
            }
        }

        private List<Resource> of(NodeResource kind) {
            return resources.computeIfAbsent(kind.measure(""), any -> new ArrayList<>());
        }

        private void add(List<Resource> ofKind, int node, Supplier<Use> source, Object meter) {
            Resource resource = new Resource();
            resource.node = node;
            resource.source = source;
            resource.meter = meter;
            ofKind.add(resource);
            all.add(resource);
        }

        void count(Map<String, Double> shares) {
            trial.listener = this::take;
            CostRecount.watchSyncs(trial);
            trial.run(this::look);
            advance(counted.end);
            endReign();
            byRole.forEach((name, busy) -> shares.put(name, busy / (name.endsWith("critical") ? counted.span() : led)));
            resources.forEach((name, some) -> some.forEach(each -> {
                shares.merge(name + "max", each.total / counted.span(), Math::max);
                shares.merge(name + "n" + (each.node + 1), each.total / counted.span(), Math::max);
            }));
            if (trial.spec.group().containers().isEmpty()) {
                trial.spec
                        .cpu()
                        .sharedMillicores()
                        .ifPresent(millis -> of(NodeResource.CPU)
                                .forEach(each -> shares.merge(
                                        "utilisation.sharedCores",
                                        each.total / counted.span() * 1000 / (double) millis,
                                        Double::sum)));
            }
            if (trial.spec.workload().isPresent()) {
                shares.put("window.full", full / counted.span());
            }
        }

        private void take(Event event) {
            roles.take(event);
            followHold(trial.spec.group().protocol(), event);
            if (event.is("synced") && trial.isMeasured(event) && resources.containsKey("utilisation.cpuSync.")) {
                of(NodeResource.CPU_SYNC).get(event.node()).add(perSync);
            } else if (roles.leader() != leader && event.time() <= counted.end) {
                advance(event.time());
                endReign();
                leader = roles.leader();
            }
        }

        private void look() {
            if (trial.simulation.now() <= counted.end) {
                advance(trial.simulation.now());
                boolean measured = trial.isMeasured(now);
                anyAnswer = measured && GroupModel.<Boolean>read(accounts, "sampled");
                for (Resource each : all) {
                    each.use = each.source.get();
                    each.waited = measured && each.meter != null ? number(each.meter, "waited") : 0;
                }
            }
        }

        private void advance(long time) {
            all.forEach(each -> each.add(each.use.between(Math.max(now, counted.warmup), time)));
            now = time;
        }

        private void endReign() {
            long length = leader < 0 ? 0 : counted.measured(since, now);
            led += (double) length;
            full += most(windows, each -> leader < 0 || each.node == leader);
            resources.forEach((name, some) -> {
                long longest =
                        some.stream().mapToLong(each -> each.waited).max().orElseThrow();
                // Without any answer, every node is suspect.
                byRole.merge(
                        name + "critical",
                        longest == 0 && anyAnswer ? 0 : most(some, each -> each.waited == longest),
                        Double::sum);
                if (length > 0) {
                    byRole.merge(name + "leader", most(some, each -> each.node == leader), Double::sum);
                    if (trial.nodes.size() > 1) {
                        byRole.merge(name + "follower", most(some, each -> each.node != leader), Double::sum);
                    }
                }
            });
            all.forEach(each -> each.underLeader = 0);
            since = now;
        }

        private static double most(List<Resource> some, Predicate<Resource> which) {
            return some.stream()
                    .filter(which)
                    .mapToDouble(each -> each.underLeader)
                    .max()
                    .orElse(0);
        }
    }
}
