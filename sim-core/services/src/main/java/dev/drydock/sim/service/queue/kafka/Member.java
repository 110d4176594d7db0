package dev.drydock.sim.service.queue.kafka;

import dev.drydock.engine.Timer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.queue.Messages;
import dev.drydock.sim.service.queue.cause.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * One membership of a consumer in its group: its partitions, heartbeats and session. It can outlive its consumer, until the session
 * expires. Heartbeats are events only when they have something to report.
 */
final class Member {
    /** A member is crowded if it gets this many times its share. */
    private static final double CROWDED = 1.25;
    /** Standard deviations by which the number of its messages may be above its share by chance. */
    private static final int CHANCE = 4;

    final KafkaConsumer consumer;
    /** Members are sorted by this number, where Kafka sorts them by member id. */
    final long rank;

    final ParkedFetch ahead;
    /** Whether its client has told the coordinator that it goes away, as a static member does in the protocol {@code consumer}. */
    boolean away;
    /** A consumer of the same name that has to wait for its end; null for none. */
    KafkaConsumer successor;

    /** Whether it is removed because its session has expired. */
    boolean hasExpired;
    /** False once the coordinator has removed it. */
    boolean active = true;
    /** Whether it has learned of a change by a heartbeat, on which it acts in its next poll. */
    boolean told;

    /** Classic protocol: the part of its assignment that no other member had. */
    List<Integer> granted = List.of();

    final Kafka kafka;
    private final Simulation simulation;
    private final Timer heartbeat;
    private final Timer session;
    private final ArrayDeque<Partition> uncommitted = new ArrayDeque<>(1);
    /** The ends of its list of partitions with messages to fetch; the first is null if there are none. */
    private Partition firstFetchable;

    private Partition lastFetchable;
    private Partition[] owned = {};
    private Stage stage = Stage.STABLE;
    /** What the assignor gave it last. */
    private List<Integer> assigned = List.of();
    /** Whether its group counts it among the members that are changing partitions. */
    private boolean unsettled;
    /** The time of one of its heartbeats. */
    private long beat;

    private boolean silent;
    /** Why it is silent; null if it is not. */
    private Reason silentFor;

    private boolean hung;
    private Reason crowding;
    /** The number of stored messages from which {@link #crowding} is out of date. */
    private long crowdingUntil;
    /** Whether a heartbeat that had something to report could not be sent. */
    private boolean missed;
    /** Number of messages that are left of the fetch of the first fetchable partition. */
    private int buffered;
    /** When it last committed offsets. */
    private long committed = Long.MIN_VALUE / 2;

    /** How far a member has got in a rebalance. */
    enum Stage {
        STABLE,
        /** It has committed, and joins in its next poll. */
        PREPARED,
        /** It waits for the other members. */
        JOINED,
        /** All have joined; it asks for its assignment in its next poll. */
        ANSWERED,
        /** It waits for the leader's assignment. */
        SYNCING,
        /** It takes its assignment in its next poll. */
        GRANTED
    }

    Member(Kafka kafka, KafkaConsumer consumer, long rank) {
        this.kafka = kafka;
        this.consumer = consumer;
        this.simulation = kafka.parts.simulation();
        this.rank = rank;
        this.ahead = new ParkedFetch(simulation, this);
        this.heartbeat = simulation.timer(this::heartbeat);
        this.session = simulation.timer(this::expire);
        restartHeartbeats();
    }

    Stage stage() {
        return stage;
    }

    void moves(Stage next) {
        stage = next;
        recount();
    }

    List<Integer> assigned() {
        return assigned;
    }

    void assign(List<Integer> numbers) {
        assigned = numbers;
        recount();
    }

    private void recount() {
        boolean now = active && (stage != Stage.STABLE || owned.length != assigned.size());
        kafka.group.unsettled += (now ? 1 : 0) - (unsettled ? 1 : 0);
        unsettled = now;
    }

    /** Lets its heartbeats and its session count from now. In the steady state at the start of a trial, they have any phase. */
    void restartHeartbeats() {
        beat = simulation.now() == 0 ? -kafka.parts.random().nextLong(kafka.spec.heartbeatNanos()) : simulation.now();
        if (silent) {
            session.arm(kafka.spec.sessionTimeoutNanos());
        }
    }

    private long sinceHeartbeat() {
        return (simulation.now() - beat) % kafka.spec.heartbeatNanos();
    }

    /** Has its next heartbeat reported to the group. */
    void awaitHeartbeat() {
        if (!heartbeat.isArmed()) {
            heartbeat.arm(kafka.spec.heartbeatNanos() - sinceHeartbeat());
        }
    }

