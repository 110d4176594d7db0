package dev.drydock.live.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class SrvMessagesTest {
    private static final String QUESTION = "03617069" + "0773657276696365" + "06636f6e73756c00" + "00210001";

    /** A record whose name points to the question, with a target that begins with these bytes. */
    private static String srv(String target) {
        return "c00c0021000100000000" + "%04x".formatted(6 + target.length() / 2) + "000100011b64" + target;
    }

    private static List<String> hosts(String flags, int records, String answers) throws IOException {
        return SrvMessages.hosts(HexFormat.of()
                .parseHex("0000" + flags + "0001" + "%04x".formatted(records) + "00000000" + QUESTION + answers));
    }

    @Test
    void aQueryHasOneQuestion() {
        assertThat(HexFormat.of().formatHex(SrvMessages.query("api.service.consul")))
                .isEqualTo("000000000001000000000000" + QUESTION);
    }

    @Test
    void targetsAreReadWithAndWithoutPointers() throws IOException {
        String address = "c00c000100010000000000047f000001";
        assertThat(hosts("8400", 4, srv("027331c018") + address + srv("0373313200") + srv("c00c")))
                .containsExactly("s1", "s12", "api");
    }

    @Test
    void anUnknownNameIsAnEmptyListButAFailureIsNoList() throws IOException {
        assertThat(hosts("8403", 0, "")).isEmpty();
        assertThatThrownBy(() -> hosts("8402", 0, ""))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("code 2");
        assertThatThrownBy(() -> hosts("8400", 2, srv("02733100")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("damaged");
    }
}
