package dev.drydock.live.wire;

import dev.drydock.check.schedule.contract.ContractCheck;
import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.check.schedule.contract.ProtocolContract.RoundTrip;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Every protocol works if all that its nodes send and persist is encoded and decoded. */
class CodecContractTest {

    @TestFactory
    @Tag("simulation")
    Stream<DynamicTest> messagesAndRecordsSurviveTheCodec() {
        return Protocols.all().stream()
                .map(provider -> DynamicTest.dynamicTest(
                        provider.name(), () -> check(provider).run()));
    }

    private static <S, M extends Message, O extends Record> ContractCheck check(ProtocolProvider<S, M, O> provider) {
        ProtocolCodecs<M> codecs = ProtocolCodecs.of(provider);
        return new ProtocolContract<>(provider)
                .withSchedules(12)
                .throughCodec(roundTrip(codecs.messages()), roundTrip(codecs.records()));
    }

    private static <T> RoundTrip<T> roundTrip(Codec<T> codec) {
        return value -> codec.decode(ByteBuffer.wrap(codec.encode(value)));
    }
}
