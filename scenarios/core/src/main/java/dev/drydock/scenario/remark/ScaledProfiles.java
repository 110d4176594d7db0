package dev.drydock.scenario.remark;

import dev.drydock.scenario.Scenario;
import dev.drydock.sim.service.spec.TrafficSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;

/** Finds a {@code load} that scales a spike or a profile by its mean over another time than that of the trial. */
final class ScaledProfiles {
    private ScaledProfiles() {}

    static List<Remark> remarks(Scenario scenario) {
        return scenario.services().stream()
                .filter(service -> service.traffic()
                        .filter(traffic -> misleads(traffic, scenario.durationNanos()))
                        .isPresent())
                .map(service -> new Remark(
                        "services." + service.name() + ".traffic.load",
                        "is the mean load until the spike ends or the profile has its last point, not that of the trial",
                        "remove it, and write the rates that you mean"))
                .toList();
    }

    private static boolean misleads(TrafficSpec traffic, long durationNanos) {
        return traffic.load().isPresent()
                && traffic.arrivals() instanceof ArrivalSpec.Profile profile
                && profile.points().getLast().atNanos() != 0
                && profile.points().getLast().atNanos() != durationNanos;
    }
}
