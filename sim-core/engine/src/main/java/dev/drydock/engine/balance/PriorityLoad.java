package dev.drydock.engine.balance;

import java.util.Arrays;

/**
 * Envoy's division of traffic among priorities ("Priority levels" and "Panic threshold" in its documentation). A
 * priority's health is its healthy share times the overprovisioning factor, in whole percent. Each takes as much of the
 * traffic as its health, in order. If all together have less than 100, they share the traffic in proportion, and each may
 * panic; if all panic, their numbers of servers decide.
 */
final class PriorityLoad {
    static final int ALL = 100;

    private final int[] percent;
    private final boolean[] panics;

    /**
     * Divides the traffic.
     *
     * @param healthy number of healthy servers, by priority
     * @param listed number of all servers, by priority
     * @param threshold healthy share below which a priority panics; 0 for never
     */
    PriorityLoad(int[] healthy, int[] listed, double overprovisioning, double threshold) {
        int[] health = new int[listed.length];
        Arrays.setAll(health, level -> health(healthy[level], listed[level], overprovisioning));
        int total = Math.min(ALL, Arrays.stream(health).sum());
        panics = new boolean[listed.length];
        boolean allPanic = true;
        for (int level = 0; level < listed.length; level++) {
            panics[level] = total < ALL && healthy[level] < threshold * listed[level] - 1e-9;
            allPanic &= panics[level] || listed[level] == 0;
        }
        percent = allPanic ? divided(listed, Arrays.stream(listed).sum()) : divided(health, total);
    }

    /** Is at least 1 with any healthy server, so that rounding never leaves requests without one. */
    private static int health(int healthy, int listed, double overprovisioning) {
        return healthy == 0 ? 0 : Math.max(1, (int) Math.min(ALL, overprovisioning * ALL * healthy / listed + 1e-9));
    }

    /** What rounding leaves over goes to the first priority that can take traffic. */
    private static int[] divided(int[] parts, int whole) {
        int[] percent = new int[parts.length];
        int left = ALL;
        for (int level = 0; level < parts.length && whole > 0; level++) {
            percent[level] = Math.min(left, parts[level] * ALL / whole);
            left -= percent[level];
        }
        for (int level = 0; level < parts.length && left > 0; level++) {
            if (parts[level] > 0) {
                percent[level] += left;
                left = 0;
            }
        }
        return percent;
    }

    /** Returns a priority's percentage of the traffic; 0 for all if no server can be used. */
    int percent(int level) {
        return percent[level];
    }

    /** Returns true if a priority ignores the health of its servers. */
    boolean panics(int level) {
        return panics[level];
    }
}
