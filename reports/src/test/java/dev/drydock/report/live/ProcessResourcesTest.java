package dev.drydock.report.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Usage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProcessResourcesTest {
    private static Usage at(long time, long processor, long system) {
        return new Usage(time, "n1", processor, 0, 0, 0, 0, system, 0);
    }

    @Test
    void processorTimeIsDividedByTheClockOfTheEngineIfThereIsOne() {
        assertThat(ProcessResources.processors(at(0, 100, 5_000), at(4_000, 2_100, 6_000)))
                .isEqualTo(2);
        assertThat(ProcessResources.processors(at(0, 100, 0), at(4_000, 2_100, 0)))
                .isEqualTo(0.5);
        assertThat(ProcessResources.processors(at(0, 0, 0), at(4_000, 2_000, 6_000)))
                .as("a container that was not running")
                .isEqualTo(0.5);
    }

    @Test
    void theModelKeepsAllCoresOfAServerBusy() {
        Optional<LiveRecord.Server> server = Optional.of(new LiveRecord.Server("api-s1", "api", "s1", 4, true));

        assertThat(new ProcessResources("api-s1", List.of(), server, Optional.of(0.1), Optional.of(0.5))
                        .modelledProcessors())
                .contains(2.0);
    }
}
