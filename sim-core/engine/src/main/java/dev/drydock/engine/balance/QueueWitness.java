package dev.drydock.engine.balance;

import dev.drydock.engine.server.Condition;

/**
 * Sees everything that happens to the messages of one queue, for tools that step through a run. It must not change anything.
 * Times are in nanoseconds. A message is known by a small number, which is reused when {@link #published} is called with it again.
 */
public interface QueueWitness {

    /**
     * A queue for people.
     *
     * @param broker its system and main settings, such as {@code Kafka, 12 partitions}
     * @param partitions of each topic; 0 in a queue without partitions
     * @param delayed whether messages take time from the broker to a consumer
     */
    record Described(String name, String broker, int topics, int partitions, boolean autoAck, boolean delayed) {

        /** Names a partition that is counted through all topics, such as {@code partition 0 of topic 2}. */
        public String partition(int number) {
            return "partition " + number % partitions + (topics == 1 ? "" : " of topic " + (number / partitions + 1));
        }
    }

    /** What the queue knows of the message in a step, so that a witness need not remember millions of them. */
    interface Facts {
        long serial(int message);

        /** Returns when it was published. */
        long published(int message);

        /** Returns true if it has been delivered more than once. */
        boolean isRedelivered(int message);
    }

    /** Introduces the queue, before anything happens. */
    default void begin(Described queue, Facts facts) {}

    /** There is a new server, with a consumer on each core. Servers are numbered from 0 in this order. */
    default void opened(long now, int cores) {}

    /** The faults of a server may have changed. */
    default void changed(long now, int server, Condition condition) {}

    /** What can happen to the process of a server, and with it to all its consumers. */
    enum Turn {
        /** It starts for the first time, after the beginning of the trial. */
        STARTS("starts"),
        RESTARTS("starts again"),
        CRASHES("crashes"),
        FREEZES("freezes"),
        RESUMES("resumes"),
        CUT_OFF("is cut off from the broker"),
        REACHABLE("can reach the broker again"),
        STOPS("is asked to stop consuming"),
        CONTINUES("is asked to consume again"),
        EXITS("exits");

        private final String words;

        Turn(String words) {
            this.words = words;
        }

        /** Returns what follows the name of the server in a sentence. */
        public String words() {
            return words;
        }
    }

    /** Something has happened to the process of a server. */
    default void turned(long now, int server, Turn turn) {}

    /** This many more messages wait at the consumers of a server; fewer if it is negative. */
    default void prefetched(long now, int server, int change) {}

    /** The consumer on a core is free and looks for work. A poll or a start that follows at this server is its own. */
    default void asks(int server, int core) {}

    /**
     * The number of messages that the broker holds has changed.
     *
     * @param waiting for a delivery
     * @param all ready and unacknowledged ones, or the lag
     */
    default void holds(long now, long waiting, long all) {}

    /**
     * The message that is published next is a dead letter.
     *
     * @param serial its number in the queue that it has left
     * @param since when it was first published; negative if it counts as a new message
     * @param failures how often consumers have passed it on
     */
    default void comesFrom(String queue, long serial, long since, int failures) {}

    /**
     * The dead letter that is reported next goes on, or is dropped.
     *
     * @param target the queue or service that gets it; null if there is none
     * @param why a clause on why it does not go the usual way; empty if it does
     */
    default void goesTo(String target, String why) {}

    /** A message of a retry topic has waited out its delay. */
    default void due(long now, int message) {}

    /** A message is new; serial numbers count from 1. */
    void published(long now, int message, long serial, boolean poisoned);

    /**
     * The broker has stored and confirmed a message.
     *
     * @param partition from 0; -1 in a queue without partitions
     * @param key null if the message has none with a name
     */
    void stored(long now, int message, int partition, long offset, String key);

    /** What can happen to a message. */
    enum Step {
        /** The broker did not accept it. */
        REFUSED,
        /** RabbitMQ has sent it to a consumer. In Kafka, a consumer takes it from its last poll. */
        DELIVERED,
        /** A consumer's handler has started. */
        STARTED,
        DONE,
        /** It was handled successfully, and not for the first time. */
        DONE_AGAIN,
        FAILED,
        /** The handler ended without a result. */
        INTERRUPTED,
        /** It waits for a delivery again. */
        RETURNED,
        /** It had been handled, and the broker no longer has it: usually after an acknowledgement or a commit. */
        ACKNOWLEDGED,
        DEAD_LETTERED,
        LOST
    }

    /**
     * Something has happened to a message.
     *
     * @param server of the consumer; -1 if the broker acted alone
     * @param why a clause, such as {@code its consumer crashed}; empty if there is nothing to add
     */
    void step(long now, int message, Step step, int server, String why);

    /** The handler of a server fails next because its message is poison. */
    default void poisons(int message, int server) {}

    /**
     * An event of the broker or of a consumer.
     *
     * @param server of the consumer that it names; -1 if it names none
     * @param ofExpiry whether it happens because the session of that consumer has expired
     * @param text a clause
     */
    record Notice(Kind kind, int server, boolean ofExpiry, String text) {
        /** What happens. A rebalance also ends when the group is empty. */
        public enum Kind {
            BROKER_DOWN,
            BROKER_BACK,
            REBALANCE_BEGINS,
            REBALANCE_ENDS,
            CHANNEL_CLOSED,
            POISON_CRASH,
            OTHER
        }
    }

    /** Something has happened to the broker or to a consumer, such as a rebalance. */
    void remark(long now, Notice notice);
}
