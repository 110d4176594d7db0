package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.QueueWitness.Notice;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Outcome;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.Consumer;
import dev.drydock.sim.service.queue.cause.Lane;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.server.SimServer;

/**
 * The loop of a Kafka client: poll, handle each message, poll again. After a failure it seeks back to the message that failed, as Spring's
 * error handler does, and may have to wait for a {@link ParkedFetch}. A consumer that has been removed from its group does not know it, and finishes what it polled.
 */
final class KafkaConsumer extends Consumer {
    private static final long NONE = -1;
    /** Without a limit on attempts, a message that fails more often in a row would be waiting however soon it was tried again. */
    private static final int CHANCE_FAILURES = 2;

    private final Kafka kafka;
    private final KafkaSpec spec;
    private final Simulation simulation;
    private final Batch batch = new Batch();
    /** Set while it waits for the broker, or backs off. */
    private final Timer pause;

    private final Timer autoCommit;
    private final Timer pollTimeout;
    /** Whether {@link #pause} and {@link #autoCommit} are set. In a large group, asking the timers misses the processor's cache. */
    private boolean paused;

    private boolean awaitsCommit;
    /** Null before it has joined. */
    private Member member;

    private Partition current;
    private long nextCommit;
    /** By when it must poll again; {@link #NONE} while it is inside a poll. */
    private long pollDeadline = NONE;
    /** Whether the timer for that deadline is set. */
    private boolean watching;
    /** The time in which the messages of the last poll came from the broker. */
    private long travel;
    /** Whether the last poll found nothing, so that nothing has been fetched ahead. */
    private boolean idle;
    /** Whether the time for a poll ran out while it was frozen. */
    private boolean overdue;
    /** Number of messages of the last poll. */
    private int polled;
    /** Whether its back-off will end after the deadline of a poll that was in time until then. */
    private boolean backsOffTooLong;
    /** Why it was removed from its group; {@link Reason#REBALANCE} if it was not. */
    private Reason removedFor = Reason.REBALANCE;

    /** Whether a later consumer has joined under its name, so that it takes no part until it restarts. */
    boolean fenced;

    KafkaConsumer(Kafka kafka, SimServer server, int core) {
        super(kafka.parts, server, core);
        this.kafka = kafka;
        this.spec = kafka.spec;
        this.simulation = parts.simulation();
        this.pause = simulation.timer(() -> {
            paused = false;
            wake();
        });
        this.autoCommit = simulation.timer(() -> {
            awaitsCommit = false;
            wake();
        });
        this.pollTimeout = simulation.timer(this::watchDeadline);
    }

    @Override
    protected void starts() {
        long interval = spec.autoCommitIntervalNanos();
        nextCommit =
                simulation.now() + (simulation.now() == 0 ? 1 + parts.random().nextLong(interval) : interval);
        idle = true;
        fenced = false;
        removedFor = Reason.REBALANCE;
    }

    /** Lets the interval of automatic commits count from now, as after a classic rebalance. */
    void restartAutoCommit() {
        if (simulation.now() > 0) {
            nextCommit = simulation.now() + spec.autoCommitIntervalNanos();
        }
    }

    @Override
    protected void proceed() {
        if (batch.isEmpty() && !paused) {
            poll();
        }
        if (!batch.isEmpty() && !paused && hasArrived(batch.row())) {
            int row = batch.row();
            hangs(server().condition().stalled());
            current = kafka.partition(batch.take());
            server().prefetched(-1);
            ledger.delivered(row, server().number());
            if (!isMember()) {
                causes.blame(row, removedFor, 0);
            }
            process(row, current.number);
            ledger.messages().release(row);
        }
    }

    /** Returns true if a message has had the time to travel from the broker, and otherwise waits for that. */
    private boolean hasArrived(int row) {
        long left = ledger.messages().published(row) + travel - simulation.now();
        if (left > 0) {
            pause(left);
        }
        return left <= 0;
    }

    private void pause(long nanos) {
        paused = true;
        pause.arm(nanos);
    }

    private void hangs(boolean now) {
        if (isMember()) {
            member.hangs(now);
        }
    }

    private void poll() {
        notePoll();
        batch.clear();
        backsOffTooLong = false;
        pollDeadline = NONE;
        if (kafka.isDown()) {
            kafka.group.awaitBroker(this);
            return;
        }
        if (!isMember()) {
            member = kafka.group.join(this, removedFor);
            if (member == null) {
                return;
            }
        }
        commit();
        if (paused) {
            return;
        }
        if (member.told || member.stage() != Member.Stage.STABLE) {
            kafka.group.polls(member);
        }
        member.fetch(spec.maxPollRecords(), batch);
        if (batch.isEmpty()) {
            idle = true;
            if (member.hasUncommitted() && commitsAutomatically() && !awaitsCommit) {
                awaitsCommit = true;
                autoCommit.arm(nextCommit - simulation.now());
            }
            return;
        }
        polled = batch.size();
        server().prefetched(polled);
        pollDeadline = simulation.now() + spec.maxPollIntervalNanos();
        if (!watching) {
            watchDeadline();
        }
        travel = parts.latency().oneWay();
        if (idle && travel > 0) {
            pause(travel);
        }
        idle = false;
    }

    /** Notes how long the present poll has taken, if that is too long. */
    private void notePoll() {
        if (pollDeadline != NONE && simulation.now() >= pollDeadline && removedFor == Reason.LONG_POLL) {
            causes.durations().overran(simulation.now() - pollDeadline + spec.maxPollIntervalNanos(), polled);
        }
    }

