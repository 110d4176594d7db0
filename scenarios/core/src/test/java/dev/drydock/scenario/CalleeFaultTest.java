package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import java.util.Comparator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A fault of a called service is the cause of the requests that met it, not of others that were lost at the same time. */
class CalleeFaultTest {
    private static final String POOL =
            "servers: { cores: 9 }, balancer: { policy: random, connections: { protocol: http1, size: 3 } }, caller: { timeout: 1s }";

    private static final String LIMIT =
            "servers: { cores: 9 }, balancer: { policy: random }, caller: { limit: { requests: 5 } }";

    private static String limit(String keys) {
        return keys.replace("POOL", POOL).replace("LIMIT", LIMIT);
    }

    private static String store(String fault) {
        return "duration: 60s\nservices:\n  store: { work: 20ms, servers: { cores: 50, faults: [ { " + fault
                + " } ] }, balancer: { policy: random } }\n";
    }

    private static String api(int perSecond, String callee, String keys) {
        return "  api: { traffic: { arrivals: { poisson: " + perSecond + "/s } }, work: 1ms, calls: [ { service: "
                + callee + " } ], " + keys + " }\n";
    }

    private static Cause largest(String owner, String scenario) {
        return InlineTrials.trial(scenario).causes().stream()
                .filter(count -> count.of().owner().equals(owner))
                .max(Comparator.comparingLong(CauseCount::count))
                .orElseThrow()
                .cause();
    }

    @ParameterizedTest
    @CsvSource({"POOL, connections.size", "LIMIT, caller.limit"})
    void aFullLimitKeepsItsOwnKey(String keys, String key) {
        assertThat(largest("api", store("at: 20s, for: 15s, slow: all") + api(30, "store", limit(keys)))
                        .key())
                .isEqualTo(key);
    }

    @Test
    void requestsThatMeetAFaultTwoLevelsDownNameIt() {
        String scenario = store("at: 20s, for: 15s, pause: all")
                + "  mid: { work: 1ms, calls: [ { service: store } ], balancer: { policy: random } }\n"
                + api(30, "mid", "balancer: { policy: random }, caller: { timeout: 1s }");

        assertThat(largest("api", scenario).name()).isEqualTo("timeout-store-frozen");
    }

    @Test
    void threadsThatCallSeveralServicesNameNone() {
        String scenario = store("at: 20s, for: 15s, pause: all")
                + "  cache: { work: 1ms, balancer: { policy: random } }\n"
                + api(
                        30,
                        "cache }, { service: store",
                        "servers: { cores: 3 }, holdsCore: true, balancer: { policy: random }, caller: { timeout: 1s }");

        assertThat(largest("api", scenario).clause()).endsWith("whose threads were waiting for their calls");
    }

    @Test
    void moreServersAreNoCureIfAllCrash() {
        String scenario = store("at: 20s, for: 5s, crash: all") + api(30, "store", POOL);

        assertThat(largest("store", scenario).key()).isEqualTo("servers.faults");
    }
}
