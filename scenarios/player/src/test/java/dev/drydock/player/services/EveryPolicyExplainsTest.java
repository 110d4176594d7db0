package dev.drydock.player.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.balance.PolicyProvider;
import dev.drydock.record.TrialRecord;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** People who watch a trial learn why each server was chosen, and change nothing. */
class EveryPolicyExplainsTest {

    static List<String> policies() {
        List<String> names = new ArrayList<>();
        for (PolicyProvider<?> provider : ServiceLoader.load(PolicyProvider.class)) {
            names.add(provider.name());
        }
        return names;
    }

    private static TrialSpec spec(String policy) {
        return Watched.service("""
                traffic: { arrivals: { poisson: 400/s }, keys: { zipf: { count: 50, exponent: 1 } } }
                work: { exponential: 10ms }
                servers:
                  groups: [ { count: 3, zone: a }, { count: 4, zone: b, weight: 2 } ]
                  faults: [ { at: 300ms, for: 300ms, crash: s2 }, { at: 400ms, for: 100ms, slow: s5 } ]
                balancer: { policy: %s, count: 2, latency: 100us, health: { outliers: {} } }
                caller: { timeout: 60ms, retries: { most: 2 } }
                """.formatted(policy));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("policies")
    void watchingChangesNothing(String policy) {
        TrialRecord watched = Watched.run(spec(policy), new ServiceTape());

        assertThat(watched).isEqualTo(Watched.run(spec(policy), null));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("policies")
    void everyChoiceHasAReason(String policy) {
        ServiceTape tape = new ServiceTape();
        Watched.run(spec(policy), tape);
        Reasons reasons = new Reasons(tape);

        assertThat(tape.attempts().count()).isGreaterThan(tape.requests().count());
        for (int attempt = 0; attempt < tape.attempts().count(); attempt++) {
            assertThat(tape.reason(tape.attempts().why(attempt))).isNotNull();
            assertThat(reasons.why(attempt))
                    .matches("(looked at |took ).*")
                    .doesNotContain("null", "NaN", "does not say");
        }
    }

    /** A few of the sentences, as people read them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            two-choices | looked at s\\d (2 requests from this balancer) and s\\d (1 request from this balancer) and took the less loaded one (power of two choices, Mitzenmacher 2001)
            two-choices | looked at s\\d (0 requests from this balancer) and s\\d (0 requests from this balancer) and took the first, as both are equal (power of two choices, Mitzenmacher 2001)
            jsq | looked at 7 servers, from s\\d (0 requests) to s\\d (2 requests), and took the shortest queue (join the shortest queue, Winston 1977): s\\d
            jsq | looked at 7 servers (each 0 requests) and took one of the 7 least loaded at random (join the shortest queue, Winston 1977): s\\d
            jiq | took the first that had reported being idle (join-idle-queue, Lu et al. 2011): s\\d
            ring-hash | took the owner of the request's key on the ring (consistent hashing, Karger et al. 1997): s\\d
            """)
    void readsWell(String policy, String sentence) {
        ServiceTape tape = new ServiceTape();
        Watched.run(spec(policy), tape);
        Reasons reasons = new Reasons(tape);
        String pattern = sentence.replaceAll("[()]", "\\\\$0");

        assertThat(IntStream.range(0, tape.attempts().count()).mapToObj(reasons::why))
                .anyMatch(why -> why.matches(pattern));
    }
}
