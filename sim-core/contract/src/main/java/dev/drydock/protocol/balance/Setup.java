package dev.drydock.protocol.balance;

import java.util.List;

/**
 * A balancer's position among the balancers of its service.
 *
 * @param balancer its number, from 0
 * @param balancers number of balancers, at least 1
 * @param zone its zone, from 0
 * @param zones the zone of each balancer, by number; empty if unknown
 * @param random for random choices made once, at creation; later draws use the stream passed with each call
 */
public record Setup(int balancer, int balancers, int zone, List<Integer> zones, Randomness random) {
    public Setup {
        if (balancers < 1 || balancer < 0 || balancer >= balancers || zone < 0) {
            throw new IllegalArgumentException(
                    "balancer must be from 0 to balancers - 1, and zone at least 0, not balancer " + balancer + " of "
                            + balancers + " in zone " + zone);
        }
        zones = List.copyOf(zones);
        if (!zones.isEmpty() && (zones.size() != balancers || zones.get(balancer) != zone)) {
            throw new IllegalArgumentException("zones must name the zone of each of " + balancers
                    + " balancers, and zone " + zone + " for balancer " + balancer + ", not " + zones);
        }
    }

    /** Creates the setup of a balancer that does not know the zones of the others. */
    public Setup(int balancer, int balancers, int zone, Randomness random) {
        this(balancer, balancers, zone, List.of(), random);
    }
}
