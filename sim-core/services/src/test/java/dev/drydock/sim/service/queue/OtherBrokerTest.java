package dev.drydock.sim.service.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.course.Recording;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.rabbitmq.RabbitMqSpec;
import dev.drydock.sim.service.server.SimServer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A broker that reports only the steps of its messages still gets causes. */
class OtherBrokerTest {

    /** Gives each free consumer the oldest message, and takes it back if the consumer dies. */
    private static final class Plain extends Broker {
        private final QueueParts queue;
        private final ArrayDeque<Integer> ready = new ArrayDeque<>();
        private final List<Worker> workers = new ArrayList<>();

        Plain(QueueParts parts) {
            super(parts);
            this.queue = parts;
        }

        @Override
        protected void publish(int row, long key) {
            queue.ledger().stored(row, -1, 0, null);
            ready.add(row);
            workers.forEach(Worker::wake);
        }

        @Override
        protected Consumer consumer(SimServer server, int core) {
            workers.add(new Worker(server, core));
            return workers.getLast();
        }

        @Override
        protected void goesDown() {}

        @Override
        protected void comesUp() {}

        @Override
        protected IntStream held() {
            return Stream.concat(workers.stream().map(worker -> worker.taken), ready.stream())
                    .mapToInt(row -> row)
                    .filter(row -> row >= 0);
        }

        private final class Worker extends Consumer {
            private int taken = -1;

            Worker(SimServer server, int core) {
                super(queue, server, core);
            }

            @Override
            protected void starts() {}

            @Override
            protected void proceed() {
                if (!ready.isEmpty()) {
                    taken = ready.poll();
                    ledger.delivered(taken, server().number());
                    process(taken, -1);
                }
            }

            @Override
            protected void handled(int message, Outcome how) {
                ledger.removed(message, "it was done");
                taken = -1;
            }

            @Override
            protected void closes() {}

            @Override
            protected void dies(boolean silently) {
                ledger.returned(taken, server().number(), "its consumer is gone");
                ready.addFirst(taken);
                taken = -1;
            }

            @Override
            protected void freezes(boolean now) {}
        }
    }

    /** Of the 300 messages a second, each consumer handles 100. So the crash explains 900 of those that are left, and the load 1,000. */
    @Test
    void aCrashAndTooMuchLoadAreToldApart() {
        Plain broker = (Plain) MistakenQueue.run(RabbitMqSpec.DEFAULTS, Plain::new);
        MessageCauses causes = broker.queue.ledger().causes();
        Recording recording = new Recording();

        causes.record("", true, broker.rules(new QueueRules.Trial(broker.queue.spec(), causes, 1, null)), recording);

        assertThat(recording.causes())
                .extracting(count -> count.measure() + " " + count.cause().name() + " " + (count.count() + 150) / 300)
                .containsExactlyInAnyOrder(
                        "unfinished consumer-crashed 3",
                        "unfinished busy-consumers 3",
                        "redelivered consumer-crashed 0");
    }
}
