package dev.drydock.sim.service;

import dev.drydock.sim.registry.Discovery;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Discovery for balancers that know all servers of their service from the start and learn at once which of them leave.
 */
final class KnownServers implements Discovery {
    private final int count;
    private final SortedSet<Integer> leaving = new TreeSet<>();
    private final List<Subscriber> balancers = new ArrayList<>();

    KnownServers(int count) {
        this.count = count;
    }

    private int[] listed() {
        return IntStream.range(0, count)
                .filter(server -> !leaving.contains(server))
                .toArray();
    }

    private void list() {
        int[] listed = listed();
        balancers.forEach(balancer -> balancer.listed(listed));
    }

    @Override
    public void subscribe(String service, int balancer, Subscriber subscriber) {
        balancers.add(subscriber);
        subscriber.listed(listed());
    }

    @Override
    public void up(String service, int server) {
        if (leaving.remove(server)) {
            list();
        }
    }

    @Override
    public void leaves(String service, int server) {
        if (leaving.add(server)) {
            list();
        }
    }
}
