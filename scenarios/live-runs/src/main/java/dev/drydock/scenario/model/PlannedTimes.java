package dev.drydock.scenario.model;

import dev.drydock.live.calibration.Calibration.Given;
import dev.drydock.live.calibration.Calibration.Service;
import dev.drydock.live.plan.Delays;
import dev.drydock.record.Disruption;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Finds what the scenario of a live run already says about the measured times, so that it is not fitted as a cost. */
public final class PlannedTimes {
    private static final int DRAWS = 200_000;
    private static final int QUANTILES = 4_000;

    private PlannedTimes() {}

    /** Simulates the run's trials for the work of services, and reads the rest from its scenario and its faults. */
    public static Given of(RunRecord run, Loaded loaded, Protocols protocols) {
        SimulatedWork work = new SimulatedWork();
        List<Disruption> faults = new ArrayList<>();
        for (int i = 0; i < run.variants().size(); i++) {
            TrialSpec spec = loaded.variants().get(i).scenario().trial(protocols);
            for (TrialRecord trial : run.variants().get(i).trials()) {
                work.add(spec, trial);
                trial.faults().forEach(band -> faults.add(band.disruption()));
            }
        }
        return new Given(
                loaded.scenario().network().jitter().map(PlannedTimes::delays),
                loaded.scenario().services().stream()
                        .map(service -> new Service(
                                service.name(),
                                delays(service.work()),
                                service.balancer().latency().map(PlannedTimes::delays),
                                work.of(service.name())))
                        .toList(),
                times -> faults.stream().anyMatch(fault -> stretches(fault, times)),
                loaded.variants().stream()
                        .flatMap(variant -> variant.settings().keySet().stream())
                        .toList());
    }

    /** A pause holds up many messages, but at most one step or sync. */
    private static boolean stretches(Disruption fault, Sampled times) {
        return !Collections.disjoint(fault.nodes(), List.of(times.subject().split("->", -1)))
                && switch (times.kind()) {
                    case DISK_SYNC -> fault.slowsNodes();
                    case ONE_WAY -> fault.hitsNodesBy("slow") || fault.hitsNodesBy(Disruption.PAUSE);
                    case STEP_MESSAGE, STEP_REQUEST, START -> fault.hitsNodesBy("slow");
                    case START_TOGETHER, DELAY_WANTED, DELAY_ADDED, WORK, WAIT, PROXY, LATE -> false;
                };
    }

    /** Returns the quantiles at the centres of equal shares. */
    private static Delays delays(Distribution distribution) {
        RandomStream random = new RandomStream(1);
        long[] drawn = LongStream.generate(() -> distribution.sample(random))
                .limit(DRAWS)
                .sorted()
                .toArray();
        return Delays.of(IntStream.range(0, QUANTILES)
                .mapToLong(i -> drawn[(int) ((i + 0.5) * DRAWS / QUANTILES)])
                .toArray());
    }
}
