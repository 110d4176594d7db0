package dev.drydock.sim.service.measure;

import java.util.stream.LongStream;

/** The requests of a service that have not ended, as found where they are kept. The laws compare them with the counts. */
public interface InProgress {
    /** Returns when each arrived. */
    LongStream arrivals();

    /** Describes the first difference from this number of requests, or between their parts; null if there is none. */
    String notConserved(long expected);
}
