package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.outcome.CounterReading;
import dev.drydock.live.service.HangGuard;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CounterLogTest {
    /** Java 21 can deadlock otherwise; later versions would not show it. */
    @Test
    void readingsWaitForTheirTurnOnPlatformThreads() throws Exception {
        try (ControlPorts ports = new ControlPorts()) {
            assertThat(ports.processes.beside(() -> {}).isVirtual()).isFalse();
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
