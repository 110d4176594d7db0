package dev.drydock.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.WrittenValue;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LargeValueTest {

    private static Sessions holding(String value) {
        Sessions sessions = new Sessions(new KeyValueStore(), 4);
        sessions.apply(new ClientRequest(new RequestId(1, 1), new KeyValueCommand.Put("a", value)));
        sessions.apply(new ClientRequest(new RequestId(1, 2), new KeyValueCommand.Put("b", value)));
        return sessions;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 256, 257, 8191, 8192, 65_536, 1 << 20})
    void countsAsTheValueInFull(int size) {
        String full = WrittenValue.of(17, 3, size);
        String kept = WrittenValue.kept(17, 3, size);

        assertThat(kept).isEqualTo(size <= 256 ? full : "17:3...(" + size + ")");
        assertThat(LargeValue.hashInFull(kept)).isEqualTo(full.hashCode());
        assertThat(new KeyValueCommand.Put("k", kept).bytes()).isEqualTo(1 + full.length());
        assertThat(new KeyValueCommand.Cas("k", kept, kept).bytes()).isEqualTo(1 + 2 * full.length());
        assertThat(new KeyValueResult.Found(Optional.of(kept)).bytes()).isEqualTo(full.length());
        assertThat(holding(kept).snapshot().size())
                .isEqualTo(holding(full).snapshot().size());
        assertThat(WrittenValue.brief(kept)).isEqualTo("17:3");
        assertThat(CommandText.of(new KeyValueCommand.Put("k", kept))).isEqualTo("k=17:3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ")", "(4096)", "a..(4096)", "a...()", "a...(256)", "a...(4x96)", "a...(12345678)"})
    void otherTextsAreWhatTheySay(String text) {
        assertThat(LargeValue.size(text)).isEqualTo(text.length());
        assertThat(LargeValue.token(text)).isEqualTo(text);
    }

    @Test
    void aSnapshotIsSentInChunksAndRestoredWithoutHoldingTheDots() {
        String value = LargeValue.of("17:3", 65_536);
        Bytes snapshot = holding(value).snapshot();
        Bytes received = Bytes.EMPTY;
        for (int from = 0; from < snapshot.size(); from += 30) {
            received = received.plus(snapshot.slice(from, Math.min(snapshot.size(), from + 30)));
        }
        Sessions restored = new Sessions(new KeyValueStore(), 4);
        restored.restore(received);

        assertThat(received).isEqualTo(snapshot);
        assertThat(received.stored()).isLessThan(100);
        assertThat(restored.read(new ClientRequest(new RequestId(2, 1), new KeyValueCommand.Get("b"))))
                .isEqualTo(new KeyValueResult.Found(Optional.of(value)));
    }

    @Test
    void zerosThatTakeNoMemoryAreLikeAnyOthers() {
        Bytes sparse = Bytes.of((byte) 7).plusZeros(3);
        Bytes dense = Bytes.of(new byte[] {7, 0, 0, 0});

        assertThat(sparse).isEqualTo(dense).hasSameHashCodeAs(dense).isNotEqualTo(Bytes.of(new byte[] {7, 0, 1, 0}));
        assertThat(Bytes.concat(List.of(sparse, sparse)).toArray()).containsExactly(7, 0, 0, 0, 7, 0, 0, 0);
        assertThat(new Packer().bytes(sparse).number(1).packed())
                .isEqualTo(new Packer().bytes(dense).number(1).packed());
        assertThat(sparse.at(3)).isZero();
        assertThatThrownBy(() -> sparse.at(4)).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void aSnapshotBeyondItsLimitIsRefused() {
        KeyValueStore store = new KeyValueStore();
        for (int key = 0; key < 2_100; key++) {
            store.apply(new KeyValueCommand.Put("k" + key, LargeValue.of("1:1", 1 << 20)));
        }

        assertThatThrownBy(store::snapshot)
                .isInstanceOf(InputException.class)
                .hasMessageContaining("workload.valueSize");
    }
}
