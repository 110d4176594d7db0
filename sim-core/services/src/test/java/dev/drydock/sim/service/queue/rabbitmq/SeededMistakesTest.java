package dev.drydock.sim.service.queue.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.service.queue.MistakenQueue;
import dev.drydock.sim.service.queue.QueueLaws;
import dev.drydock.sim.service.queue.QueueParts;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The laws of queues find a broker that is wrong. */
class SeededMistakesTest {
    private static final RabbitMqSpec SPEC = RabbitMqSpec.DEFAULTS.withPrefetch(10);

    private static List<String> brokenLaws(Function<QueueParts, ReadyMessages> queue) {
        return MistakenQueue.brokenLaws(SPEC, parts -> new RabbitMq(parts, SPEC, queue.apply(parts)));
    }

    @Test
    void theCorrectBrokerKeepsAllLaws() {
        assertThat(brokenLaws(parts -> new ReadyMessages(SPEC, parts.ledger().messages()::serial)))
                .isEmpty();
    }

    @Test
    void theMessagesOfAClosedChannelAreForgotten() {
        assertThat(brokenLaws(parts -> new ReadyMessages(SPEC, parts.ledger().messages()::serial) {
                    @Override
                    void restore(int row) {}
                }))
                .containsExactly(QueueLaws.ACCOUNTED, QueueLaws.NOT_LOST);
    }

    @Test
    void theMessagesOfAClosedChannelCountAsAcknowledged() {
        assertThat(brokenLaws(parts -> new ReadyMessages(SPEC, parts.ledger().messages()::serial) {
                    @Override
                    void restore(int row) {
                        parts.ledger().removed(row, "it was acknowledged");
                    }
                }))
                .containsExactly(QueueLaws.NOT_LOST);
    }
}
