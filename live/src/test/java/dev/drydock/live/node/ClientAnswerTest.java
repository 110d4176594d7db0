package dev.drydock.live.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.load.NodeReplies;
import dev.drydock.protocol.Reply;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClientAnswerTest {
    private static Optional<Reply> heard(ClientAnswer answer) {
        return NodeReplies.read(answer.status(), answer.body(), json -> Optional.empty());
    }

    @Test
    void anUnknownOutcomeOfTheProtocolReachesTheClient() {
        assertThat(heard(ClientAnswer.to(Reply.unknown("no lease")))).contains(Reply.unknown("no lease"));
    }

    @Test
    void thatOfTheNodeStillCountsAsNoAnswerSoThatTheClientResends() {
        assertThat(heard(ClientAnswer.unknown("it took too long"))).isEmpty();
    }

    @Test
    void aHaltedNodeRefusesButIsNoSignOfLife() {
        ClientAnswer answer = ClientAnswer.halted("its disk is full");

        assertThat(answer.status()).isEqualTo(503);
        assertThat(answer.body()).asString(StandardCharsets.UTF_8).contains("\"refused\":\"its disk is full\"");
        assertThat(heard(answer)).isEmpty();
    }
}
