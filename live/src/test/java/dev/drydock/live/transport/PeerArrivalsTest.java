package dev.drydock.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.transport.TestMessage.Say;
import dev.drydock.live.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerArrivalsTest {
    private final List<Long> heard = Collections.synchronizedList(new ArrayList<>());
    private final PeerArrivals<TestMessage> arrivals =
            new PeerArrivals<>(1, 2, Nodes.CODEC, (from, message) -> heard.add(((Say) message).number()));

    private static ByteBuffer say(long number) {
        return ByteBuffer.wrap(Nodes.CODEC.encode(Say.of(number)));
    }

    @Test
    void aHeldMessageIsLostOnlyIfItsLinkIsCutWhenItIsDue() throws MalformedException {
        arrivals.early(System.nanoTime(), say(1));
        arrivals.cut(true);
        arrivals.early(System.nanoTime(), say(2));
        arrivals.cut(false);
        arrivals.early(System.nanoTime(), say(3));
        arrivals.message(System.nanoTime(), say(4));

        assertThat(heard).containsExactly(1L, 3L, 4L);
        assertThat(arrivals.oneWay().sampled().count()).isEqualTo(1);
    }

    @Test
    void heldMessagesAreLimited() throws MalformedException {
        long due = System.nanoTime();
        synchronized (arrivals) {
            for (int number = 0; number < DelayQueue.MOST_MESSAGES + 10; number++) {
                arrivals.early(due, say(number));
            }
            arrivals.cut(false);
        }

        assertThat(heard).hasSize(DelayQueue.MOST_MESSAGES);
    }
}
