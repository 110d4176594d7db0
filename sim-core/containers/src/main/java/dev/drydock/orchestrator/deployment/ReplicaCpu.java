package dev.drydock.orchestrator.deployment;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.processor.CpuQuota;
import dev.drydock.sim.service.server.CpuSupply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds out why the servers of one service lack processor time in their containers. */
final class ReplicaCpu implements CpuSupply {
    private static final double MILLIS = 1_000;

    /** The name of the neighbour that is no workload. */
    private static final String SHARDS = "the shards";
    /** The least time between two looks at a machine. */
    private static final long LOOK_NANOS = 250_000_000L;
    /** Something is named if it takes this share of a machine or a limit. */
    private static final double NOTABLE = 0.25;
    /** A machine or a neighbour is named alone if it has this share of the total. */
    private static final double NEARLY_ALL = 0.8;

    private final Simulation simulation;
    private final Machines machines;
    private final Docker engine;
    /** By server. */
    private final List<Replica> replicas = new ArrayList<>();
    /** The machines that have had a replica, by number. */
    private final SortedMap<Integer, Host> hosts = new TreeMap<>();

    private int up;
    private int mostAtOnce;

    private static final class Replica {
        final Container container;
        final Host host;
        double throttled;

        Replica(Container container, Host host) {
            this.container = container;
            this.host = host;
        }
    }

    /** A machine, and the sums of what was seen there while replicas waited for a core. */
    private static final class Host {
        final int machine;
        final SortedMap<String, Double> usedByOthers = new TreeMap<>();
        final SortedMap<String, Long> sharesOfOthers = new TreeMap<>();
        double starved;
        double wanted;
        int looks;
        long nextLook;

        Host(int machine) {
            this.machine = machine;
        }
    }

    ReplicaCpu(Simulation simulation, Machines machines, Docker engine) {
        this.simulation = simulation;
        this.machines = machines;
        this.engine = engine;
    }

    /** Adds the container of the next server. */
    void opened(Container container) {
        replicas.add(new Replica(container, hosts.computeIfAbsent(container.machine(), Host::new)));
    }

    /** Notes that a replica has come up (1) or ended (-1). */
    void changed(int by) {
        up += by;
        mostAtOnce = Math.max(mostAtOnce, up);
    }

    @Override
    public int mostAtOnce() {
        return mostAtOnce;
    }

    @Override
    public void lost(int server, long throttled, long starved) {
        Replica replica = replicas.get(server);
        replica.throttled += (double) throttled;
        replica.host.starved += (double) starved;
        if (starved > 0 && simulation.now() >= replica.host.nextLook) {
            ControlGroup group = engine.controlGroup(replica.container);
            if (group.coresInUse() < group.coresWanted()) {
                look(replica.host);
            }
        }
    }

    private void look(Host host) {
        host.looks++;
        host.nextLook = simulation.now() + LOOK_NANOS;
        engine.shards(host.machine).ifPresent(group -> {
            host.wanted += group.coresWanted();
            host.usedByOthers.merge(SHARDS, group.coresInUse(), Double::sum);
        });
        for (Container each : engine.containers(host.machine)) {
            engine.controlGroupIfAny(each).ifPresent(group -> {
                host.wanted += group.coresWanted();
                if (!each.workload().equals(workload())) {
                    host.usedByOthers.merge(each.workload(), group.coresInUse(), Double::sum);
                    host.sharesOfOthers.put(each.workload(), engine.cgroups().cpuShares(each.spec()));
                }
            });
        }
    }

    private String workload() {
        return replicas.getFirst().container.workload();
    }

    @Override
    public Term throttled() {
        Container worst = replicas.stream()
                .filter(each -> each.container.spec().limits().cpuMillis() > 0)
                .max(Comparator.comparingDouble(each -> each.throttled))
                .orElseThrow()
                .container;
        CpuQuota quota = engine.controlGroup(worst).quota().orElseThrow();
        long limit = worst.spec().limits().cpuMillis();
        long idle = worst.spec().behaviour().cpuMillis();
        return idle >= NOTABLE * limit
                ? CommonKind.IDLE_USE.of(workload(), idle / MILLIS, limit / MILLIS)
                : CommonKind.QUOTA.of(
                        workload(), Term.time(quota.nanos()), Term.time(quota.periodNanos()), limit / MILLIS);
    }

