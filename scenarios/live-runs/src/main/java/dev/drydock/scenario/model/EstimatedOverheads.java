package dev.drydock.scenario.model;

import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.stats.Samples;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Estimates overheads for a run from before 0.6, which has only service times. It compares their quantiles with those of
 * the simulated run. Ranks match only on a server that kept one speed, and even there not all, so each size of work gets
 * its median.
 */
public final class EstimatedOverheads {
    /** Speeds that differ by no more than this factor count as one. */
    private static final double SAME_SPEED = 1.02;

    private EstimatedOverheads() {}

    /** Simulates the run's trials, and returns the estimate. */
    public static LiveOverheads of(RunRecord run, LiveRecord live, Loaded loaded, Protocols protocols) {
        SimulatedWork work = new SimulatedWork(run);
        for (int i = 0; i < run.variants().size(); i++) {
            Scenario scenario = loaded.variants().get(i).scenario();
            run.variants().get(i).trials().forEach(trial -> work.add(scenario.trial(protocols), trial));
        }
        LiveOverheads.Tally tally = new LiveOverheads.Tally();
        live.sampled().stream()
                .filter(each -> each.kind() == Kind.WORK && !each.quantiles().isEmpty())
                .forEach(server -> work.of(server.subject()).ifPresent(twin -> add(server, twin, tally)));
        return tally.overheads();
    }

    private static void add(Sampled server, SimulatedWork.Server twin, LiveOverheads.Tally tally) {
        DoubleSummaryStatistics speeds = twin.speeds();
        if (speeds.getCount() == 0 || speeds.getMax() > SAME_SPEED * speeds.getMin()) {
            return;
        }
        List<Long> planned =
                twin.times().sampled().stretched(speeds.getAverage()).quantiles();
        List<Long> taken = server.stretched(speeds.getAverage()).quantiles();
        // A histogram rounds its minimum down, and all other quantiles up.
        Map<Long, List<Integer>> ranks = IntStream.range(1, planned.size())
                .boxed()
                .collect(Collectors.groupingBy(rank -> LiveOverheads.sizeOf(planned.get(rank))));
        ranks.forEach((size, some) -> {
            Samples overheads = Samples.of(some.stream()
                    .mapToDouble(rank -> taken.get(rank * (taken.size() - 1) / Sampled.STEPS) - planned.get(rank))
                    .toArray());
            long count = Math.round((double) server.count() * some.size() / Sampled.STEPS);
            tally.add(twin.service(), size, Math.round(overheads.quantile(0.5)), count);
        });
    }
}
