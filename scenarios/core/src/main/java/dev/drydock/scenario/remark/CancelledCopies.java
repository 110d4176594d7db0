package dev.drydock.scenario.remark;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.TrafficSpec;
import java.util.List;

/** Finds a {@code load} that counts work which is cancelled. */
final class CancelledCopies {
    private CancelledCopies() {}

    static List<Remark> remarks(Scenario scenario) {
        return scenario.services().stream()
                .filter(service -> service.traffic().flatMap(TrafficSpec::load).isPresent())
                .filter(service -> service.fanOut()
                        .filter(fanOut -> fanOut.cancel() && fanOut.needed() < fanOut.count())
                        .isPresent())
                .map(service -> new Remark(
                        service.key() + ".traffic.load",
                        "counts the full work of every copy of a request, but copies that are not needed are cancelled,"
                                + " so the servers can be far less busy than it says",
                        "see the measure utilisation, or remove load and give the rate under arrivals"))
                .toList();
    }
}
