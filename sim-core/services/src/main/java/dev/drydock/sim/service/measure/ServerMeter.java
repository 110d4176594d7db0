package dev.drydock.sim.service.measure;

import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import dev.drydock.record.ServerLoad;
import dev.drydock.record.course.Utilisation;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Measures how busy the servers of one service are between the end of the warm-up and the end of the load. */
public final class ServerMeter {
    /** With more servers than this, none is reported individually. */
    private static final int MOST_LISTED = 200;

    private final Simulation simulation;
    private final ServiceSpec spec;
    private final SimServers servers;
    private final boolean containers;
    private List<Count> counts = List.of();
    private long from;
    private long span;

    /** Totals of one server. */
    private record Count(double busy, double present, long taken, double down, double up) {
        private static final Count NOTHING = new Count(0, 0, 0, 0, 0);

        static Count of(SimServer server) {
            return new Count(
                    server.busyArea(),
                    server.presentArea(),
                    server.requests() + server.failedAtOnce(),
                    server.downNanos(),
                    server.upNanos());
        }

        Count since(Count before) {
            return new Count(
                    busy - before.busy,
                    present - before.present,
                    taken - before.taken,
                    down - before.down,
                    up - before.up);
        }
    }

    /** Creates a meter. */
    public ServerMeter(Simulation simulation, ServiceSpec spec, SimServers servers) {
        this.simulation = simulation;
        this.spec = spec;
        this.servers = servers;
        this.containers = spec.servers().containers().isPresent();
    }

    /** Marks the end of the warm-up. */
    public void markWarmup() {
        from = simulation.now();
        counts = servers.all().stream().map(Count::of).toList();
    }

    /** Marks the end of the load. */
    public void markEnd() {
        span = simulation.now() - from;
        List<Count> before = counts;
        // Servers added later start at zero.
        counts = servers.all().stream()
                .map(server -> Count.of(server)
                        .since(server.number() < before.size() ? before.get(server.number()) : Count.NOTHING))
                .toList();
    }

    /** Adds the measures. */
    public void measure(String prefix, Map<String, Double> measures) {
        if (containers) {
            measures.put(prefix + Measures.UTILISATION, share(sum(Count::busy), sum(Count::up)));
            return;
        }
        Utilisation busyness = busyness();
        measures.put(prefix + Measures.UTILISATION, busyness.utilisation());
        if (spec.servers().faults().stream().anyMatch(fault -> fault.trouble() instanceof Trouble.Crash)) {
            measures.put(prefix + Measures.DOWN, sum(Count::down) / span / servers.count());
        }
        busyness.imbalance().ifPresent(value -> measures.put(prefix + Measures.IMBALANCE, value));
    }

    private double sum(ToDoubleFunction<Count> what) {
        return counts.stream().mapToDouble(what).sum();
    }

    private Utilisation busyness() {
        return new Utilisation(
                counts.stream().mapToDouble(Count::busy).toArray(),
                servers.all().stream().mapToInt(server -> server.spec().cores()).toArray(),
                span);
    }

    /** Returns how busy the threads of containers were while these were up. */
    private double share(double busyNanos, double upNanos) {
        return upNanos == 0
                ? 0
                : busyNanos / upNanos / spec.servers().servers().getFirst().cores();
    }

    /** Returns how the load was spread over servers; empty if there are too many. */
    public List<ServerLoad> loads() {
        // Containers that were gone before the end of the warm-up, or started after the end of the load, are not
        // measured.
        int[] measured = IntStream.range(0, counts.size())
                .filter(number -> !containers || counts.get(number).up > 0)
                .toArray();
        List<ServerLoad> loads = new ArrayList<>();
        if (measured.length > MOST_LISTED) {
            return loads;
        }
        Utilisation busyness = busyness();
        for (int number : measured) {
            Count count = counts.get(number);
            loads.add(new ServerLoad(
                    spec.name(),
                    ServerSpec.name(number),
                    count.taken,
                    containers ? share(count.busy, count.up) : busyness.utilisation(number),
                    count.present / (containers ? count.up : span)));
        }
        return loads;
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Service",
                Measure.share(
                                Measures.UTILISATION,
                                "Utilisation",
                                "Share of time in which the servers' cores were busy. In containers these are threads, which are also"
                                        + " busy while they are throttled or wait for a core; the measure cpu shows CPU use.")
                        .preferring(Better.NEITHER)
                        .stated("servers were busy %s of the time")
                        .ranked(130)
                        .answering(40)
                        .tolerating(0.05),
                Measure.share(
                                Measures.DOWN,
                                "Servers down",
                                "Share of time in which servers were down, if crashes are planned.")
                        .preferring(Better.NEITHER)
                        .phrased("mean share of servers that were down"),
                Measure.count(
                                Measures.IMBALANCE,
                                "Busiest server / mean",
                                "Utilisation of the busiest server, divided by that of all servers together.")
                        .phrased("ratio of the busiest server to the mean")
                        .ranked(140)
                        .tolerating(0.15));
    }
}
