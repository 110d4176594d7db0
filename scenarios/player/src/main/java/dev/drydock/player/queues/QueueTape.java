package dev.drydock.player.queues;

import dev.drydock.engine.balance.QueueWitness;
import dev.drydock.engine.server.Condition;
import dev.drydock.player.queues.Notables.Kind;
import dev.drydock.player.services.FaultText;
import dev.drydock.protocol.Described;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * Records one queue. Its length, its servers, its landmarks and which messages are notable cover the whole trial. Ways are kept only for
 * a range of messages.
 */
final class QueueTape implements QueueWitness {
    /** Most servers whose messages over time are recorded. */
    static final int MOST_LANES = 500;

    final List<Server> servers = new ArrayList<>();
    final List<Way> ways = new ArrayList<>();
    final Notables notables = new Notables();
    final BrokerEvents events = new BrokerEvents();
    final ProcessEvents processes = new ProcessEvents();
    final Levels.Curve length;
    Described described;

    private final MessageTape tape;
    private Facts facts;
    /** Number of the first message whose way is kept; 0 until one is published. */
    private int first;

    private int room;
    private long waiting;
    private boolean hasStarted;
    /** Whether a message was published exactly at the moment of interest, as in a link to a slow one. */
    boolean hasExact;
    /** That message; or else, by that moment, the one that a handler started last, or else the one that was published last. */
    private int current;
    /** The message whose dead letter is published here next; null if there is none. */
    private Way.Origin origin;
    /** Where the next dead letter goes; null if the queue discards them. */
    private Way.Onward onward;

    /** One server and its consumers. */
    static final class Server {
        final long opened;
        /** Null if there are too many servers. */
        final Levels.Curve holds;
        /** By core: the time of its last poll, and the number of messages in it. */
        private final long[] polled;

        private final int[] batch;
        /** The core that looked for work last. */
        private int asking;

        private int prefetched;
        private int handling;
        private Condition condition = Condition.WELL;
        /** Whether it is down without a fault, after poison. */
        private boolean poisoned;
        /** The first poison message that has failed in its process; 0 if none has. */
        private long poison;
        /** When poison last crashed it; -1 if it never has. */
        private long poisonedAt = -1;
        /** The last event of its process; null if there was none. */
        private Turn last;

        Server(long opened, int cores, Levels.Curve holds) {
            this.opened = opened;
            this.holds = holds;
            this.polled = new long[cores];
            this.batch = new int[cores];
        }

        int cores() {
            return batch.length;
        }

        private void change(long now, int morePrefetched, int moreHandling) {
            prefetched += morePrefetched;
            handling += moreHandling;
            if (holds != null) {
                holds.set(now, prefetched, handling);
            }
        }
    }

    QueueTape(MessageTape tape) {
        this.tape = tape;
        this.length = tape.levels.add(0);
    }

    @Override
    public void begin(Described queue, Facts known) {
        described = queue;
        facts = known;
    }

    @Override
    public void opened(long now, int cores) {
        servers.add(new Server(now, cores, servers.size() < MOST_LANES ? tape.levels.add(now) : null));
    }

    @Override
    public void changed(long now, int server, Condition condition) {
        servers.get(server).condition = condition;
        noteFaults(now, server);
    }

    private void noteFaults(long now, int server) {
        Server at = servers.get(server);
        events.fault(now, server, at.poisoned && !at.condition.down() ? "down" : FaultText.of(at.condition));
    }

    @Override
    public void turned(long now, int server, Turn turn) {
        Server at = servers.get(server);
        long poison = turn == Turn.CRASHES && at.poisonedAt == now ? at.poison : 0;
        processes.add(new ProcessEvents.Event(now, events.all().size(), server, turn, poison));
        at.last = turn;
        if (turn == Turn.CRASHES || turn == Turn.RESTARTS) {
            at.poison = 0;
            at.poisoned = turn == Turn.CRASHES && !at.condition.down();
            noteFaults(now, server);
        }
    }

    @Override
    public void asks(int server, int core) {
        servers.get(server).asking = core;
    }

    @Override
    public void prefetched(long now, int server, int change) {
        Server at = servers.get(server);
        at.change(now, change, 0);
        if (change > 0) {
            at.polled[at.asking] = now;
            at.batch[at.asking] = change;
        }
    }

    @Override
    public void holds(long now, long ready, long all) {
        waiting = ready;
        length.set(now, (int) ready, (int) (all - ready));
    }

