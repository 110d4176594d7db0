package dev.drydock.stats.queueing;

import java.util.OptionalDouble;
import org.apache.commons.math3.util.FastMath;

/**
 * c servers with a common queue, Poisson arrivals, exponential service, first come first served. Also valid for c
 * servers with separate queues if each request goes to the one with the least remaining work: no server is then idle
 * while a request waits, and requests start in the order of their arrival.
 *
 * @param arrivals λ, per unit of time
 * @param service μ of one server, per unit of time
 * @param servers c
 */
public record MMc(double arrivals, double service, int servers) implements QueueModel {
    public MMc {
        Numbers.requirePositive("the arrival rate", arrivals);
        Numbers.requirePositive("the service rate", service);
        Numbers.requireSome("servers", servers);
        Numbers.requireStable(arrivals / service / servers);
    }

    @Override
    public String name() {
        return "M/M/" + servers;
    }

    @Override
    public String source() {
        return "Erlang, Solution of Some Problems in the Theory of Probabilities of Significance in Automatic Telephone"
                + " Exchanges, 1917; Kleinrock, Queueing Systems I, 1975, section 3.5";
    }

    @Override
    public double utilisation() {
        return arrivals / service / servers;
    }

    /** Returns the probability that a request waits (Erlang's C formula). */
    public double waitProbability() {
        double blocked = ErlangB.lossProbability(arrivals / service, servers);
        return blocked / (1 - utilisation() * (1 - blocked));
    }

    @Override
    public double meanSojourn() {
        return 1 / service + waitProbability() / drain();
    }

    @Override
    public OptionalDouble meanWait() {
        return OptionalDouble.of(waitProbability() / drain());
    }

    /** Returns the rate at which the queue shrinks while all servers are busy. */
    private double drain() {
        return servers * service - arrivals;
    }

    /** The waiting time is 0 with probability 1 - C, otherwise exponential with rate cμ - λ. */
    @Override
    public OptionalDouble waitQuantile(double q) {
        Numbers.requireQuantile(q);
        return OptionalDouble.of(Math.max(0, FastMath.log(waitProbability() / (1 - q)) / drain()));
    }

    @Override
    public OptionalDouble sojournQuantile(double q) {
        double waits = waitProbability();
        return OptionalDouble.of(Numbers.quantile(t -> sojournTail(waits, t), q, 1 / service));
    }

    /** Returns the tail of the sum of the waiting time and an independent exponential service time. */
    private double sojournTail(double waits, double time) {
        double drain = drain();
        double alone = FastMath.exp(-service * time);
        double apart = Math.abs(drain - service);
        double slower = FastMath.exp(-Math.min(drain, service) * time);
        // (exp(-drain t) - exp(-service t)) / (service - drain), which becomes t exp(-service t) if the rates are
        // equal. The slower term is factored out, so that nothing overflows close to the capacity.
        double both = apart * time < 1e-9 ? time * alone : -FastMath.expm1(-apart * time) / apart * slower;
        return alone + waits * service * both;
    }
}
