package dev.drydock.player.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.RequestId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RecordTextTest {
    private record Ping() {}

    private record Append(int term, Object body) {}

    private static String text(Object body) {
        return RecordText.of(new Append(2, body).toString());
    }

    private static ClientRequest request(Command command) {
        return new ClientRequest(new RequestId(7, 1), command);
    }

    @Test
    void recordsLoseTheirJavaForm() {
        assertThat(text(new Ping())).isEqualTo("Append term=2 body=Ping");
        assertThat(text(Optional.of(new Append(1, Optional.empty())))).endsWith("body=(Append term=1 body=none)");
        assertThat(text(new TreeMap<>(Map.of("a", 1, "b", 2)))).endsWith("body={a=1, b=2}");
        assertThat(text(List.of(
                        request(new KeyValueCommand.Put("k", "7:1....")),
                        request(new KeyValueCommand.Get("k")),
                        request(new KeyValueCommand.Cas("k", "a", "b")))))
                .endsWith("body=[(write k=7:1), (read k), (compare-and-set k from a to b)]");
    }

    @Test
    void otherTextsStay() {
        for (String text : List.of("Accept 1.2 [x=1, y=2]", "Log[1, 2]", "[]", "a]", "Cut[term=1", "{\"a\":[{}]}")) {
            assertThat(RecordText.of(text)).isEqualTo(text);
        }
    }
}