    @Override
    public void comesFrom(String queue, long serial, long since, int failures) {
        if (serial <= MessageName.MOST && notables.published() < MessageName.MOST) {
            origin = new Way.Origin(new MessageName(queue, (int) serial), since, failures);
            QueueTape source = tape.named(queue);
            Way before = source == null ? null : source.way(serial);
            if (before != null) {
                before.onward.getLast().number = notables.published() + 1;
            }
        }
    }

    @Override
    public void goesTo(String target, String why) {
        onward = new Way.Onward(target, why);
    }

    @Override
    public void due(long now, int message) {
        Way way = way(facts.serial(message));
        if (way != null) {
            way.due = now;
        }
    }

    @Override
    public void published(long now, int message, long serial, boolean poisoned) {
        if (first == 0) {
            room = tape.room();
            first = Math.max(1, tape.focus(this) - room / 2);
        }
        if (serial <= MessageName.MOST) {
            int number = (int) serial;
            notables.publish();
            if (poisoned) {
                notables.mark(Kind.POISON, number);
            }
            hasExact |= now == tape.moment && now > 0;
            if (now <= tape.moment && (hasExact || !hasStarted)) {
                current = number;
            }
            if (number >= first && ways.size() < room) {
                ways.add(new Way(now, poisoned, origin));
            }
        }
        origin = null;
    }

    @Override
    public void stored(long now, int message, int partition, long offset, String key) {
        Way way = way(facts.serial(message));
        if (way != null) {
            way.stored = new Way.Stored(now, partition, offset, key, waiting - 1);
        }
    }

    @Override
    public void step(long now, int message, Step step, int server, String why) {
        if (step == Step.STARTED || Way.endsHandler(step)) {
            servers.get(server).change(now, 0, step == Step.STARTED ? 1 : -1);
        }
        long serial = facts.serial(message);
        if (serial > MessageName.MOST) {
            return;
        }
        int number = (int) serial;
        note(now, message, number, step);
        Way way = way(number);
        if (way == null) {
            return;
        }
        long time = now;
        int detail = step == Step.STARTED ? servers.get(server).asking : way.onward.size();
        if (step == Step.DEAD_LETTERED) {
            way.onward.add(onward == null ? new Way.Onward(null, "") : onward);
        }
        if (step == Step.DELIVERED) {
            way.deliveries++;
            Server at = servers.get(server);
            time = isLog() ? at.polled[at.asking] : now;
            detail = isLog() ? at.batch[at.asking] : at.prefetched + at.handling;
        }
        tape.add(way, new Way.Entry(time, step, server, way.deliveries, detail, why));
    }

    private void note(long now, int message, int number, Step step) {
        if (Way.ends(step)) {
            notables.ended(number);
        }
        switch (step) {
            case DELIVERED -> {
                if (facts.isRedelivered(message)) {
                    notables.mark(Kind.REDELIVERED, number);
                }
            }
            case STARTED -> {
                if (now <= tape.moment && !hasExact) {
                    hasStarted = true;
                    current = number;
                }
            }
            case DONE -> notables.done(number, now - facts.published(message));
            case DONE_AGAIN -> notables.mark(Kind.DUPLICATE, number);
            case DEAD_LETTERED -> notables.mark(Kind.DEAD_LETTER, number);
            case LOST -> notables.mark(Kind.LOST, number);
            case REFUSED -> notables.mark(Kind.REFUSED, number);
            case FAILED, INTERRUPTED, RETURNED, ACKNOWLEDGED -> {}
        }
    }

    @Override
    public void poisons(int message, int server) {
        if (servers.get(server).poison == 0) {
            servers.get(server).poison = facts.serial(message);
        }
    }

    @Override
    public void remark(long now, Notice notice) {
        if (notice.kind() == Notice.Kind.POISON_CRASH) {
            servers.get(notice.server()).poisonedAt = now;
        }
        boolean earlier = notice.ofExpiry() && servers.get(notice.server()).last == Turn.RESTARTS;
        events.remark(now, notice, notice.text() + (earlier ? " (that of its previous process)" : ""));
    }

    /** Returns true if the queue has partitions, from which consumers poll. */
    boolean isLog() {
        return described.partitions() > 0;
    }

    /** Returns the way of a message; null if it is not kept. */
    Way way(long number) {
        return number >= first && number < first + ways.size() ? ways.get((int) (number - first)) : null;
    }

    /** Returns the number of the first message in {@link #ways}. */
    int first() {
        return first;
    }

    /** Returns the message nearest to the moment of interest; 0 if there was none yet. */
    int current() {
        return current;
    }

    /** Names the consumer on a core, as remarks do; the server alone if the core is negative or its only one. */
    String consumer(int server, int core) {
        return ServerSpec.name(server) + (core < 0 || servers.get(server).cores() == 1 ? "" : "/" + (core + 1));
    }
}
