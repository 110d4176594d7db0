package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TraceEvent;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.cluster.Trial;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A follower of Multi-Paxos fetches the values that were chosen under an earlier leader while it was down. */
class CatchUpTest {
    private static final String RETURNS = """
            scenario: A follower returns
            duration: 30s
            network: NETWORK
            nodes:
              group: { protocol: multi-paxos, leader: n1 }
              multi-paxos: { leaderTimeout: 2s..3s }
            workload: { arrivals: { poisson: 20/s }, operations: { write: 100% }, timeout: 5s }
            faults: [{ at: 2s, crash: n3, for: 16s }, { at: 8s, crash: [n1, n2], for: 1s }]
            """;

    @Test
    void itDoesNotAskAgainWhileTheAnswerIsUnderWay() throws Mistakes {
        assertThat(requests(trace("{ latency: 400ms }", 1))).isBetween(1L, 4L);
    }

    @Test
    @Tag("simulation")
    void itCatchesUpAlthoughMessagesAreLost() throws Mistakes {
        for (int seed = 1; seed <= 5; seed++) {
            List<TraceEvent> trace = trace("{ latency: 1ms, loss: 20% }", seed);
            assertThat(requests(trace)).isPositive();
            assertThat(applied(trace, "n3"))
                    .isGreaterThan(Math.min(applied(trace, "n1"), applied(trace, "n2")) * 9 / 10);
        }
    }

    private static long requests(List<TraceEvent> trace) {
        return trace.stream()
                .filter(event ->
                        event.what() == What.DELIVER && event.toString().contains("CatchUp"))
                .count();
    }

    private static long applied(List<TraceEvent> trace, String node) {
        return trace.stream()
                .filter(event -> event.what() == What.APPLY && event.node().equals(node))
                .map(TraceEvent::detail)
                .distinct()
                .count();
    }

    private static List<TraceEvent> trace(String network, long seed) throws Mistakes {
        Protocols protocols = Protocols.builtIn();
        var loaded = new ScenarioLoader(protocols)
                .load(new ScenarioText("returns.yaml", RETURNS.replace("NETWORK", network)), List.of());
        List<TraceEvent> trace = new ArrayList<>();
        Trial.run(loaded.scenario().trial(protocols).cluster().orElseThrow(), seed, 1, trace::add);
        return trace;
    }
}
