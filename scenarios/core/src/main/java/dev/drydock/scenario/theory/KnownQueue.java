package dev.drydock.scenario.theory;

import dev.drydock.engine.server.Discipline;
import dev.drydock.record.Measures;
import dev.drydock.sim.service.spec.PolicySpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.ServicesSpec;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.stats.queueing.JsqLimit;
import dev.drydock.stats.queueing.LeastWorkLimit;
import dev.drydock.stats.queueing.MMc;
import dev.drydock.stats.queueing.QueueModel;
import dev.drydock.stats.queueing.RoundRobin;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * A service with an exact solution in queueing theory. Times are in nanoseconds.
 *
 * @param model of one of the servers, or of all of them together
 * @param arrivals rate at all servers together, per nanosecond
 * @param timed false if the model has the right losses and utilisation, but not the right times
 */
public record KnownQueue(QueueModel model, double arrivals, boolean timed) {
    /** Minimum number of servers per choice from which the limit for many servers is a useful approximation. */
    private static final int MANY = 10;

    /** Finds the queue that the services are equivalent to; empty if there is no exact solution. */
    public static Optional<KnownQueue> of(ServicesSpec spec) {
        ServiceSpec service = spec.services().getFirst();
        return Farm.of(spec)
                .flatMap(farm -> service.broker().isPresent()
                        ? BrokerTheory.of(
                                farm,
                                service.broker().get(),
                                service.traffic().flatMap(TrafficSpec::keys).isPresent())
                        : model(farm).map(model -> new KnownQueue(model, farm.arrivals(), true)));
    }

    private static Optional<QueueModel> model(Farm farm) {
        PolicySpec<?> policy = farm.balancer().policy();
        // With a single server every policy chooses the same.
        if (farm.servers() == 1) {
            return new SingleServer(farm, 1).model();
        }
        return switch (policy.provider().name()) {
            // Splitting a Poisson stream at random gives independent Poisson streams.
            case "random", "weighted-random" -> new SingleServer(farm, farm.servers()).model();
            case "round-robin" -> inTurn(farm);
            case "least-work" -> leastWork(farm);
            case "two-choices" -> shortestOf(2, policy, farm);
            case "power-of-d" -> shortestOf(choices(policy), policy, farm);
            case "least-work-of-d" -> leastWorkOf(choices(policy), farm);
            default -> Optional.empty();
        };
    }

    private static Optional<QueueModel> inTurn(Farm farm) {
        return settles(farm) && farm.balancer().count() == 1
                ? Optional.of(new RoundRobin(farm.arrivals(), farm.serviceRate(), farm.servers()))
                : Optional.empty();
    }

    private static Optional<QueueModel> leastWork(Farm farm) {
        return settles(farm)
                ? Optional.of(new MMc(farm.arrivals(), farm.serviceRate(), farm.servers()))
                : Optional.empty();
    }

    private static Optional<QueueModel> shortestOf(int choices, PolicySpec<?> policy, Farm farm) {
        // A single balancer knows every request of a server from its own outstanding ones; each of several knows only a
        // part.
        String metric = PlainQueue.text(policy.options(), "metric").orElse("");
        boolean isOnlyOne = farm.balancer().count() == 1;
        boolean knowsLengths = metric.equals("REQUESTS") || (metric.equals("OUTSTANDING") && isOnlyOne);
        boolean remembers =
                !PlainQueue.text(policy.options(), "memory").orElse("0").equals("0");
        return knowsLengths && !remembers && isMany(choices, farm)
                ? Optional.of(new JsqLimit(farm.load(), farm.meanService(), choices))
                : Optional.empty();
    }

    private static Optional<QueueModel> leastWorkOf(int choices, Farm farm) {
        return isMany(choices, farm)
                ? Optional.of(new LeastWorkLimit(farm.load(), farm.meanService(), choices))
                : Optional.empty();
    }

    private static int choices(PolicySpec<?> policy) {
        return Integer.parseInt(PlainQueue.text(policy.options(), "d").orElse("0"));
    }

    private static boolean isMany(int choices, Farm farm) {
        return settles(farm) && choices >= 2 && farm.servers() >= MANY * choices;
    }

    private static boolean settles(Farm farm) {
        return farm.isPoisson()
                && farm.isSimple()
                && farm.discipline() == Discipline.FIFO
                && farm.isExponential()
                && farm.load() < 1;
    }

    /** Names of the measures with an exact value, in the order of tables. */
    public static List<String> measures() {
        return ModelMeasures.names();
    }

    /** The exact value of a measure, in its unit. */
    public OptionalDouble value(String measure) {
        boolean untimed =
                List.of(Measures.GOODPUT, Measures.ERRORS, Measures.UTILISATION).contains(measure);
        return timed || untimed ? new ModelMeasures(this).of(measure) : OptionalDouble.empty();
    }
}
