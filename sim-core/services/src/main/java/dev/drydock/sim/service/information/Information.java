package dev.drydock.sim.service.information;

import dev.drydock.protocol.balance.LoadChanges;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.server.SimServers;
import dev.drydock.sim.service.spec.InformationSpec;

/** What balancers know about servers besides the outcome of their own attempts. */
public interface Information {

    /** Returns the number of requests at a server, as far as known. */
    int requestsAt(int server);

    /** Returns how long a server would need for the requests it holds, in nanoseconds, as far as known. */
    long workAt(int server);

    /** Returns the log of changes to this information; null if it has none. */
    default LoadChanges changes() {
        return null;
    }

    /** Starts the reports. */
    default void start() {}

    /** Adds a server. */
    default void opened() {}

    /** Notes that a server has accepted a request or finished one. */
    default void changed(int server) {}

    /** Notes that a server may be able to send a report again. */
    default void recovered(int server) {}

    /** Prepares for a balancer's next choice. */
    default void look() {}

    /** Returns the information that a specification describes, about the servers of this service. */
    static Information of(InformationSpec spec, Simulation simulation, String service, SimServers servers) {
        if (spec.age().isPresent()) {
            return new OldInformation(spec.age().get(), simulation, service, servers);
        }
        return spec.equals(InformationSpec.LIVE)
                ? live(servers)
                : new ReportedInformation(spec, simulation, service, servers);
    }

    /** Returns exact, current information. */
    private static Information live(SimServers servers) {
        return new Information() {
            @Override
            public int requestsAt(int server) {
                return servers.requestsAt(server);
            }

            @Override
            public long workAt(int server) {
                return servers.at(server).workLeft();
            }

            @Override
            public LoadChanges changes() {
                return servers.changes();
            }
        };
    }
}
