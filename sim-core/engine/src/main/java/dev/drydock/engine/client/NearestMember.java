package dev.drydock.engine.client;

import dev.drydock.engine.client.LeaderSearch.Group;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Finds the member of a group that is nearest to a client. Clients with several equally near members are spread evenly
 * over them, and each uses the same one as long as it answers.
 */
final class NearestMember {
    /** Maximum number of clients in a round; a multiple of every number up to 6. */
    private static final int LONGEST_ROUND = 60;

    private final Group group;
    /** For each place, the number of places with the same distances to all members, including itself. */
    private final int[] alike;
    /** For each place, the number of these places that precede it. */
    private final int[] before;

    NearestMember(Group group) {
        this.group = group;
        this.alike = new int[group.places()];
        this.before = new int[group.places()];
        Map<List<Double>, Integer> counts = new HashMap<>();
        for (int place = 0; place < alike.length; place++) {
            before[place] = counts.merge(latencies(place), 1, Integer::sum) - 1;
        }
        for (int place = 0; place < alike.length; place++) {
            alike[place] = counts.get(latencies(place));
        }
    }

    private List<Double> latencies(int place) {
        return Arrays.stream(group.members())
                .mapToObj(member -> group.latency(place, member))
                .toList();
    }

    /** Returns the nearest member that satisfies a condition; {@link LeaderSearch#NOBODY} if none does. */
    int to(long client, IntPredicate which) {
        int place = (int) (client % group.places());
        int[] members = group.members();
        double least = Double.POSITIVE_INFINITY;
        int ties = 0;
        for (int member : members) {
            double latency = group.latency(place, member);
            if (latency <= least && which.test(member)) {
                ties = latency < least ? 1 : ties + 1;
                least = latency;
            }
        }
        long skipped = ties == 0 ? 0 : (client / group.places() * alike[place] + before[place]) % ties;
        for (int member : members) {
            if (group.latency(place, member) == least && which.test(member) && skipped-- == 0) {
                return member;
            }
        }
        return LeaderSearch.NOBODY;
    }

    /**
     * Returns how many clients, numbered from 0, are needed to spread those of each place evenly over the nearest
     * members.
     */
    int round() {
        int round = 1;
        for (int place = 0; place < group.places() && round < LONGEST_ROUND; place++) {
            List<Double> latencies = latencies(place);
            int ties = Collections.frequency(latencies, Collections.min(latencies));
            round = round / greatestDivisor(round, ties) * ties;
        }
        return group.places() * Math.min(round, LONGEST_ROUND);
    }

    private static int greatestDivisor(int a, int b) {
        return b == 0 ? a : greatestDivisor(b, a % b);
    }
}
