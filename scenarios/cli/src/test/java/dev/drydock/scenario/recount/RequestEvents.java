package dev.drydock.scenario.recount;

import dev.drydock.engine.balance.Decision;
import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Servers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Keeps what happens to the requests, attempts and servers of balanced services. */
final class RequestEvents implements ServiceWitness {

    static final class Request {
        final List<Attempt> attempts = new ArrayList<>();
        long start;

        /** Its attempts, with those that found no server. */
        int decisions;

        long end = Asked.NEVER;

        /** Orders those that end in the same instant. */
        int order = Integer.MAX_VALUE;

        Ended how;
    }

    static final class Attempt {
        Ended answer;
        boolean givenUp;

        /** Its time at the server without a core, and its measured time on one. */
        double waited;

        double worked;
    }

    static final class Server {
        int cores;

        /** Whether it is up from each time on. */
        final TreeMap<Long, Boolean> isUp = new TreeMap<>(Map.of(Asked.NEVER, false));

        /** Whether it answers at full speed from each time on. */
        final TreeMap<Long, Boolean> speaks = new TreeMap<>();

        /** In the measured time. */
        double busy;

        double up(Counted counted) {
            return isUp.keySet().stream()
                    .filter(isUp::get)
                    .mapToDouble(from -> (double) counted.measured(from, isUp.higherKey(from)))
                    .sum();
        }
    }

    static final class Service {
        final List<Request> requests = new ArrayList<>();
        final List<Server> servers = new ArrayList<>();
        final Map<Integer, Request> openRequests = new HashMap<>();
        final Map<Integer, Attempt> attempts = new HashMap<>();
    }

    final List<Service> services = new ArrayList<>();
    private int ends;

    @Override
    public void service(int service, Described what) {
        services.add(new Service());
    }

    @Override
    public void opened(long now, int service, int server, int cores) {
        services.get(service).servers.add(new Server());
        services.get(service).servers.getLast().cores = cores;
    }

    @Override
    public void changed(long now, int service, int server, double speed, Condition condition) {
        services.get(service).servers.get(server).isUp.put(now, !condition.down());
        services.get(service).servers.get(server).speaks.put(now, condition.speaks() && condition.speed() == 1);
    }

    @Override
    public void arrived(long now, int service, int balancer, int number) {
        Request request = new Request();
        request.start = now;
        services.get(service).requests.add(request);
        services.get(service).openRequests.put(number, request);
    }

    @Override
    public void sent(long now, int service, int request, int number) {
        Attempt attempt = new Attempt();
        services.get(service).attempts.put(number, attempt);
        services.get(service).openRequests.get(request).attempts.add(attempt);
    }

    @Override
    public void served(long now, int service, int attempt, Ended how, long arrived, long waited) {
        services.get(service).attempts.get(attempt).answer = how;
    }

    @Override
    public void ended(long now, int service, int number, Ended how) {
        Attempt attempt = services.get(service).attempts.get(number);
        attempt.givenUp = attempt.answer != how;
    }

    @Override
    public void over(long now, int service, int number, Ended how) {
        Request request = services.get(service).openRequests.remove(number);
        request.end = now;
        request.order = ends++;
        request.how = how;
    }

    @Override
    public void holds(long now, int service, int server, int requests, int busy) {}

    @Override
    public void uses(long now, int service, int balancer, Servers servers) {}

    @Override
    public void decided(long now, int service, int request, Decision decision) {
        services.get(service).openRequests.get(request).decisions++;
    }

    @Override
    public void connecting(long now, int service, int attempt, Connecting what, int server, String why) {}
}
