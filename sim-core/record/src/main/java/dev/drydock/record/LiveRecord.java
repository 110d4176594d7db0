package dev.drydock.record;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * Measurements of the environment of a live run, which a model has to assume: the behaviour of links, disks, processors
 * and containers.
 *
 * @param engine the software that ran the processes, such as {@code Docker 20.10.24}
 * @param means the capabilities of that engine, in words
 * @param sampled measured durations
 * @param usage resources used by processes, in order of time
 * @param notes remarks that matter for judging the run; whole sentences
 * @param servers the processes that are servers of a service, in the first trial
 */
public record LiveRecord(
        String engine,
        List<String> means,
        List<Sampled> sampled,
        List<Usage> usage,
        List<String> notes,
        List<Server> servers) {
    /** Creates a record without servers. */
    public LiveRecord(String engine, List<String> means, List<Sampled> sampled, List<Usage> usage, List<String> notes) {
        this(engine, means, sampled, usage, notes, List.of());
    }

    public LiveRecord {
        servers = List.copyOf(servers);
        means = List.copyOf(means);
        sampled = List.copyOf(sampled);
        usage = List.copyOf(usage);
        notes = List.copyOf(notes);
    }

    /** Kinds of measured durations. */
    public enum Kind {
        /** Delay that a node's transport was configured to add to a message; the subject is {@code n1->n2}. */
        DELAY_WANTED,
        /** Delay that it actually added. */
        DELAY_ADDED,
        /** From passing a message to the transport until its arrival at the other node. */
        ONE_WAY,
        /** A sync of a node's journal. */
        DISK_SYNC,
        /** From the start of a container until its process is ready. */
        START,
        /** The same if all processes of a run start at once and compete for resources. */
        START_TOGETHER,
        /** A protocol step of a node for a message. */
        STEP_MESSAGE,
        /** A protocol step of a node for a client's request. */
        STEP_REQUEST,
        /** Service time of a request at a server, without waiting. */
        WORK,
        /** Waiting time of a request at a server. */
        WAIT,
        /** From reading a request in a balancer until it is forwarded. */
        PROXY,
        /** Lateness of a load generator: from the intended start of an operation or request to its real start. */
        LATE
    }

    /**
     * Durations of one kind, measured at one place.
     *
     * @param subject the place, such as {@code n3}, {@code n1->n2} or {@code api-s4}
     * @param count number of measurements
     * @param quantiles in nanoseconds, ascending, at evenly spaced fractions from the shortest to the longest
     */
    public record Sampled(Kind kind, String subject, long count, List<Long> quantiles) {
        public Sampled {
            quantiles = List.copyOf(quantiles);
        }

        /** Returns these durations multiplied by a factor. */
        public Sampled stretched(double factor) {
            return new Sampled(
                    kind,
                    subject,
                    count,
                    quantiles.stream().map(each -> Math.round(each * factor)).toList());
        }

        /** Number of intervals between the quantiles that are taken from a histogram. */
        public static final int STEPS = 200;

        /**
         * Summarises a histogram of nanoseconds; without quantiles if it is empty. It reads the histogram in a single
         * pass, so that a busy process can be asked often.
         */
        public static Sampled of(Kind kind, String subject, Histogram histogram) {
            long count = histogram.getTotalCount();
            List<Long> quantiles = new ArrayList<>(STEPS + 1);
            if (count > 0) {
                quantiles.add(histogram.getMinValue());
                for (HistogramIterationValue each : histogram.recordedValues()) {
                    while (quantiles.size() <= STEPS
                            && each.getTotalCountToThisValue() * STEPS >= quantiles.size() * count) {
                        quantiles.add(Math.max(
                                quantiles.getFirst(), Math.min(each.getValueIteratedTo(), histogram.getMaxValue())));
                    }
                }
            }
            return new Sampled(kind, subject, count, quantiles);
        }
    }

    /**
     * Resources that a process had used up to a point in time.
     *
     * @param timeNanos since the start of the run
     * @param processorNanos processor time, in user and kernel mode
     * @param throttledNanos time for which its processor limit held it back
     * @param systemNanos the clock of {@code docker stats}: the time that the machine's processors have counted, divided
     *     by their number; 0 if it is unknown
     * @param memoryLimitBytes the container's limit, or the machine's memory if it has none; 0 if it is unknown
     */
    public record Usage(
            long timeNanos,
            String process,
            long processorNanos,
            long throttledNanos,
            long memoryBytes,
            long writtenBytes,
            long sentBytes,
            long systemNanos,
            long memoryLimitBytes) {
        /** Creates the usage of a process that is not in a container. */
        public Usage(
                long timeNanos,
                String process,
                long processorNanos,
                long throttledNanos,
                long memoryBytes,
                long writtenBytes,
                long sentBytes) {
            this(timeNanos, process, processorNanos, throttledNanos, memoryBytes, writtenBytes, sentBytes, 0, 0);
        }
    }

    /**
     * A process that is a server.
     *
     * @param server its name in a {@link ServerLoad}, such as {@code s3}
     * @param spins true if its cores compute while they work on a request, false if they sleep
     */
    public record Server(String process, String service, String server, int cores, boolean spins) {}
}
