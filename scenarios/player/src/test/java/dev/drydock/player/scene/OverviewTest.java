package dev.drydock.player.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.own.OwnPlay;
import dev.drydock.scenario.Protocols;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goal: a node that runs is never shown as down, also if its protocol has no roles. */
class OverviewTest {

    @ParameterizedTest
    @CsvSource({"synod, ''", "epaxos, ''", "multi-paxos, follower", "raft, follower"})
    void nodesRunFromTheirStartToTheirCrash(String protocol, String role) {
        OwnPlay play = OwnPlay.open(Protocols.builtIn(), "$ protocol " + protocol + "\n$ group 1\n$ start\n");
        play.perform("crash n1");
        play.perform("start n1");

        List<?> roles = (List<?>) Overview.of(play.tape(), 1_000_000_000).get("roles");
        assertThat(roles.stream().map(span -> (String) ((Map<?, ?>) span).get("role")))
                .containsExactly(role, "down", role);
    }
}
