package dev.drydock.sim.service.queue;

import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.queue.cause.TimeParts;
import java.util.ArrayList;
import java.util.List;

/** One message that has left its first queue. Only such messages have an object of their own. */
final class Journey {
    /** One for each queue that it has entered, in that order. */
    final List<Account> accounts = new ArrayList<>(2);
    /** Its place in the order of publishing in its first queue. */
    final long serial;

    final long key;
    /** The queues that have counted it as a dead letter. */
    final List<Journeys> deadIn = new ArrayList<>(0);

    boolean ended;
    /** Whether a handler has finished a copy of it, perhaps after it was given up. */
    boolean handled;
    /** Number of its copies that have not ended. A consumer that gives a message up and crashes before its commit makes a second. */
    int copies = 1;
    /** How often it has come back to a queue with consumers. */
    int returns;
    /** Where a consumer last gave it up, and why; null if none has. */
    MessageCauses failedIn;

    Reason failedFor;

    /** The message as one queue measures it: from its first arrival there to its end, wherever that is. */
    static final class Account {
        final Journeys queue;
        final long since;
        /** What it costs there, whenever it comes back. */
        final long work;

        final long seed;
        final TimeParts time = new TimeParts();
        boolean hasLeft;

        Account(Journeys queue, long since, long work, long seed) {
            this.queue = queue;
            this.since = since;
            this.work = work;
            this.seed = seed;
        }
    }

    Journey(long serial, long key) {
        this.serial = serial;
        this.key = key;
    }

    boolean isOpen() {
        return !ended;
    }

    /** Returns its account in a queue; null if it has not been there. */
    Account in(Journeys queue) {
        for (Account account : accounts) {
            if (account.queue.equals(queue)) {
                return account;
            }
        }
        return null;
    }
}
