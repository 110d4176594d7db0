package dev.drydock.protocol.balance;

import java.util.function.Supplier;

/**
 * The information available to a balancing policy while it picks a server. What it reports about servers may be
 * current, as old as the last refresh of a bulletin board, or delayed by a network; that depends on the driver.
 */
public interface Context {

    /** Returns the current time in nanoseconds. */
    long now();

    /** Returns this balancer's own random stream. */
    Randomness random();

    /**
     * Returns the last known number of requests at a server, waiting and in service, from all balancers together.
     *
     * @param server any number below {@link Servers#limit}
     */
    int requestsAt(int server);

    /**
     * Returns the last known amount of work at a server: the time it would need for its current requests, in
     * nanoseconds at speed 1. Only for policies that assume that the sizes of requests are known.
     */
    long workAt(int server);

    /**
     * Returns a server's usual speed, whatever faults or noise do to it: one second of work takes 1 / speed seconds. Only
     * for policies that assume that speeds are known.
     */
    default double speedOf(int server) {
        return 1;
    }

    /**
     * Returns the log of changes to what this context knows of servers, which starts with the first call and is always
     * the same object; null if there is none for this choice, so that the policy must look at the servers themselves.
     */
    default LoadChanges changes() {
        return null;
    }

    /**
     * Sends a probe to a server, independently of any request. The answer is passed to {@link Policy#probed}, unless it
     * is lost.
     */
    void probe(int server);

    /**
     * Returns true if people watch this choice, as in the player. Otherwise {@link #looksAt} and {@link #explain} do
     * nothing, and a policy can save the work of preparing what they show. It must not affect the choice.
     */
    default boolean isWatched() {
        return false;
    }

    /**
     * Shows people a server that this choice considers, and what the policy knows of it: {@code looksAt(3, 4, "of its own
     * requests")}. Unnecessary for what the policy asks this context about.
     *
     * @param unit follows the number: {@code requests}, {@code ms of work}
     */
    default void looksAt(int server, double value, String unit) {}

    /**
     * Explains this choice to people who watch, with the rule it follows: {@code took the shorter queue (power of two
     * choices, Mitzenmacher 2001)}. The sentence begins with the name of the balancer and the servers it looked at. It is
     * only composed when somebody watches; the last one counts.
     */
    default void explain(Supplier<String> sentence) {}

    /**
     * Adds to a count, for a measure of a {@code MeasureProvider}. It affects nothing else.
     *
     * @param amount at least 0
     */
    default void count(String name, long amount) {}
}
