package dev.drydock.player.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.balance.Decision;
import dev.drydock.engine.balance.ServiceWitness.Described;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    private final ServiceTape tape = new ServiceTape();
    private final Decision decision = new Decision();

    @BeforeEach
    void tenServers() {
        tape.service(0, new Described("api", 1, "mine", "a policy of a plug-in"));
        for (int server = 0; server < 10; server++) {
            tape.opened(0, 0, server, 1);
        }
        decision.begin();
    }

    private String why(int chosen) {
        return new Reasons(tape).why(decide(chosen));
    }

    private int decide(int chosen) {
        decision.choose(chosen);
        tape.arrived(0, 0, 0, 0);
        tape.decided(0, 0, 0, decision);
        return tape.requests().lastAttempt(tape.requests().count() - 1);
    }

    @Test
    void namesTheServersThatWereLookedAtAndTheRule() {
        decision.read(2, 4, "requests");
        decision.read(6, 1, "requests");
        decision.explain("took the shorter queue (power of two choices, Mitzenmacher 2001)");

        assertThat(why(6))
                .isEqualTo("looked at s3 (4 requests) and s7 (1 request) and took the shorter queue"
                        + " (power of two choices, Mitzenmacher 2001)");
    }

    @Test
    void comparesWhatAPolicyReadThatDoesNotExplainItself() {
        decision.read(2, 4, "requests");
        decision.read(6, 2, "requests");

        assertThat(why(6)).isEqualTo("looked at s3 (4 requests) and s7 (2 requests) and took s7, the lowest");
    }

    @Test
    void claimsNothingAboutAChoiceThatItCannotExplain() {
        assertThat(why(6)).isEqualTo("took s7, and its policy does not say why");
        decision.begin();
        decision.read(2, 4, "requests");
        decision.read(6, 2, "requests");

        assertThat(why(2)).isEqualTo("looked at s3 (4 requests) and s7 (2 requests) and took s3");
        assertThat(why(8)).isEqualTo("looked at s3 (4 requests) and s7 (2 requests) and took s9");
    }

    @Test
    void ofManyServersKeepsTheChosenTheLowestAndTheHighest() {
        for (int server = 0; server < 10; server++) {
            decision.read(server, (server * 7) % 10 + 1, "requests");
        }
        decision.explain("took the shortest queue");
        int attempt = decide(0);

        assertThat(tape.attempts().firstLook(attempt + 1) - tape.attempts().firstLook(attempt))
                .isEqualTo(Looks.MOST);
        assertThat(new Reasons(tape).why(attempt))
                .isEqualTo("looked at 10 servers, from s1 (1 request) to s8 (10 requests),"
                        + " and took the shortest queue: s1");
    }

    @Test
    void whatAPolicyShowsReplacesWhatItRead() {
        decision.show(2, 12.34, "ms on average");
        decision.read(2, 4, "requests");
        decision.explain("took the fastest one");

        assertThat(why(2)).isEqualTo("looked at s3 (12.3 ms on average) and took the fastest one");
    }

    @Test
    void saysInHindsightWhatWasNotTrue() {
        decision.read(2, 4, "requests");
        decision.read(6, 2, "requests");
        decision.requests(0, 4);
        decision.requests(1, 9);

        assertThat(new Reasons(tape).hindsight(decide(6)))
                .isEqualTo("Its information was old: s7 really had 9 requests, not 2."
                        + " s3 would have been the shorter queue.");
        decision.requests(1, 2);
        assertThat(new Reasons(tape).hindsight(decide(6))).isNull();
    }

    @Test
    void thereMayBeNoServer() {
        assertThat(why(-1)).isEqualTo("found no server that it may use");
    }
}
