package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.conduct.RunResults;
import dev.drydock.live.load.CallLog;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.outcome.FailedAttempts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientReportsTest {
    private static final String SCENARIO = """
            nodes: { group: { protocol: raft, count: 1 } }
            services:
              api:
                traffic: { arrivals: { constant: 1/s } }
                servers: { count: 2 }
                balancer: { policy: round-robin }
                calls: [ { service: group } ]
            """;

    private static final String OPEN_READ = """
            {"of": 0, "callee": "", "open": true, "operation": {"line": "operation", "process": 0, "number": 0,
             "kind": "READ", "key": 0, "intended": 10, "invoked": 10, "ended": 0, "outcome": "INFO", "attempts": 1}}
            """;

    @ParameterizedTest
    @CsvSource({
        "DOWN, api-s1, 20, true",
        "PAUSED, api-s1, 20, true",
        "PAUSED, api-s1, 5, false",
        "PAUSED, api-s2, 20, false"
    })
    void theGroupIsNotBlamedForAnswersThatAStoppedServerCouldNotRead(What what, String server, long at, boolean gone) {
        RunResults results = new RunResults(
                0,
                List.of(),
                List.of(new ControllerAction(at, what, server, "", null, 0)),
                Map.of(),
                Map.of("api-s1", new CallLog(List.of(OPEN_READ))),
                List.of(),
                null,
                null,
                null,
                List.of(),
                OptionalLong.empty(),
                List.of(),
                "",
                List.of());

        ClientReports reports = new ClientReports(LiveTrialPlans.spec(SCENARIO), Optional.empty(), results, 100);

        assertThat(reports.operations.getFirst().failures())
                .map(FailedAttempts::how)
                .isEqualTo(gone ? List.of(FailedAttempts.How.GONE) : List.of());
    }
}
