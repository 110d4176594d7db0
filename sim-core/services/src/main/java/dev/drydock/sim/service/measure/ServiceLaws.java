package dev.drydock.sim.service.measure;

import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.ServiceStats;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.LongStream;

/** Laws that hold in every run of every service, whatever its distributions; checked at the end of each run. */
public record ServiceLaws(
        Simulation simulation, String service, ServiceStats stats, SimServers servers, InProgress inProgress) {
    /** Relative error allowed in large sums of floating-point numbers. */
    private static final double TOLERANCE = 1e-6;

    /** Returns whether the laws held in all services. */
    public static List<Verdict> verdicts(List<ServiceLaws> services) {
        return List.of(
                verdict("Conservation", services, ServiceLaws::notConserved, "what arrived has left or is still there"),
                verdict(
                        "Little's law",
                        services,
                        ServiceLaws::againstLittlesLaw,
                        "L = λW: the area under N(t) is the sum of all times"));
    }

    private static Verdict verdict(
            String law, List<ServiceLaws> services, Function<ServiceLaws, String> check, String held) {
        for (ServiceLaws each : services) {
            String wrong = check.apply(each);
            if (wrong != null) {
                return Verdict.broken(law, each.service + ": " + wrong);
            }
        }
        long requests = services.stream().mapToLong(each -> each.stats.begun()).sum();
        return Verdict.held(law, new Evidence(requests, "request"), held + " (%s)");
    }

    /**
     * Checks that what arrived has left or is still there: requests, attempts as counted by balancers, and jobs at
     * every server. Returns a description of the first difference, or null.
     */
    private String notConserved() {
        String difference = inProgress.notConserved(stats.begun() - stats.over());
        if (difference != null) {
            return difference;
        }
        for (SimServer server : servers.all()) {
            if (server.taken() - server.departed() != server.present()) {
                return "server " + ServerSpec.name(server.number()) + " took " + server.taken() + ", let "
                        + server.departed() + " go and holds " + server.present();
            }
        }
        return null;
    }

    /** Returns when each request in progress arrived. */
    public LongStream arrivals() {
        return inProgress.arrivals();
    }

    /**
     * Checks that the integral of the number of requests in progress is the sum of the times for which they were in
     * progress (Little, "A Proof for the Queuing Formula: L = λW", Operations Research 9, 1961); this is exact if those
     * still in progress count as well. Returns a description of the difference, or null.
     */
    private String againstLittlesLaw() {
        double number = stats.area(simulation.now());
        double times = stats.overArea()
                + arrivals().mapToDouble(arrived -> simulation.now() - arrived).sum();
        return Math.abs(number - times) <= TOLERANCE * Math.max(1, number)
                ? null
                : String.format(Locale.ROOT, "the area under N(t) is %.0f, the sum of times is %.0f", number, times);
    }
}
