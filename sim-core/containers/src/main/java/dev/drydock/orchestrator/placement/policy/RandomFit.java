package dev.drydock.orchestrator.placement.policy;

import dev.drydock.protocol.Described;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.protocol.placement.Demand;
import dev.drydock.protocol.placement.Fleet;
import dev.drydock.protocol.placement.PlacementPolicy;
import dev.drydock.protocol.placement.PlacementPolicyProvider;
import dev.drydock.protocol.placement.Resources;

/**
 * Random: any machine on which a container fits, with equal probability. The baseline that every other policy has to
 * beat.
 */
public final class RandomFit extends Described<NoOptions> implements PlacementPolicyProvider<NoOptions> {
    public RandomFit() {
        super(
                "random",
                "a random machine on which the container fits",
                "Docker Swarm (classic), documentation, Strategies: random, 2015; as a baseline: Mitzenmacher, The Power of Two"
                        + " Choices in Randomized Load Balancing, 2001, section 1",
                new NoOptions());
    }

    @Override
    public PlacementPolicy create(NoOptions options) {
        return OneByOne.inOrder(Draw::new);
    }

    /** Draws until a container fits; after some failures it draws from a list of the machines on which it fits. */
    private static final class Draw implements Picker {
        private static final int TRIES = 32;

        private final Fleet fleet;
        private final FreeTree tree;

        Draw(Fleet fleet) {
            this.fleet = fleet;
            this.tree = new FreeTree(fleet, (of, machine) -> 0);
        }

        @Override
        public int pick(Demand demand, Randomness random) {
            for (int i = 0; i < TRIES && fleet.size() > 0; i++) {
                int machine = random.nextInt(fleet.size());
                if (fleet.fits(machine, demand.requests())) {
                    return machine;
                }
            }
            int fitting = count(demand.requests());
            return fitting == 0 ? NO_MACHINE : number(random.nextInt(fitting), demand.requests());
        }

        private int count(Resources requests) {
            int count = 0;
            for (int at = tree.firstFrom(0, requests); at != NO_MACHINE; at = tree.firstFrom(at + 1, requests)) {
                count++;
            }
            return count;
        }

        private int number(int rank, Resources requests) {
            int at = tree.firstFrom(0, requests);
            for (int i = 0; i < rank; i++) {
                at = tree.firstFrom(at + 1, requests);
            }
            return at;
        }

        @Override
        public void changed(int machine) {
            tree.changed(machine);
        }
    }
}
