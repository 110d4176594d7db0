package dev.drydock.live.orchestration;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.orchestration.ContainerEvent.What;
import dev.drydock.live.placed.StandIn;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Times that containers take on this machine, whatever runs in them, in nanoseconds, ascending. They are measured and
 * given to the model, because comparing Docker with guessed times would say nothing about the model.
 *
 * @param create time to create a container
 * @param start time from the request to start it until its process runs
 * @param boot time from then until a process without start-up delay reports that it is ready
 * @param stop time from SIGTERM until a process that exits immediately has ended
 */
public record StartCosts(List<Long> create, List<Long> start, List<Long> boot, List<Long> stop) {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final Duration LOOK_EVERY = Duration.ofMillis(20);

    public StartCosts {
        create = sorted(create);
        start = sorted(start);
        boot = sorted(boot);
        stop = sorted(stop);
        if (start.isEmpty()) {
            throw new IllegalArgumentException("there must be at least one start time");
        }
    }

    private static List<Long> sorted(List<Long> times) {
        return times.stream().sorted().toList();
    }

    /**
     * Measures the times.
     *
     * @param together number of containers created, started and stopped at the same time, at least 1
     * @param rounds number of repetitions, at least 1
     */
    public static StartCosts measure(ContainerEngine engine, int together, int rounds) {
        StartCosts all = null;
        try (EventRecorder recorder = new EventRecorder(engine);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < rounds; i++) {
                StartCosts round = new Round(engine, recorder, threads, together).run();
                all = all == null ? round : all.with(round);
            }
        }
        return all;
    }

    private StartCosts with(StartCosts other) {
        return new StartCosts(
                joined(create, other.create),
                joined(start, other.start),
                joined(boot, other.boot),
                joined(stop, other.stop));
    }

    private static List<Long> joined(List<Long> some, List<Long> others) {
        List<Long> all = new ArrayList<>(some);
        all.addAll(others);
        return all;
    }

    /** Returns the median. */
    public static long median(List<Long> ascending) {
        return ascending.get(ascending.size() / 2);
    }

    /** A group of containers that are started and stopped together. */
    private record Round(ContainerEngine engine, EventRecorder recorder, ExecutorService threads, int together) {

        private StartCosts run() {
            LiveWorkload workload = LiveWorkload.of("calibration", together, StandIn.PLAIN);
            List<Long> create = Collections.synchronizedList(new ArrayList<>());
            List<String> ids = Collections.synchronizedList(new ArrayList<>());
            List<Integer> numbers = new ArrayList<>();
            for (int i = 1; i <= together; i++) {
                numbers.add(i);
            }
            each(numbers, number -> {
                long before = System.nanoTime();
                ids.add(engine.create(workload, number, 1));
                create.add(System.nanoTime() - before);
            });
            try {
                Map<String, Long> ordered = new ConcurrentHashMap<>();
                each(ids, id -> {
                    ordered.put(id, RealTime.now());
                    engine.start(id);
                });
                await(ids, What.READY);
                each(ids, engine::stop);
                await(ids, What.ENDED);
                return costs(create, ordered);
            } finally {
                each(ids, engine::remove);
            }
        }

        private StartCosts costs(List<Long> create, Map<String, Long> ordered) {
            List<Long> start = new ArrayList<>();
            List<Long> boot = new ArrayList<>();
            List<Long> stop = new ArrayList<>();
            ordered.forEach((id, at) -> {
                start.add(Math.max(0, time(id, What.STARTED) - at));
                boot.add(Math.max(0, time(id, What.READY) - time(id, What.STARTED)));
                stop.add(Math.max(0, time(id, What.ENDED) - time(id, What.STOPPING)));
            });
            return new StartCosts(create, start, boot, stop);
        }

        private long time(String container, What what) {
            return recorder.timeline().events().stream()
                    .filter(each -> each.container().equals(container) && each.what() == what)
                    .mapToLong(ContainerEvent::nanos)
                    .findFirst()
                    .orElseThrow(() -> new FleetException("Docker did not report when a container was "
                            + what.name().toLowerCase(java.util.Locale.ROOT)));
        }

        private void await(List<String> ids, What what) {
            long deadline = System.nanoTime() + PATIENCE_NANOS;
            while (!recorder.timeline().events().stream()
                    .filter(each -> each.what() == what)
                    .map(ContainerEvent::container)
                    .toList()
                    .containsAll(ids)) {
                if (System.nanoTime() - deadline > 0) {
                    throw new FleetException("a container was not "
                            + what.name().toLowerCase(java.util.Locale.ROOT) + " within a minute");
                }
                RealTime.pause(LOOK_EVERY);
            }
        }

        private <T> void each(List<T> all, Consumer<T> what) {
            RealTime.together(
                    threads,
                    all.stream().<Runnable>map(each -> () -> what.accept(each)).toList());
        }
    }
}
