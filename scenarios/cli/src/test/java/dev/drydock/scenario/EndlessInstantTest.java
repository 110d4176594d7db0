package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static dev.drydock.scenario.InlineTrials.variants;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.cli.Done;
import dev.drydock.player.Player;
import dev.drydock.player.Situation;
import dev.drydock.protocol.InputException;
import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.run.SlicedRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A trial whose clock stands still ends as wrong input, wherever it runs; a burst at one instant does not. */
class EndlessInstantTest {
    private static final String REFUSED_AT_ONCE = """
        duration: 1s
        services:
          api:
            traffic: { arrivals: { closed: { clients: 2 } } }
            balancer: { policy: random }
            servers: { count: 2, faults: [ { at: 500ms, crash: all, for: 100ms } ] }
        measure: { trials: 1 }
        """;
    private static final String CURE = "set services.api.traffic.arrivals.closed.think above 0s";

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"--trials", "--trial"})
    void theCommandEndsWithStatus2AndTheCure(String option, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("loop.yaml"), "scenario: a loop\n" + REFUSED_AT_ONCE);
        Done done = Done.drydock("run", file, option, 1, "--out", folder.resolve("record"));
        assertThat(done.status()).isEqualTo(2);
        assertThat(done.err()).contains("stopped at 0.500 s", CURE).doesNotContain("internal error");
    }

    @Test
    void theLabPageGetsTheCure() {
        SlicedRunner runner = new SlicedRunner(variants(REFUSED_AT_ONCE), InlineTrials.PROTOCOLS, 1);
        assertThatThrownBy(() -> runner.advance(() -> false))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("trial 1")
                .hasMessageContaining(CURE);
    }

    @Test
    void thePlayerGetsTheCure() {
        Player player = new Player(InlineTrials.PROTOCOLS, name -> name);
        player.open(new Situation.OfTrial(
                "loop",
                InlineTrials.text(REFUSED_AT_ONCE),
                List.of(),
                1,
                1,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalInt.empty()));
        assertThatThrownBy(() -> player.advance(() -> false))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(CURE);
    }

    @Test
    void theCureWorks() {
        assertThat(trial(REFUSED_AT_ONCE.replace("clients: 2", "clients: 2, think: 1ms"))
                        .measures()
                        .get("errors"))
                .isPositive();
    }

    @Test
    @Tag("simulation")
    void aGroupWithoutLatencyIsStopped() {
        assertThatThrownBy(() -> trial("""
            duration: 1s
            nodes: { group: { protocol: raft, count: 1 } }
            workload: { arrivals: { closed: { clients: 1 } } }
            network: { latency: 0s }
            """))
                .isInstanceOf(InputException.class)
                .hasMessageContainingAll("workload.arrivals.closed.think", "network.latency");
    }

    /** Each client is refused 200 times on average before it finds the server that works. */
    @Test
    @Tag("simulation")
    void clientsThatAreRefusedManyTimesAtOneInstantGoOn() {
        TrialRecord record = trial("""
            duration: 1ms
            services:
              api:
                traffic: { arrivals: { closed: { clients: 2000, think: 0s } } }
                work: 500ms
                balancer: { policy: random }
                servers: { groups: [ { count: 1, cores: 2000 }, { count: 199 } ], faults: [ { at: 0s, crash: [%s] } ] }
            """.formatted(
                        IntStream.rangeClosed(2, 200).mapToObj(i -> "s" + i).collect(Collectors.joining(", "))));
        assertThat(record.events()).isGreaterThan(300_000);
    }
}
