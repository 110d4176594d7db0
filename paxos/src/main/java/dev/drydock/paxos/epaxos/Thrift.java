package dev.drydock.paxos.epaxos;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * What a thrifty replica knows about its peers. Sets are bit sets, as in {@link Attempt}.
 *
 * @param sparedFast the peers that get no PreAccept at first
 * @param sparedSlow the peers that get no Accept at first
 * @param roundTrips the shortest round trip to the replica at each place, in nanoseconds
 * @param delays by how much the latest round trip to each was longer
 * @param pingDue whether pings wait for a reading of the clock
 * @param pingedAt the reading at which the last pings were sent
 * @param untimed the peers whose replies wait for a reading of the clock
 * @param ready the peers that have answered the last ping after their pending writes
 */
@RecordBuilder
public record Thrift(
        long sparedFast,
        long sparedSlow,
        List<Long> roundTrips,
        List<Long> delays,
        boolean pingDue,
        long pingedAt,
        long untimed,
        long ready)
        implements ThriftBuilder.With {

    /** Leaves out no peer. */
    static final Thrift NONE = new Thrift(0, 0, List.of(), List.of(), false, 0, 0, 0);
}
