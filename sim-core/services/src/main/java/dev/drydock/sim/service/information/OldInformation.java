package dev.drydock.sim.service.information;

import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.server.SimServers;
import java.util.ArrayList;
import java.util.List;

/** Information as it was some time ago; its age is drawn for each choice. */
final class OldInformation implements Information {
    /** Random ages are capped at this multiple of their mean; of exponential ages, one in 10^21 is longer. */
    private static final double MEANS = 50;

    private final Simulation simulation;
    private final SimServers servers;
    private final Distribution age;
    private final RandomStream random;
    private final long oldest;
    private final List<ServerHistory> histories = new ArrayList<>();
    private long asOf;

    OldInformation(Distribution age, Simulation simulation, String service, SimServers servers) {
        this.simulation = simulation;
        this.servers = servers;
        this.age = age;
        this.random = simulation.stream("service/" + service + "/age");
        this.oldest = (long) Math.ceil(age.variance() == 0 ? age.mean() : MEANS * age.mean());
        for (int server = 0; server < servers.count(); server++) {
            opened();
        }
    }

    @Override
    public void opened() {
        histories.add(new ServerHistory());
    }

    @Override
    public void look() {
        asOf = Math.max(0, simulation.now() - Math.min(oldest, age.sample(random)));
    }

    @Override
    public void changed(int number) {
        SimServer server = servers.at(number);
        double pace =
                server.busy() * server.rate() / (server.usual() * server.spec().cores());
        histories.get(number).add(simulation.now(), servers.requestsAt(number), server.workLeft(), pace);
        histories.get(number).forget(simulation.now() - oldest);
    }

    @Override
    public int requestsAt(int server) {
        return histories.get(server).requestsAt(asOf);
    }

    @Override
    public long workAt(int server) {
        return histories.get(server).workAt(asOf);
    }
}
