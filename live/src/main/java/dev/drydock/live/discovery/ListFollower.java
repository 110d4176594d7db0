package dev.drydock.live.discovery;

import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.EtcdPlan;
import dev.drydock.live.plan.RegistryLink;
import dev.drydock.live.plan.ZooKeeperPlan;
import dev.drydock.live.system.ZooKeeperSession;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** Keeps the list of one balancer up to date. While the registry fails, the list stays as it is. */
public final class ListFollower implements AutoCloseable {
    /** The name of an entry ends with that of its server, or with that and ZooKeeper's sequence number. */
    private static final Pattern SERVER = Pattern.compile("\\bs([1-9][0-9]{0,3})(_[0-9]+)?$");

    private final ClientLoop loop = new ClientLoop();
    private final Listing listing;
    private final int servers;
    private final Consumer<List<Integer>> listener;
    private List<Integer> list = List.of();

    private ListFollower(BalancerPart balancer, RegistryLink link, Consumer<List<Integer>> listener) {
        this.servers = balancer.servers().size();
        this.listener = listener;
        RandomGenerator random = new SplittableRandom(balancer.seed());
        String service = balancer.service();
        this.listing = switch (link.system()) {
            case ZooKeeperPlan plan ->
                new ChildrenWatch(new ZooKeeperSession(plan, link.addresses(), loop::wake), service);
            case EtcdPlan plan -> new PrefixWatch(new EtcdMembers(plan, link.addresses(), random), service);
            case ConsulPlan plan ->
                plan.reading().dns()
                        ? new DnsLookups(link.addresses().getFirst(), plan, service, random)
                        : new BlockingQueries(link.addresses().getFirst(), plan.reading(), service);
        };
    }

    /**
     * Starts the client of a balancer, whose list is empty at first.
     *
     * @param listener receives each new list, as ascending numbers from 0, on the client's thread
     */
    public static ListFollower start(BalancerPart balancer, RegistryLink link, Consumer<List<Integer>> listener) {
        ListFollower follower = new ListFollower(balancer, link, listener);
        follower.loop.start(follower::step);
        return follower;
    }

    /** Called when the run begins. */
    public void begin() {
        listing.begin();
    }

    private long step() {
        try {
            return listing.read(this::listed);
        } catch (IOException e) {
            System.err.println("the registry failed: " + e);
            return listing.retryNanos();
        }
    }

    private void listed(Collection<String> entries) {
        List<Integer> next = numbers(entries, servers);
        if (!next.equals(list)) {
            list = next;
            listener.accept(next);
        }
    }

    /** Returns the servers that have at least one entry. Entries that others have written are ignored. */
    static List<Integer> numbers(Collection<String> entries, int servers) {
        return entries.stream()
                .flatMap(entry -> SERVER.matcher(entry).results())
                .map(found -> Integer.parseInt(found.group(1)) - 1)
                .filter(server -> server < servers)
                .distinct()
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        loop.close();
    }
}
