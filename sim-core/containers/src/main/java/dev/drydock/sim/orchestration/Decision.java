package dev.drydock.sim.orchestration;

import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Why a replica was placed on a machine, or not placed.
 *
 * @param replica its name, such as {@code web.3}
 * @param machine empty while the replica is pending
 * @param looks results for each machine that was considered
 * @param text a sentence as the orchestrator prints it
 */
public record Decision(long timeNanos, String replica, OptionalInt machine, List<Look> looks, String text) {
    public Decision {
        looks = List.copyOf(looks);
    }

    /**
     * Result for one machine that was considered.
     *
     * @param refusedBy the filter that rejected it, with its reason; empty if none did
     * @param scores by plugin or rule, weighted; empty for a rejected machine
     * @param total the score by which machines are compared; larger is better
     */
    public record Look(int machine, String refusedBy, SortedMap<String, Double> scores, double total) {
        public Look {
            scores = Collections.unmodifiableSortedMap(new TreeMap<>(scores));
        }

        public static Look refused(int machine, String by) {
            return new Look(machine, by, new TreeMap<>(), 0);
        }
    }
}
