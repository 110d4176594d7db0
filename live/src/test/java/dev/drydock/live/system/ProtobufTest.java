package dev.drydock.live.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.UncheckedIOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufTest {
    @Test
    void unknownFieldsOfEveryTypeAreSkipped() {
        byte[] message =
                HexFormat.of().parseHex("089601" + "110102030405060708" + "1d01020304" + "22026869" + "2801" + "3000");

        assertThat(Protobuf.field(message, 4).orElseThrow()).containsExactly('h', 'i');
        assertThat(Protobuf.isTrue(message, 5)).isTrue();
        assertThat(Protobuf.isTrue(message, 6)).isFalse();
        assertThat(Protobuf.field(message, 7)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"08", "0896", "0a0568", "0affffffffffffffffff01", "0f"})
    void aMalformedMessageIsNoMissingKey(String hex) {
        assertThatThrownBy(() -> Protobuf.field(HexFormat.of().parseHex(hex), 2))
                .isInstanceOf(UncheckedIOException.class);
    }
}
