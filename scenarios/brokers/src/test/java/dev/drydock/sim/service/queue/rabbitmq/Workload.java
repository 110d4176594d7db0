package dev.drydock.sim.service.queue.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.live.service.HangGuard;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.queue.ModelBroker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** The same messages for the model and for a real broker. Both methods return the mean nanoseconds from publishing to done. */
record Workload(List<Arrival> arrivals) {
    /** When a message is published, and how long its handler takes. */
    record Arrival(long atNanos, long workNanos) {}

    /** Draws Poisson arrivals with exponential work. */
    static Workload poisson(double perSecond, Duration work, int count) {
        RandomStream random = new Simulation(1).stream("workload");
        List<Arrival> arrivals = new ArrayList<>();
        long at = 0;
        for (int i = 0; i < count; i++) {
            at += Distribution.exponential(1e9 / perSecond).sample(random);
            arrivals.add(new Arrival(
                    at, Distribution.exponential((double) work.toNanos()).sample(random)));
        }
        return new Workload(arrivals);
    }

    double simulate(RabbitMqSpec spec, int consumers) {
        ModelBroker queue = new ModelBroker(spec, consumers, 1);
        IntStream.range(0, consumers).forEach(queue::start);
        for (Arrival arrival : arrivals) {
            queue.simulation.runUntil(arrival.atNanos);
            queue.publish(0, Duration.ofNanos(arrival.workNanos));
        }
        queue.pass(Duration.ofMinutes(10));
        return queue.events(Step.DONE).stream()
                .mapToLong(event -> event.nanos() - arrivals.get(event.message().number() - 1).atNanos)
                .average()
                .orElseThrow();
    }

    double measure(RabbitMqServer server, int prefetch, int consumers) throws IOException, TimeoutException {
        List<Long> times = new CopyOnWriteArrayList<>();
        try (ExecutorService handlers = Executors.newCachedThreadPool();
                Connection connection = server.factory().newConnection(handlers)) {
            Channel publisher = connection.createChannel();
            String name = server.declare(publisher, Map.of());
            long start = System.nanoTime() + Duration.ofSeconds(1).toNanos();
            for (int i = 0; i < consumers; i++) {
                Channel channel = connection.createChannel();
                channel.basicQos(prefetch);
                channel.basicConsume(
                        name,
                        false,
                        (tag, message) -> {
                            Arrival arrival = arrivals.get(
                                    ByteBuffer.wrap(message.getBody()).getInt());
                            sleepUntil(System.nanoTime() + arrival.workNanos);
                            long done = System.nanoTime();
                            channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
                            times.add(done - start - arrival.atNanos);
                        },
                        tag -> {});
            }
            for (int i = 0; i < arrivals.size(); i++) {
                sleepUntil(start + arrivals.get(i).atNanos);
                publisher.basicPublish(
                        "",
                        name,
                        null,
                        ByteBuffer.allocate(Integer.BYTES).putInt(i).array());
            }
            HangGuard.await("all messages to be done", () -> times.size() == arrivals.size());
        }
        return times.stream().mapToLong(Long::longValue).average().orElseThrow();
    }

    private static void sleepUntil(long nanos) {
        while (System.nanoTime() - nanos < 0) {
            LockSupport.parkNanos(nanos - System.nanoTime());
        }
    }
}