    private void heartbeat() {
        missed = silent || kafka.isDown();
        if (!missed) {
            kafka.group.heartbeat(this);
        }
    }

    /** Lets its consumer poll, unless that is frozen or has died; a consumer that was restarted has another membership. */
    void wake() {
        if (!silent) {
            consumer.wake();
        }
    }

    /** Notes whether its handler hangs, which stops its partitions although its heartbeats go on. */
    void hangs(boolean now) {
        if (hung != now) {
            hung = now;
            pausePartitions();
        }
    }

    private void pausePartitions() {
        for (Partition partition : owned) {
            partition.pause(trouble());
        }
    }

    /** Returns why it does not work; null if it does. */
    Reason trouble() {
        return silent ? silentFor : hung ? Reason.HUNG : null;
    }

    /** Charges its partitions with time that its consumer has lost. */
    void loses(Reason why, long nanos) {
        for (Partition partition : owned) {
            partition.lane.lose(why, (double) nanos);
        }
    }

    /** Notes why its partitions wait for a fetch; with null, that they no longer do. */
    void awaitsFetch(Reason why) {
        for (Partition partition : owned) {
            partition.awaitsFetch(why);
        }
    }

    /** Returns the number of its partitions. */
    int partitions() {
        return owned.length;
    }

    /** Returns why it has more to do than other members; null for chance. */
    Reason crowding() {
        if (kafka.stored >= crowdingUntil) {
            crowding = findCrowding();
            crowdingUntil = crowding == Reason.REBALANCE ? 0 : kafka.group.outOfDate();
        }
        return crowding;
    }

    private Reason findCrowding() {
        if (kafka.group.unsettled > 0) {
            return Reason.REBALANCE;
        }
        int members = Math.max(1, kafka.group.members.size());
        int all = kafka.partitions.size();
        long messages = 0;
        for (Partition partition : owned) {
            messages += partition.end();
        }
        double share = (double) kafka.stored * owned.length / all;
        if (kafka.spec.strategy() == KafkaSpec.Assignor.RANGE && owned.length > (all + members - 1) / members) {
            return Reason.ASSIGNOR;
        }
        if (kafka.spec.hashesKeys() && messages > Math.max(CROWDED * share, share + CHANCE * Math.sqrt(share))) {
            return Reason.HOT_PARTITION;
        }
        if (kafka.group.fastest() > CROWDED * consumer.server().usual()) {
            return Reason.SLOWER;
        }
        if (owned.length * members >= CROWDED * all) {
            return Reason.PARTITIONS;
        }
        return kafka.spec.ignoreKeys() ? Reason.BURSTS : null;
    }

    /** Stops its heartbeats, or lets them go on. */
    void silent(boolean now) {
        silent(now, consumer.trouble() == null ? Reason.STOPPED : consumer.trouble());
    }

    /** Stops its heartbeats for good, although its consumer lives on. It keeps its partitions until it is replaced or expires. */
    void lapse(Reason why) {
        away |= !silent && !kafka.isDown();
        silent(true, why);
        consumer.lapsed(this, why);
    }

    private void silent(boolean now, Reason why) {
        if (active && silent != now) {
            silent = now;
            silentFor = why;
            pausePartitions();
            if (now) {
                session.arm(kafka.spec.sessionTimeoutNanos() - sinceHeard());
            } else {
                session.cancel();
                resend();
            }
        }
    }

    /** In the classic protocol, a commit counts as a heartbeat. */
    private long sinceHeard() {
        return kafka.spec.groupProtocol() == KafkaSpec.GroupProtocol.CLASSIC
                ? Math.min(sinceHeartbeat(), simulation.now() - committed)
                : sinceHeartbeat();
    }

    private void resend() {
        if (missed) {
            heartbeat.arm(0);
        }
    }

    /** The coordinator expects no heartbeat from a member that waits for the answer to its join. */
    private void expire() {
        if (!kafka.isDown() && stage != Stage.JOINED) {
            kafka.group.expire(this);
        }
    }

    /** Notes that the broker is back, which starts every session anew. */
    void brokerIsBack() {
        if (silent) {
            session.arm(kafka.spec.sessionTimeoutNanos());
        }
        resend();
    }

    /** Notes that one of its partitions may have messages to fetch. */
    void offer(Partition partition) {
        if (!partition.fetchable && partition.unread() > 0) {
            partition.fetchable = true;
            partition.nextFetchable = null;
            if (firstFetchable == null) {
                firstFetchable = partition;
            } else {
                lastFetchable.nextFetchable = partition;
            }
            lastFetchable = partition;
        }
    }

    /** Turns from the first fetchable partition to the next. */
    private void turn() {
        buffered = 0;
        firstFetchable.fetchable = false;
        firstFetchable = firstFetchable.nextFetchable;
    }

