package dev.drydock.scenario.live;

import dev.drydock.engine.server.Trouble;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Warns of the keys of a scenario that a live run accepts, but does not apply as the simulation does. */
final class KeyWarnings {
    private KeyWarnings() {}

    /** Returns sentences about the keys that are not part of a trial. */
    static List<String> of(Scenario scenario) {
        return scenario.measure().precision().isAsked()
                ? List.of("Live runs ignore measure.precision. Set the number of live trials with --trials.")
                : List.of();
    }

    /** @param realNodes true if the group is a real store or registry */
    static List<String> of(TrialSpec spec, LiveOptions options, boolean realNodes) {
        List<String> warnings = new ArrayList<>();
        if (spec.cluster()
                .filter(cluster -> cluster.disk().capacityBytes().isPresent())
                .isPresent()) {
            warnings.add(
                    "Live runs ignore nodes.disk.capacity, so no disk filled up. To test a full disk, use the fault fullDisk.");
        }
        if (!realNodes
                && spec.cluster()
                        .filter(cluster -> cluster.group().resetsConnections()
                                && cluster.workload().isPresent())
                        .isPresent()) {
            warnings.add(
                    "With nodes.like, simulated clients notice a crashed node at once, but those of Drydock's own live nodes wait"
                            + " for workload.timeout. To compare them, remove nodes.like, or run the real system with --system.");
        }
        if (realNodes && !spec.measure().startsRunning()) {
            warnings.add(
                    "The real nodes elected a leader before the load began, but simulated ones start cold. To compare"
                            + " them, set measure.start to running.");
        }
        if (options.manner() == ServerPart.Manner.SPIN
                && options.limits().processors() > 0
                && !options.cores().isEmpty()
                && services(spec)
                        .anyMatch(service -> service.servers().containers().isEmpty())) {
            warnings.add(
                    "The servers compute within the limit of --cpus or live.cpu, which the simulation does not have; to limit both, use servers.containers with a cpuLimit.");
        }
        if (services(spec)
                .flatMap(service -> service.servers().faults().stream())
                .anyMatch(fault -> fault.trouble() instanceof Trouble.Crash crash
                        && crash.silent()
                        && fault.lasting().isPresent())) {
            warnings.add("When a silent crash ends, the requests that still wait for that server can fail at once, but"
                    + " simulated ones time out. To compare them, use a crash without an end, or the fault blackHole.");
        }
        return warnings;
    }

    private static Stream<ServiceSpec> services(TrialSpec spec) {
        return spec.services().stream().flatMap(all -> all.services().stream());
    }
}
