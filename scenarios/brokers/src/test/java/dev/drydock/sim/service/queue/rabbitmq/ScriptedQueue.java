package dev.drydock.sim.service.queue.rabbitmq;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;

/** A queue, simulated or real, whose consumers act only when a test says so. Messages count from 1, and consumers from 0. */
interface ScriptedQueue {
    /** Publishes this number of messages, and returns those that the broker refused. */
    List<Integer> publish(int count);

    /** Publishes a message with its own time to live. */
    void publishExpiring(Duration ttl);

    /** Connects a new consumer, and returns its number. */
    int subscribe();

    /** Acknowledges the oldest message that a consumer has not answered. */
    void ack(int consumer);

    /** Rejects the oldest message that a consumer has not answered. */
    void reject(int consumer);

    /** Ends a consumer's subscription; it can still answer its messages. */
    void cancel(int consumer);

    /** Closes a consumer's connection. */
    void close(int consumer);

    void pass(Duration time);

    /** Returns the time from the creation of the queue until a message became a dead letter. */
    Duration deadAfter(int message);

    /** Returns the state once the broker has done all that follows from the steps so far. */
    State state();

    /**
     * What clients can see of a queue.
     *
     * @param delivered by consumer: its messages in order, with a star for each that is marked as redelivered
     * @param dead the reason of each dead letter
     */
    record State(int ready, List<List<String>> delivered, SortedMap<Integer, String> dead) {
        /** Returns the messages of a consumer, such as {@code 1* 3* 6}. */
        String of(int consumer) {
            return String.join(" ", delivered.get(consumer));
        }
    }
}