    /** Notes that one of its partitions has a new message, which answers a parked fetch and so comes before those that were held back. */
    void received(Partition partition) {
        if (ahead.holdsBack() && !partition.fetchable) {
            partition.fetchable = true;
            partition.nextFetchable = firstFetchable;
            lastFetchable = firstFetchable == null ? partition : lastFetchable;
            firstFetchable = partition;
        }
        ahead.end();
        offer(partition);
        wake();
    }

    /** Returns true if a poll would return messages. */
    boolean hasMessages() {
        return firstFetchable != null && !ahead.holdsBack();
    }

    /**
     * Adds messages to an empty batch, which holds their rows. It stays with a partition, over several polls, until it
     * has used up what one fetch brought.
     */
    void fetch(int most, Batch batch) {
        if (ahead.holdsBack()) {
            ahead.await();
            return;
        }
        Messages messages = kafka.parts.ledger().messages();
        Partition last = lastFetchable;
        boolean hadAll = firstFetchable == null;
        while (!hadAll && batch.size() < most) {
            Partition partition = firstFetchable;
            hadAll = partition.equals(last);
            if (buffered == 0) {
                buffered = Math.min(partition.unread(), kafka.fetchSize);
            }
            int count = Math.min(buffered, most - batch.size());
            for (int place = 0; place < count; place++) {
                int row = partition.unread(place);
                messages.hold(row);
                batch.add(row, partition.number);
            }
            buffered -= count;
            if (buffered == 0) {
                turn();
                if (count < partition.unread()) {
                    offer(partition);
                }
            }
        }
        ahead.sent(firstFetchable == null && !batch.isEmpty() ? kafka.spec.fetchMaxWaitNanos() : 0);
    }

    /** Goes back to the first unfinished message of a partition, which is fetched again after the others. */
    void seekBack(Partition partition) {
        if (partition.equals(firstFetchable)) {
            turn();
        }
        offer(partition);
    }

    /** Notes that it has finished the next message of a partition. */
    void advance(Partition partition) {
        if (partition.advance()) {
            uncommitted.add(partition);
        }
    }

    boolean hasUncommitted() {
        return !uncommitted.isEmpty();
    }

    /** Commits what it has finished. */
    void commit() {
        committed = simulation.now();
        while (!uncommitted.isEmpty()) {
            uncommitted.poll().commit();
        }
    }

    /** Changes over to these partitions, which have no other owner, without a commit. Returns true if it gave any up. */
    boolean own(List<Integer> numbers) {
        ahead.end();
        Partition[] next = new Partition[numbers.size()];
        for (int at = 0; at < next.length; at++) {
            next[at] = kafka.partition(numbers.get(at));
            next[at].claimed = true;
        }
        boolean revoked = false;
        for (Partition partition : owned) {
            partition.fetchable = false;
            if (!partition.claimed) {
                kafka.group.release(
                        partition, kafka.group.reason(), "its offset was not committed when its partition was revoked");
                revoked = true;
            }
        }
        uncommitted.removeIf(partition -> !partition.claimed);
        firstFetchable = null;
        buffered = 0;
        crowdingUntil = 0;
        owned = next;
        for (Partition partition : owned) {
            kafka.group.owned += partition.owner == null ? 1 : 0;
            partition.owner = this;
            partition.claimed = false;
            partition.pause(null);
            offer(partition);
        }
        recount();
        return revoked;
    }

    /** Returns the numbers of its partitions. */
    List<Integer> owned() {
        List<Integer> numbers = new ArrayList<>(owned.length);
        for (Partition partition : owned) {
            numbers.add(partition.number);
        }
        return numbers;
    }

    /** Returns those of these partitions that no other member has. */
    List<Integer> obtainable(List<Integer> numbers) {
        List<Integer> free = new ArrayList<>(numbers.size());
        for (Integer number : numbers) {
            Member owner = kafka.partition(number).owner;
            if (owner == null || equals(owner)) {
                free.add(number);
            }
        }
        return free;
    }

    /** Ends the membership. What it has not committed will be delivered again. */
    void end(Reason reason, String why) {
        consumer.removed(this, reason);
        active = false;
        ahead.end();
        heartbeat.cancel();
        session.cancel();
        for (Partition partition : owned) {
            kafka.group.release(partition, reason, "its offset was not committed when " + why);
        }
        owned = new Partition[0];
        firstFetchable = null;
        uncommitted.clear();
        recount();
    }

    /** Reads what a poll needs of it; see {@link KafkaPrefetcher}. */
    long prefetch() {
        return (ahead.isParked() ? 1L : 0) + buffered + (uncommitted.peek() == null ? 0 : 1);
    }
}
