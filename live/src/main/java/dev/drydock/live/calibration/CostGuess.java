package dev.drydock.live.calibration;

import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Chooses the costs that some loads can show, and guesses them by arithmetic. */
final class CostGuess {

    /** Values must differ by this much for their bytes to show. */
    private static final long SIZES_APART = 1024;

    // How a follower's time is split at first; it pays for a message twice, in and out.
    private static final double BATCH_SHARE = 0.5;
    private static final double ENTRY_SHARE = 0.2;
    private static final double MESSAGE_SHARE = 0.15;

    /** The share of a measured time that is guessed for a part of it, where nothing says more. */
    private static final double SMALL_SHARE = 0.2;

    /** From a client to the leader, to a follower, and back. */
    private static final int HOPS = 4;

    private CostGuess() {}

    static Costs of(List<MeasuredLoad> loads) {
        Comparator<MeasuredLoad> bySize =
                Comparator.comparingLong(each -> each.load().valueBytes());
        long smallest = Collections.min(loads, bySize).load().valueBytes();
        List<MeasuredLoad> small = loads.stream()
                .filter(each -> each.load().valueBytes() < smallest + SIZES_APART)
                .sorted(Comparator.comparingDouble(MeasuredLoad::throughput))
                .toList();
        MeasuredLoad light = small.getFirst();
        Map<CostKey, Double> nanos = ofProcessor(small.getLast());
        nanos.put(CostKey.DELAY, SMALL_SHARE * light.performance().medianNanos() / HOPS);
        if (light.syncNanos() > 0) {
            nanos.put(CostKey.SYNC, light.syncNanos());
        }
        if (small.size() < loads.size()) {
            MeasuredLoad large = Collections.max(loads, bySize);
            double kib = large.load().valueBytes() / 1024.0;
            nanos.put(CostKey.KIB, SMALL_SHARE * large.performance().leaderNanos() / large.nodes() / kib);
            if (large.syncNanos() > 0) {
                nanos.put(CostKey.DISK_KIB, SMALL_SHARE * large.syncNanos() / kib);
            }
        }
        return new Costs(nanos, light.syncSpread(), small.getLast().sharedCores());
    }

    private static Map<CostKey, Double> ofProcessor(MeasuredLoad heavy) {
        Performance measured = heavy.performance();
        double follower = measured.followerNanos() > 0 ? measured.followerNanos() : measured.leaderNanos() / 2;
        double replication = follower * (BATCH_SHARE + (heavy.nodes() - 1) * (1 - BATCH_SHARE));
        Map<CostKey, Double> nanos = new EnumMap<>(CostKey.class);
        nanos.put(
                CostKey.REQUEST, Math.max(SMALL_SHARE * measured.leaderNanos(), measured.leaderNanos() - replication));
        nanos.put(CostKey.MESSAGE, MESSAGE_SHARE * follower);
        nanos.put(CostKey.ENTRY, ENTRY_SHARE * follower);
        nanos.put(CostKey.BATCH, BATCH_SHARE * follower / (measured.syncs() > 0 ? measured.syncs() : 1));
        return nanos;
    }
}