    @Override
    public Term coresShared() {
        Host worst = hosts.values().stream()
                .max(Comparator.comparingDouble(each -> each.starved))
                .orElseThrow();
        boolean alone = worst.starved >= NEARLY_ALL * starved();
        Term where = alone ? Term.some(List.of(machines.spec(worst.machine).name())) : Term.some(1);
        long has = machines.spec(worst.machine).capacity().cpuMillis();

        if (worst.looks == 0) {
            return CommonKind.SHARED.of(has / MILLIS, where);
        }
        double others = worst.usedByOthers.values().stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        double share = others / worst.looks / (has / MILLIS);
        if (share < NOTABLE) {
            long threads = Math.max(Math.round(worst.wanted / worst.looks), has / 1_000 + 1);
            boolean packed = hosts.size() < Math.min(machines.size(), running().size());
            return packed
                    ? CommonKind.PACKED.of(workload(), hosts.size(), machines.size())
                    : CommonKind.COMPETING.of(threads, has / MILLIS, where);
        }
        String neighbour = largest(worst.usedByOthers);
        Term more =
                worst.usedByOthers.get(neighbour) >= NEARLY_ALL * others ? Term.NOTHING : CommonKind.AND_OTHERS.of();
        Term took = CommonKind.NEIGHBOUR.of(neighbour, more, rounded(others / worst.looks), has / MILLIS, where);
        return took.with(
                share < 0.5 || neighbour.equals(SHARDS)
                        ? Term.NOTHING.keyed("machines.cpu")
                        : against(neighbour, worst));
    }

    /** Returns what would protect the replicas from a neighbour, which depends on what gives containers their weight. */
    private Term against(String neighbour, Host host) {
        Cgroups cgroups = engine.cgroups();
        if (cgroups == Cgroups.KUBERNETES) {
            return CommonKind.CROWDED_OUT.of(workload());
        }
        ContainerSpec own = replicas.stream()
                .filter(each -> each.host == host)
                .toList()
                .getLast()
                .container
                .spec();

        long weight = cgroups.cpuShares(own);
        long other = host.sharesOfOthers.get(neighbour);
        if (weight < other) {
            return CommonKind.OUTWEIGHED.of(other, weight, workload());
        }
        return own.requests().cpuMillis() == 0
                ? CommonKind.UNLIMITED.of(neighbour)
                : CommonKind.RESERVED.of(cgroups == Cgroups.SWARM ? "Swarm" : "Docker", neighbour);
    }

    @Override
    public Optional<Term> severeShortage() {
        double throttled = replicas.stream().mapToDouble(each -> each.throttled).sum();
        double used = replicas.stream()
                .mapToDouble(each -> engine.controlGroup(each.container).use().usedNanos())
                .sum();
        return throttled + starved() <= used
                ? Optional.empty()
                : Optional.of(throttled > starved() ? throttled() : coresShared());
    }

    private double starved() {
        return hosts.values().stream().mapToDouble(each -> each.starved).sum();
    }

    private List<Container> running() {
        return replicas.stream()
                .map(each -> each.container)
                .filter(each -> each.state() == Container.State.RUNNING)
                .distinct()
                .toList();
    }

    @Override
    public Optional<Room> room(int count) {
        List<Container> running = running();
        if (running.size() != count) {
            return Optional.empty();
        }
        SortedMap<Integer, List<Container>> byMachine = new TreeMap<>();
        running.forEach(each -> byMachine
                .computeIfAbsent(each.machine(), any -> new ArrayList<>())
                .add(each));
        SortedMap<String, Double> others = new TreeMap<>();
        double cores = 0;
        for (List<Container> together : byMachine.values()) {
            cores += engine.attainableCores(
                    together, (other, used) -> others.merge(other.workload(), used, Double::sum));
        }
        return Optional.of(new Room(cores, others.isEmpty() ? "" : largest(others)));
    }

    private static String largest(SortedMap<String, Double> amounts) {
        return amounts.entrySet().stream()
                .max(Comparator.comparingDouble(Map.Entry::getValue))
                .orElseThrow()
                .getKey();
    }

    private static double rounded(double cores) {
        return cores < 1 ? Math.round(100 * cores) / 100.0 : Math.round(10 * cores) / 10.0;
    }
}
