package dev.drydock.balance.policy.hash;

import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.hash.SplitMix;
import java.util.Arrays;

/**
 * The circle of consistent hashing: every server owns points on it, and a key belongs to the owner of the first point
 * at or after the key's own position, wrapping around (Karger et al. 1997, section 4). Immutable.
 *
 * <p>A server's points only depend on its own name and weight. So removing a server removes only its own points, and
 * the circle does not depend on the order of the servers.
 */
final class Ring {
    /** Size of the largest circle, as in Envoy; if weights would exceed it, all servers get fewer points per weight. */
    private static final double MOST_POINTS = 8_388_608;

    /** Ascending, 63 bits each. */
    private final long[] points;

    private final int[] owners;
    /** Index of the first point in or after each of 2^n equal arcs, where a look-up starts. */
    private final int[] firstOfArc;

    private final int shift;

    private Ring(long[] points, int[] owners) {
        this.points = points;
        this.owners = owners;
        int bits = 32 - Integer.numberOfLeadingZeros(points.length);
        this.shift = 63 - bits;
        this.firstOfArc = new int[1 << bits];
        int point = 0;
        for (int arc = 0; arc < firstOfArc.length; arc++) {
            while (point < points.length && points[point] >>> shift < arc) {
                point++;
            }
            firstOfArc[arc] = point;
        }
    }

    /**
     * Returns the circle of the servers that may be chosen.
     *
     * @param virtualNodes number of points of a server of weight 1; others have points in proportion, each at least one
     */
    static Ring of(Servers servers, double virtualNodes) {
        int[] counts = counts(servers, virtualNodes);
        long[] points = new long[Arrays.stream(counts).sum()];
        int filled = 0;
        for (int index = 0; index < counts.length; index++) {
            long name = Hashes.of(servers.name(servers.at(index)), 0);
            for (int node = 0; node < counts[index]; node++) {
                points[filled++] = point(name, node);
            }
        }
        Arrays.sort(points);
        return new Ring(points, owners(points, servers, counts));
    }

    /** Returns the number of points of each server. */
    static int[] counts(Servers servers, double virtualNodes) {
        double perWeight = Math.min(virtualNodes, MOST_POINTS / servers.totalWeight());
        int[] counts = new int[servers.count()];
        Arrays.setAll(counts, index -> (int) Math.max(1, Math.round(perWeight * servers.weight(servers.at(index)))));
        return counts;
    }

    /**
     * Returns the circle of the servers that may be chosen with a minimum total size: the lightest server gets its
     * share by weight, rounded up, and the others get points in proportion.
     */
    static Ring ofSize(Servers servers, int least) {
        double lightest = Double.POSITIVE_INFINITY;
        for (int index = 0; index < servers.count(); index++) {
            lightest = Math.min(lightest, servers.weight(servers.at(index)));
        }
        return of(servers, Math.ceil(least * lightest / servers.totalWeight()) / lightest);
    }

    private static int[] owners(long[] points, Servers servers, int[] counts) {
        int[] owners = new int[points.length];
        Arrays.fill(owners, -1);
        for (int index = 0; index < counts.length; index++) {
            int server = servers.at(index);
            long name = Hashes.of(servers.name(server), 0);
            for (int node = 0; node < counts[index]; node++) {
                int at = Arrays.binarySearch(points, point(name, node));
                // Two servers share a point about once in 2^63; the name decides, so that the result does not depend on
                // the order of servers.
                if (owners[at] < 0 || servers.name(server).compareTo(servers.name(owners[at])) < 0) {
                    owners[at] = server;
                }
            }
        }
        for (int at = 1; at < owners.length; at++) {
            owners[at] = owners[at] < 0 ? owners[at - 1] : owners[at];
        }
        return owners;
    }

    private static long point(long name, int node) {
        return SplitMix.mix(name + node * SplitMix.GOLDEN_GAMMA) >>> 1;
    }

    /** Returns the number of points. */
    int size() {
        return points.length;
    }

    /** Returns the first point at or after a key's position, wrapping around. */
    int at(long key) {
        long place = key >>> 1;
        int point = firstOfArc[(int) (place >>> shift)];
        while (point < points.length && points[point] < place) {
            point++;
        }
        return point == points.length ? 0 : point;
    }

    /** Returns the next point, wrapping around. */
    int after(int point) {
        return point + 1 == points.length ? 0 : point + 1;
    }

    /** Returns the server that owns a point. */
    int owner(int point) {
        return owners[point];
    }

    /** Returns the position of a point on the circle, from 0 to 1. */
    double place(int point) {
        return points[point] * 0x1p-63;
    }
}
