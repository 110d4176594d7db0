package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.placement.Fleet;
import dev.drydock.protocol.placement.Resources;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds the machine with the highest score where scores depend on the container's requests, so that a {@link FreeTree}
 * cannot rank them. For each size of container it keeps a tournament of the machines, and scores again only those that
 * have changed since that size was last asked for.
 */
final class BestMachines {
    /** Limit on the scores in all tournaments together; the oldest tournament makes room. */
    private static final int MOST_SCORES = 1 << 21;

    /** Score of a machine on which a container fits; finite, and larger is better. */
    interface Score {
        double of(Resources requests, int machine);
    }

    private final Fleet fleet;
    private final Score score;
    private final int size;
    private final Map<Resources, Tournament> tournaments = new LinkedHashMap<>();
    /** The machines that changed last, as a ring. */
    private final int[] log;

    private long changes;

    BestMachines(Fleet fleet, Score score) {
        this.fleet = fleet;
        this.score = score;
        this.size = fleet.size();
        this.log = new int[size];
    }

    /** Must be called after any change of a machine. */
    void changed(int machine) {
        log[(int) (changes++ % size)] = machine;
    }

    /** Returns the machine with the highest score on which it fits, the first of equals, or -1. */
    int best(Resources requests) {
        if (size == 0) {
            return Picker.NO_MACHINE;
        }
        Tournament tournament = tournaments.get(requests);
        if (tournament == null) {
            if (tournaments.size() > MOST_SCORES / size) {
                tournaments.remove(tournaments.keySet().iterator().next());
            }
            tournament = new Tournament(requests);
            tournaments.put(requests, tournament);
        }
        return tournament.winner();
    }

    /** A binary tree with the machines as leaves, in which each node holds the best machine below it. */
    private final class Tournament {
        private final Resources requests;
        private final double[] scores = new double[size];
        private final int[] winners = new int[2 * size];
        /** Number of changes that it has seen; at first so few that it reads every machine. */
        private long seen = changes - size;

        Tournament(Resources requests) {
            this.requests = requests;
        }

        int winner() {
            if (changes - seen >= size) {
                for (int machine = 0; machine < size; machine++) {
                    read(machine);
                }
                for (int node = size - 1; node > 0; node--) {
                    play(node);
                }
                seen = changes;
            }
            for (; seen < changes; seen++) {
                int machine = log[(int) (seen % size)];
                read(machine);
                for (int node = (size + machine) / 2; node > 0; node /= 2) {
                    play(node);
                }
            }
            return scores[winners[1]] == Double.NEGATIVE_INFINITY ? Picker.NO_MACHINE : winners[1];
        }

        private void read(int machine) {
            scores[machine] = fleet.fits(machine, requests) ? score.of(requests, machine) : Double.NEGATIVE_INFINITY;
            winners[size + machine] = machine;
        }

        private void play(int node) {
            int first = Math.min(winners[2 * node], winners[2 * node + 1]);
            int second = Math.max(winners[2 * node], winners[2 * node + 1]);
            winners[node] = scores[second] > scores[first] ? second : first;
        }
    }
}
