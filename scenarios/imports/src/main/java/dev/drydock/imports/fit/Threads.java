package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Timings;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServersSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.DoubleSummaryStatistics;
import java.util.stream.IntStream;

/** Guesses the threads of a server. Latency rarely shows them: one busy thread and many idle ones can give the same. */
public final class Threads {
    private static final int MOST = 1 << 16;
    /** With more requests than this for each thread that traces have shown, they have probably missed some threads. */
    private static final double CROWDED = 0.75;

    private static final double POOR = 0.04;
    private static final double VERY_POOR = 0.2;
    /** Work with a smaller squared coefficient of variation can hardly cause less waiting. */
    private static final double EVEN = 0.1;

    private static final int DOUBLINGS = 3;

    private Threads() {}

    /**
     * Fits with the threads that unsampled traces show, or else with at least the lowest power of two that is about half busy or less.
     * It takes more if the latency is too even for the waiting that so few would cause.
     *
     * @param shown the number that traces prove; 1 without them
     * @param allTraced false for a sample, in which few of the requests that overlapped are seen together
     */
    static WorkSearch fit(Rig rig, Timings times, int shown, boolean allTraced) {
        double present =
                rig.perSecond() * times.mean() / fullShares(rig.service().servers());
        int cores = 1;
        // The second term is about the mean queue of M/M/c at half load.
        while (cores < MOST && present > cores / 2.0 + 0.5 / cores) {
            cores *= 2;
        }
        boolean proved = allTraced && present <= CROWDED * shown;
        cores = proved ? shown : Math.max(shown, cores);
        WorkSearch best = WorkSearch.of(rig.withCores(cores), Slices.of(times));
        // Even arrivals and work wait less than M/M/c, which leaves more of the latency as work.
        if (!proved && best.busy() > 0.5 && cores < MOST) {
            cores *= 2;
            best = WorkSearch.of(rig.withCores(cores), best.wanted());
        }
        for (int i = 1; i <= DOUBLINGS && needsMore(best) && (cores << i) <= MOST; i++) {
            WorkSearch more = WorkSearch.of(rig.withCores(cores << i), best.wanted());
            if (more.error() >= best.error() * 2 / 3) {
                break;
            }
            best = more;
        }
        return best;
    }

    private static boolean needsMore(WorkSearch fit) {
        return fit.error() > (fit.work().cv2() < EVEN ? POOR : VERY_POOR);
    }

    static int of(ServiceSpec service) {
        return service.servers().servers().getFirst().cores();
    }

    static ServiceSpec set(ServiceSpec service, int cores) {
        return service.withServers(service.servers()
                .withServers(service.servers().servers().stream()
                        .map(each -> new ServerSpec(cores, each.speed(), each.weight(), each.zone(), each.changes()))
                        .toList()));
    }

    /** Returns the load of all servers as a multiple of that of the busiest, if they share it by weight. */
    public static double fullShares(ServersSpec spec) {
        int first = IntStream.range(0, spec.servers().size())
                .map(spec.priorities()::of)
                .min()
                .orElseThrow();
        DoubleSummaryStatistics weights = IntStream.range(0, spec.servers().size())
                .filter(number -> spec.priorities().of(number) == first)
                .mapToDouble(number -> spec.servers().get(number).weight())
                .summaryStatistics();
        return weights.getSum() / weights.getMax();
    }
}
