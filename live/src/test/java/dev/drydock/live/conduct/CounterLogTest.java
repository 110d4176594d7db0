package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.outcome.CounterReading;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.service.HangGuard;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CounterLogTest {
    @ParameterizedTest
    @ValueSource(strings = {"running", "paused", "killed"})
    void noTimingOutlivesTheWarmupWhateverTheStateOfItsProcess(String state) throws Exception {
        try (ControlPorts ports = new ControlPorts()) {
            List<Sampled> times = new CopyOnWriteArrayList<>(List.of(new Sampled(Kind.WORK, "s1", 1, List.of(5L))));
            ports.add("s1", List.of(ControlPort.RELEASE));
            ports.register("s1", "/control/measured", body -> Map.of("sampled", times));
            ports.register("s1", "/control/forget", body -> times.removeIf(any -> true));
            ports.processes.awaitReady("s1", System.nanoTime() + HangGuard.NANOS);
            CounterLog log = new CounterLog(ports.processes, List.of());
            log.read("s1", true);
            assertThat(log.sampled()).hasSize(1);

            switch (state) {
                case "paused" -> ports.processes.pauseWhenReady("s1");
                case "killed" -> ports.processes.kill("s1", "");
                default -> {}
            }
            log.forgetTimings();
            ports.processes.unpause("s1");

            assertThat(log.read("s1", true)).isEqualTo(!state.equals("killed"));
            assertThat(log.sampled()).isEmpty();
        }
    }

    @Test
    void aFaultWaitsOnlyForTheProcessesThatItHits() throws Exception {
        try (ControlPorts ports = new ControlPorts()) {
            Map<String, Boolean> withTimings = new ConcurrentHashMap<>();
            CompletableFuture<Object> late = new CompletableFuture<>();
            for (String name : List.of("s1", "s2")) {
                ports.add(name, List.of());
                ports.register(name, "/control/measured", body -> {
                    withTimings.put(name, body.path("timings").asBoolean());
                    return name.equals("s1") ? Map.of() : late.join();
                });
                ports.processes.awaitReady(name, System.nanoTime() + HangGuard.NANOS);
            }
            CounterLog log = new CounterLog(ports.processes, List.of());

            log.readBeforeFault(List.of("s1"));
            assertThat(log.counted()).map(CounterReading::process).containsExactly("s1");
            late.complete(Map.of());
            HangGuard.await("the other reading", () -> log.counted().size() == 2);

            assertThat(withTimings).isEqualTo(Map.of("s1", true, "s2", false));
        }
    }

    /** A counter that falls would be taken for a restart, and all that came before would count twice. */
    @Test
    void readingsThatOverlapAreKeptInTheOrderInWhichTheyWereTaken() throws Exception {
        try (ControlPorts ports = new ControlPorts()) {
            AtomicLong count = new AtomicLong();
            ports.add("s1", List.of());
            ports.register(
                    "s1",
                    "/control/measured",
                    body -> Map.of("counters", Map.of(CounterReading.BUSY, count.incrementAndGet())));
            ports.processes.awaitReady("s1", System.nanoTime() + HangGuard.NANOS);
            CounterLog log = new CounterLog(ports.processes, List.of());

            ports.processes.inParallel(Collections.nCopies(2, "s1"), name -> {
                for (int i = 0; i < 100; i++) {
                    log.read(name, false);
                }
            });

            assertThat(log.counted().stream().map(each -> each.counters().get(CounterReading.BUSY)))
                    .hasSize(200)
                    .isSorted();
        }
    }
}
