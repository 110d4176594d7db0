package dev.drydock.sim.service.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.QueueSpec;
import dev.drydock.sim.service.traffic.KeySource;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessagesTest {
    @Test
    void aRowIsReusedOnlyWhenNothingHoldsIt() {
        Messages messages = new Messages("orders", List.of(Messages.Extra.KEY));
        int row = messages.open(5, 7, false);
        messages.set(row, Messages.Extra.KEY, 9);
        messages.hold(row);
        messages.release(row);

        assertThat(messages.open(6, 0, false)).isNotEqualTo(row);
        assertThat(messages.get(row, Messages.Extra.KEY)).isEqualTo(9);
        messages.release(row);
        assertThat(messages.open(8, 0, false)).isEqualTo(row);
        assertThat(messages.serial(row)).isEqualTo(3);
    }

    @Test
    void theCountOfDeliveriesStopsBeforeItReachesOtherFields() {
        Messages messages = new Messages("orders", List.of());
        int row = messages.open(0, 0, true);
        for (int i = 0; i < 5_000; i++) {
            messages.deliver(row, 0);
        }
        assertThat(messages.deliveries(row)).isEqualTo(4_095);

        messages.release(row);
        assertThat(messages.open(0, 0, false)).isEqualTo(row);
    }

    @Test
    @Tag("simulation")
    void oneMessageBeyondTheLimitStopsTheRunAndNamesTheQueue() {
        Messages messages = new Messages("orders", List.of());
        for (int i = 0; i < QueueSpec.MOST_MESSAGES; i++) {
            messages.open(i, 0, false);
        }

        assertThatThrownBy(() -> messages.open(0, 0, false))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("the queue of orders must hold at most 12,000,000 messages");
    }

    @Test
    void aLongQueueKeepsItsOrderAsItGrowsAndShrinks() {
        IntQueue queue = new IntQueue();
        int added = 0;
        int taken = 0;
        while (taken < 4_000_000) {
            for (int i = added < 4_000_000 ? 4 : 0; i > 0; i--) {
                queue.add(added++);
            }
            if (queue.take() != taken++) {
                break;
            }
        }

        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void theRankOfAKeyFollowsFromItsHash() {
        assertThat(IntStream.of(0, 1, 999, 9_999_999)).allMatch(rank -> KeySource.rank(KeySource.hash(rank)) == rank);
        assertThat(KeySource.rank(new RandomStream(1).nextLong())).isEqualTo(-1);
    }
}
