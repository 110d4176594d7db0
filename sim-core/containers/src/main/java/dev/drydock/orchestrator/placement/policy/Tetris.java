package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.Fleet;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.protocol.placement.Resources;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/**
 * Tetris' alignment score: repeatedly chooses, of all pairs of a pending container and a machine on which it fits, the
 * one with the highest dot product of requests and free resources, both as shares of the machine's capacity. Only
 * Tetris' packing is modelled; its preference for short jobs and local data needs information that containers lack.
 */
public final class Tetris extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public Tetris() {
        super(
                "tetris",
                "the container and machine whose requests and free resources match best",
                "Grandl, Ananthanarayanan, Kandula, Rao and Akella, Multi-Resource Packing for Cluster Schedulers, SIGCOMM"
                        + " 2014, section 3.2",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return new Alignment();
    }

    /**
     * Keeps the best machine of each class; when a machine gets fuller, only the classes that preferred it search
     * again.
     */
    private static final class Alignment implements PlacementPolicy {
        private static final int NO_MACHINE = -1;

        @Override
        public int place(List<Demand> pending, Fleet fleet, Randomness random) {
            RequestClasses classes = RequestClasses.of(pending);
            BestMachines search = new BestMachines(fleet, (requests, machine) -> score(requests, fleet, machine));
            int[] machines = new int[classes.count()];
            double[] scores = new double[classes.count()];
            Arrays.setAll(machines, kind -> search.best(classes.requests(kind)));
            for (int kind = 0; kind < machines.length; kind++) {
                scores[kind] = score(classes.requests(kind), fleet, machines[kind]);
            }
            int placed = 0;
            for (int kind = highest(scores); kind != NO_MACHINE; kind = highest(scores)) {
                int machine = machines[kind];
                fleet.place(classes.take(kind), machine);
                search.changed(machine);
                placed++;
                for (int other = 0; other < machines.length; other++) {
                    if (machines[other] == machine) {
                        machines[other] = classes.isEmpty(other) ? NO_MACHINE : search.best(classes.requests(other));
                        scores[other] = score(classes.requests(other), fleet, machines[other]);
                    }
                }
            }
            return placed;
        }

        private static int highest(double[] scores) {
            int best = NO_MACHINE;
            for (int kind = 0; kind < scores.length; kind++) {
                if (scores[kind] >= 0 && (best == NO_MACHINE || scores[kind] > scores[best])) {
                    best = kind;
                }
            }
            return best;
        }

        /** Returns a score of at least 0, or -1 if it does not fit. */
        private static double score(Resources requests, Fleet fleet, int machine) {
            return machine == NO_MACHINE
                    ? -1
                    : Shares.of(requests, fleet.machine(machine).capacity()).dot(Shares.free(fleet, machine));
        }

        @Override
        public SortedMap<String, Double> scores(Demand demand, Fleet fleet, int machine) {
            return OneByOne.score(score(demand.requests(), fleet, machine));
        }
    }
}
