package dev.drydock.live.plan;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.engine.server.Discipline;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A server of a service, which works on each request for some time and answers it.
 *
 * @param service its name
 * @param number of the server in the service, from 0
 * @param address where it listens
 * @param cores number of requests that it works on at the same time, 1 to {@value #MOST_CORES}
 * @param speed work of a core per unit of time, above 0; 1 is the reference
 * @param queue maximum number of waiting requests, at least 0; further ones are refused. Empty for no limit besides
 *     {@code limits}
 * @param discipline order in which waiting requests are served
 * @param manner how work is done
 * @param pace how its speed changes over time
 * @param work of a request that does not specify it, on a core of speed 1
 * @param admission which requests it accepts under overload, and in which order; all if empty
 * @param loadWindowNanos period over which reported load is averaged, above 0
 * @param balancers that are notified when it becomes idle, one chosen at random each time; none if empty
 * @param limits for its network input
 * @param seed for its random numbers
 * @param registry in which it registers; empty if balancers have a fixed list
 * @param calls to other services and the group
 */
public record ServerPart(
        String service,
        int number,
        Address address,
        int cores,
        double speed,
        Optional<Integer> queue,
        Discipline discipline,
        Manner manner,
        PacePlan pace,
        Delays work,
        Optional<AdmissionOptions> admission,
        long loadWindowNanos,
        List<Address> balancers,
        HttpLimits limits,
        long seed,
        Optional<RegistryLink> registry,
        CallsPlan calls)
        implements ProcessPart {
    /** Maximum, because a server has a thread for each core. */
    public static final int MOST_CORES = 256;

    public ServerPart {
        balancers = List.copyOf(balancers);
        if (number < 0) {
            throw new IllegalArgumentException("the number of a server must be at least 0, not " + number);
        }
        if (cores < 1 || cores > MOST_CORES) {
            throw new IllegalArgumentException("a live server must have 1 to " + MOST_CORES + " cores, not " + cores);
        }
        if (!(speed > 0 && speed <= 1e6)) {
            throw new IllegalArgumentException("a server's speed must be above 0 and at most 1000000, not " + speed);
        }
        if (queue.isPresent() && queue.get() < 0) {
            throw new IllegalArgumentException("the length of a queue must be at least 0, not " + queue.get());
        }
        if (!discipline.isUninterrupted()) {
            throw new IllegalArgumentException(
                    "the discipline of a live server must be fifo, lifo or priority, which never interrupt a"
                            + " request, not "
                            + discipline.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        if (discipline != Discipline.FIFO
                && admission.map(AdmissionOptions::looksAtQueue).orElse(false)) {
            throw new IllegalArgumentException(
                    "these admission rules depend on the queue, so the discipline must be fifo");
        }
        if (loadWindowNanos < 1) {
            throw new IllegalArgumentException("loadWindowNanos must be above 0, not " + loadWindowNanos);
        }
    }

    /** Returns its name in its service; {@code s1} is the first. */
    public String name() {
        return "s" + (number + 1);
    }

    /**
     * Changes of the speed: factors, which are multiplied.
     *
     * @param warmup after each start of the process, and at the start of the run
     * @param drift since the start of the run
     */
    public record PacePlan(List<PacePoint> warmup, List<PacePoint> drift) {
        /** Constant speed. */
        public static final PacePlan STEADY = new PacePlan(List.of(), List.of());

        public PacePlan {
            warmup = inOrder(warmup);
            drift = inOrder(drift);
        }

        private static List<PacePoint> inOrder(List<PacePoint> points) {
            for (int i = 1; i < points.size(); i++) {
                if (points.get(i).atNanos() <= points.get(i - 1).atNanos()) {
                    throw new IllegalArgumentException("the times of a server's speed factors must be ascending");
                }
            }
            return List.copyOf(points);
        }
    }

    /**
     * The speed factor at a point in time. It is interpolated linearly between points and constant before the first and
     * after the last.
     *
     * @param factor above 0
     */
    public record PacePoint(long atNanos, double factor) {
        public PacePoint {
            if (atNanos < 0 || !(factor > 0 && factor <= 1e6)) {
                throw new IllegalArgumentException(
                        "a speed factor must be above 0 and at most 1000000, and its time not negative, not " + factor
                                + " at " + atNanos);
            }
        }
    }

    /** How a server works on a request. */
    public enum Manner {
        /**
         * A core computes until its thread has used processor time equal to the work. This takes longer when processors
         * are scarce.
         */
        SPIN,
        /**
         * Like {@link #SPIN}, for a server whose processor time is limited or shared: the time for reading and answering
         * requests is part of their work, so that a request costs the container what the scenario says.
         */
        METERED,
        /** Time passes by the machine's clock without any computation. */
        SLEEP
    }
}
