package dev.drydock.report.live;

import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ServerLoad;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a process used in the first live trial, beside the utilisation of the server that it is.
 *
 * @param samples in order of time
 * @param server empty for other processes
 * @param measured utilisation of its cores in that trial
 * @param simulated the same in the first simulated trial, which has the same requests
 */
record ProcessResources(
        String name,
        List<Usage> samples,
        Optional<LiveRecord.Server> server,
        Optional<Double> measured,
        Optional<Double> simulated) {
    /** Returns all processes, with {@code n2} before {@code n10}. */
    static List<ProcessResources> of(RunRecord run, LiveResults beside) {
        Map<String, List<Usage>> byProcess =
                new TreeMap<>(Comparator.comparing((String name) -> name.replaceFirst("\\d+$", ""))
                        .thenComparingInt(String::length)
                        .thenComparing(Comparator.naturalOrder()));
        beside.live()
                .usage()
                .forEach(each -> byProcess
                        .computeIfAbsent(each.process(), name -> new ArrayList<>())
                        .add(each));
        List<ProcessResources> all = new ArrayList<>();
        byProcess.forEach((name, samples) -> {
            Optional<LiveRecord.Server> server = beside.live().servers().stream()
                    .filter(each -> each.process().equals(name))
                    .findFirst();
            all.add(new ProcessResources(
                    name,
                    samples,
                    server,
                    server.flatMap(each -> utilisation(run, each)),
                    server.flatMap(each -> beside.simulated().flatMap(model -> utilisation(model, each)))));
        });
        return all;
    }

    private static Optional<Double> utilisation(RunRecord run, LiveRecord.Server server) {
        return run.variants().stream()
                .limit(1)
                .flatMap(variant -> variant.trials().stream().limit(1))
                .flatMap(trial -> trial.loads().stream())
                .filter(load ->
                        load.service().equals(server.service()) && load.server().equals(server.server()))
                .map(ServerLoad::utilisation)
                .findFirst();
    }

    /**
     * Returns the processors used between two samples: the CPU % of {@code docker stats}, divided by 100. Processes without a container have no
     * system clock, and the time between the samples takes its place.
     */
    static double processors(Usage before, Usage now) {
        boolean hasClock = before.systemNanos() > 0 && now.systemNanos() > before.systemNanos();
        long nanos = hasClock ? now.systemNanos() - before.systemNanos() : now.timeNanos() - before.timeNanos();
        return nanos <= 0 ? 0 : Math.max(0, now.processorNanos() - before.processorNanos()) / (double) nanos;
    }

    /** Returns the processors that the server's cores would keep busy in the model. */
    Optional<Double> modelledProcessors() {
        return simulated.map(share -> share * server.orElseThrow().cores());
    }

    /** Returns the samples between two times. */
    List<Usage> between(long fromNanos, long untilNanos) {
        return samples.stream()
                .filter(each -> each.timeNanos() >= fromNanos && each.timeNanos() <= untilNanos)
                .toList();
    }
}
