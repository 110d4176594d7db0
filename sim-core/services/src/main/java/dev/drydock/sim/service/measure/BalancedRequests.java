package dev.drydock.sim.service.measure;

import dev.drydock.engine.balance.Dispatcher;
import dev.drydock.sim.service.balancer.Balancers;
import dev.drydock.sim.service.call.FanOut;
import dev.drydock.sim.service.connection.Endpoints;
import dev.drydock.sim.service.server.SimServers;
import java.util.stream.LongStream;

/**
 * The requests that the balancers of a service have in progress.
 *
 * @param fanOut null if a request asks one server
 */
public record BalancedRequests(SimServers servers, Balancers balancers, FanOut fanOut) implements InProgress {
    @Override
    public LongStream arrivals() {
        return fanOut == null ? balancers.arrivals() : fanOut.arrivals();
    }

    @Override
    public String notConserved(long expected) {
        int underWay = fanOut == null ? balancers.underWay() : fanOut.underWay();
        if (expected != underWay) {
            return expected + " requests should be under way, " + underWay + " are";
        }
        if (fanOut != null && fanOut.legs() != balancers.underWay()) {
            return fanOut.legs() + " legs should be under way, " + balancers.underWay() + " are";
        }
        long inFlight = balancers.all().stream().mapToLong(Dispatcher::inFlight).sum();
        if (inFlight > servers.jobs().size()) {
            return "balancers wait for " + inFlight + " attempts, "
                    + servers.jobs().size() + " are under way";
        }
        long connected = balancers.endpoints().map(Endpoints::attempts).orElse(inFlight);
        if (connected != inFlight) {
            return "balancers wait for " + inFlight + " attempts, their connections and pools hold " + connected;
        }
        return null;
    }
}
