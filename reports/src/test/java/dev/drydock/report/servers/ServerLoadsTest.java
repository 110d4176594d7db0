package dev.drydock.report.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.ServerLoad;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.servers.ServerLoads.Mean;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ServerLoadsTest {
    private static TrialRecord trial(ServerLoad... loads) {
        return new TrialRecord(
                1,
                1,
                "00",
                1,
                1,
                new TreeMap<>(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(loads),
                List.of(),
                new TreeMap<>(),
                List.of());
    }

    /** No server is in all trials of the service, and one trial has no loads. */
    @Test
    void aServerThatATrialLacksGotNoRequestsThereButWasNotIdle() {
        List<TrialRecord> trials = List.of(
                trial(new ServerLoad("api", "s1", 90, 0.25, 1)),
                trial(new ServerLoad("api", "s1", 30, 0.75, 3)),
                trial(new ServerLoad("api", "s2", 60, 0.5, 4)),
                trial());
        VariantRecord variant =
                new VariantRecord(new TreeMap<>(), "", 4, List.of(), List.of(), List.of(), trials, new TreeMap<>());

        assertThat(ServerLoads.of(variant))
                .containsExactly(
                        new ServerLoads("api", 3, List.of(new Mean("s1", 40, 0.5, 2), new Mean("s2", 20, 0.5, 4))));
    }
}