    /** Returns why one of its memberships has not polled in time. */
    Reason lateness(Member late) {
        if (late.trouble() != null) {
            return late.trouble();
        }
        return backsOffTooLong ? Reason.BACK_OFF : isStuckInCalls() ? Reason.CALLS : Reason.LONG_POLL;
    }

    /** Notes that the group has removed one of its memberships. */
    void removed(Member removed, Reason why) {
        if (removed.equals(member)) {
            removedFor = why;
            notePoll();
        }
    }

    /** Notes that it has given up one of its memberships without leaving the group. */
    void lapsed(Member lapsed, Reason why) {
        removed(lapsed, why);
        member = lapsed.equals(member) ? null : member;
    }

    @Override
    public long prefetchOwn() {
        return super.prefetchOwn() + travel + batch.size();
    }

    /** Reads where the next poll puts its messages; see {@link KafkaPrefetcher}. */
    long prefetchPoll() {
        return batch.prefetch();
    }

    @Override
    protected long prefetchClient() {
        return current.prefetch() + (member == null ? 0 : member.prefetch());
    }

    @Override
    protected Lane lane() {
        return current.lane;
    }

    @Override
    protected void loses(Reason why, long nanos) {
        if (member != null) {
            member.loses(why, nanos);
        }
    }

    @Override
    protected Reason crowding() {
        return isMember() ? member.crowding() : null;
    }

    private boolean isMember() {
        return member != null && member.active;
    }

    /** The client makes no automatic commit during a rebalance, not even for the partitions that it then gives up. */
    private boolean commitsAutomatically() {
        return spec.enableAutoCommit() && member.stage() == Member.Stage.STABLE;
    }

    private void commit() {
        long late = simulation.now() - nextCommit;
        if (commitsAutomatically() && late >= 0) {
            member.commit();
            // An idle consumer is inside poll, where it commits on time.
            nextCommit = simulation.now()
                    + spec.autoCommitIntervalNanos()
                    - (idle ? late % spec.autoCommitIntervalNanos() : 0);
        } else if (!spec.enableAutoCommit() && member.hasUncommitted()) {
            member.commit();
            if (!parts.latency().isNone()) {
                pause(parts.latency().roundTrip());
            }
        }
    }

    @Override
    protected void handled(int message, Outcome how) {
        hangs(false);
        if (how != Outcome.DONE) {
            recover(message);
        } else if (isMember()) {
            member.advance(current);
        }
    }

    /** Gives up a message that has failed, or goes back to it. */
    private void recover(int message) {
        if (!isMember()) {
            causes.blame(message, removedFor, 0);
            dropRest();
        } else if ((spec.maxAttempts().isPresent() || ledger.retriesElsewhere())
                && ++current.failures >= spec.maxAttempts().orElse(1)) {
            ledger.rejected(
                    message,
                    current.number,
                    "its consumer gave up after " + CountText.grouped(current.failures, "attempt"));
            member.advance(current);
            if (!batch.isEmpty() && member.ahead.isParked()) {
                // It goes back to the rest of the poll too.
                dropRest();
                member.seekBack(current);
                member.ahead.sought(Reason.FETCH);
            }
        } else {
            boolean ends = spec.maxAttempts().isPresent()
                    || (++current.failures <= CHANCE_FAILURES && causes.blamed(message) != Reason.POISON);
            backsOffTooLong = simulation.now() + spec.backOffNanos() >= pollDeadline;
            Reason why = backsOffTooLong ? Reason.BACK_OFF : causes.blamed(message);
            causes.blame(message, why, 0);
            current.fails(why);
            loses(why, spec.backOffNanos());
            ledger.returned(message, server().number(), "its consumer tries it again");
            dropRest();
            member.seekBack(current);
            member.ahead.sought(ends ? Reason.FETCH : why);
            pause(spec.backOffNanos());
        }
    }

    /** Forgets the rest of the last poll, which will be fetched again. */
    private void dropRest() {
        server().prefetched(-batch.size());
        while (!batch.isEmpty()) {
            ledger.messages().release(batch.row());
            Partition partition = kafka.partition(batch.take());
            if (isMember() && !partition.equals(current)) {
                member.offer(partition);
            }
        }
    }

    /** Sets the timer only when it has fired, which is much cheaper than setting it in each poll. */
    private void watchDeadline() {
        watching = pollDeadline > simulation.now();
        if (watching) {
            pollTimeout.arm(pollDeadline - simulation.now());
        } else if (pollDeadline != NONE) {
            pollTimedOut();
        }
    }

    private void pollTimedOut() {
        boolean froze = overdue;
        overdue = isFrozen();
        if (!overdue && isMember()) {
            Reason why = froze ? Reason.FROZEN : lateness(member);
            String event = name() + " did not poll within maxPollInterval";
            if (spec.groupInstanceId() || kafka.isDown()) {
                parts.remark(Notice.Kind.OTHER, server().number(), event + ", and stops its heartbeats");
                member.lapse(why);
            } else {
                kafka.group.remove(member, why, event);
            }
        }
    }

    @Override
    protected void closes() {
        if (isMember() && !kafka.isDown()) {
            member.commit();
            if (spec.groupInstanceId()) {
                member.away = true;
            } else if (spec.leaveGroupOnClose()) {
                kafka.group.leave(member);
            }
        }
        dies(false);
    }

    @Override
    protected void dies(boolean silently) {
        if (member != null) {
            member.silent(true);
            member = null;
        }
        dropRest();
        overdue = false;
        pollDeadline = NONE;
        pause.cancel();
        autoCommit.cancel();
        paused = false;
        awaitsCommit = false;
    }

    @Override
    protected void freezes(boolean now) {
        if (member != null) {
            member.silent(now);
        }
        if (overdue && !now) {
            pollTimedOut();
        }
    }
}
