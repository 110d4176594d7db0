package dev.drydock.sim.workload;

import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStreams;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The operations of the clients of a trial, drawn before it runs. The draws are exactly those that {@link Clients}
 * makes for the same seed, so that another system under the same load is compared under common random numbers.
 *
 * <p>In an open loop, the i-th operation starts at the i-th arrival, whatever happened to the earlier ones. In a closed
 * loop each client has its own sequence, which continues when its process is replaced. Think times come from one
 * sequence, in the order in which clients start to think, as in the simulator, which also draws the pauses between
 * attempts from it. The number of operations that a closed loop will need is not known beforehand: at the end of its
 * sequence a client starts it again.
 */
public final class LoadScript {
    /** The longest script. */
    public static final int MOST = 1 << 20;

    /** The shortest mean time that an operation of a closed loop is expected to take. */
    private static final double FASTEST_NANOS = 100_000;

    private final long[] arrivals;
    private final long[] thinks;
    private final List<Operations> operations;

    private LoadScript(long[] arrivals, long[] thinks, List<Operations> operations) {
        this.arrivals = arrivals;
        this.thinks = thinks;
        this.operations = List.copyOf(operations);
    }

    /**
     * Draws the load of a trial.
     *
     * @param seed of the trial
     * @param until when clients stop starting operations, in nanoseconds from the start
     * @throws IllegalArgumentException if an open loop has more than {@link #MOST} operations; the message is for the
     *     user
     */
    public static LoadScript draw(WorkloadSpec spec, long seed, long until) {
        RandomStreams streams = new RandomStreams(seed);
        KeyPicker keys = new KeyPicker(spec.keys());
        if (spec.arrivals() instanceof ArrivalSpec.Closed closed) {
            int each = Math.clamp(expected(closed, until), 1, Math.max(1, MOST / closed.clients()));
            List<Operations> operations = IntStream.range(0, closed.clients())
                    .mapToObj(client -> Operations.draw(
                            OperationDraws.of(spec, keys, Streams.ofClient(client), streams::stream), each))
                    .toList();
            Distribution think = closed.think().orElse(null);
            long[] thinks = new long[think == null ? 0 : Math.min(MOST, each * closed.clients())];
            Arrays.setAll(thinks, i -> think.sample(streams.stream(Streams.CLIENTS)));
            return new LoadScript(new long[0], thinks, operations);
        }
        long[] arrivals =
                Arrivals.of(spec.arrivals(), streams.stream(Streams.ARRIVALS)).until(until, MOST);
        OperationDraws draws = OperationDraws.of(spec, keys, Streams.OF_ALL, streams::stream);
        return new LoadScript(arrivals, new long[0], List.of(Operations.draw(draws, arrivals.length)));
    }

    private static long expected(ArrivalSpec.Closed closed, long until) {
        double think = closed.think().map(Distribution::mean).orElse(0.0);
        return (long) (until / ((Double.isFinite(think) ? think : 0) + FASTEST_NANOS)) + 1;
    }

    /**
     * Returns the start times of operations of an open loop, in nanoseconds from the start, ascending; none in a closed
     * loop.
     */
    public long[] arrivals() {
        return arrivals.clone();
    }

    /**
     * Returns the think times of clients of a closed loop, in the order in which clients start to think; none in an
     * open loop.
     */
    public long[] thinks() {
        return thinks.clone();
    }

    /**
     * Returns the operations: one sequence for all processes of an open loop, or one for each client of a closed loop.
     */
    public List<Operations> operations() {
        return operations;
    }
}
