package dev.drydock.sim.workload;

import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.Tuning;
import dev.drydock.record.NodeResource;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.record.course.OperationRules;
import dev.drydock.record.course.Setbacks;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Meter;
import dev.drydock.sim.node.NodeAccounts;
import dev.drydock.sim.node.NodeWaits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Looks into the nodes and the network to find out what an attempt waits for. */
public final class Diagnosis {
    /** An attempt that is this many round trips old has waited for messages that were sent again. */
    private static final int ROUND_TRIPS = 4;

    /** One that is this many round trips and writes old is not merely slow. */
    static final int STALLED_AFTER = 20;

    /** A node that has work for this share of its time is saturated. */
    static final double SATURATED = 0.8;

    /** A resource that is this busy explains why writes wait in the protocol. */
    private static final double NO_ROOM = 0.9;

    /** Its container is to blame for that if it loses this share of its time. */
    private static final double LARGE_LOSS = 0.25;

    private static final Term MISSING_NODES = GroupKind.MISSING_NODES.of();

    final OperationCauses causes;

    /** The index of its group among the shards; 0 without shards. */
    final int shard;

    final GroupCondition condition;
    final Network network;
    final boolean inContainers;
    final List<NodeWaits> nodes = new ArrayList<>();
    final SlowFaults slow;
    final NodeAccounts accounts;
    final AttemptSplit times;

    /** False if the nodes run by a clock of their own, so that their time cannot be told from the simulator's delay. */
    boolean controlsNodes = true;

    /** True once a node has not answered, after which clients may avoid it. */
    boolean hadSilence;

    private final List<Setbacks> unused = new ArrayList<>();

    /** In a protocol without leaders: after how long a node finishes the commands of another. */
    private final long recoveryNanos;

    /** Creates a diagnosis without nodes. */
    public Diagnosis(
            OperationCauses causes,
            int shard,
            Network network,
            Tuning tuning,
            boolean inContainers,
            SlowFaults slow,
            NodeAccounts accounts) {
        this.accounts = accounts;
        this.inContainers = inContainers;
        this.causes = causes;
        this.shard = shard;
        this.condition = causes.condition(shard);
        this.network = network;
        this.slow = slow;
        this.times = new AttemptSplit(this);
        this.recoveryNanos = tuning.timeout().map(TimeRange::minNanos).orElse(Long.MAX_VALUE);
    }

    /** Lets the causes of all shards name faults and options. Where shards differ, the one that suffered most counts. */
    public static void explain(List<Diagnosis> all, boolean disksBlock) {
        OperationRules rules = all.getFirst().condition.rules();
        Function<OperationCause, Diagnosis> worst =
                cause -> all.get(all.getFirst().causes.worstShard(cause));
        rules.leaderIsBusiestIf(() -> worst.apply(OperationCause.PROCESSOR).isLeaderBusiest());
        rules.detailLater(
                OperationCause.WINDOW,
                () -> worst.apply(OperationCause.WINDOW).accounts.holds.detail(false));
        rules.detailLater(
                OperationCause.BATCH_DELAY,
                () -> worst.apply(OperationCause.BATCH_DELAY).accounts.holds.detail(true));
        if (all.stream().noneMatch(each -> each.accounts.has(NodeResource.LINK))) {
            rules.onlyCardsAreLimited(
                    () -> all.size() == 1 && all.getFirst().accounts.leaderSentMost());
        }
        SlowFaults.explain(all.stream().map(each -> each.slow).toList(), rules, disksBlock);
    }

    /** Returns true if the leader has worked over one and a half times as much as any other node. */
    private boolean isLeaderBusiest() {
        long most = nodes.stream().mapToLong(NodeWaits::worked).max().orElse(0);
        return nodes.stream().allMatch(node -> condition.leads(node.node()) || 3 * node.worked() < 2 * most);
    }

    /** Says that the simulator does not control the time of the nodes. */
    public void lacksControl() {
        controlsNodes = false;
    }

    /** Returns true if a fault slowed a CPU, a disk or the network after this time. */
    public boolean wasSlowedAfter(long time) {
        return !slow.isCalmSince(time);
    }

    /** Adds the next node. */
    public void add(NodeWaits node) {
        nodes.add(node);
    }

    Setbacks borrow(long began) {
        Setbacks setbacks = unused.isEmpty() ? new Setbacks(causes, shard) : unused.removeLast();
        setbacks.begin(began);
        return setbacks;
    }

    void release(Setbacks setbacks) {
        unused.add(setbacks);
    }

    /** Returns the time until a message that a node sends now begins to leave it. */
    long unsent(int node, int to) {
        return Bandwidth.of(network).isLimited() ? Bandwidth.of(network).cardWait(node, to) : 0;
    }

    /** Notes the state of a node's container when an attempt is sent to it. */
    void sent(AttemptTrace attempt) {
        if (inContainers) {
            NodeWaits node = nodes.get(attempt.node);
            attempt.workedBefore = node.worked();
            attempt.lostBefore = node.lost();
        }
    }

    /** Returns why a message between a client and a node was lost. */
    OperationCause loss(int site, int node) {
        return node >= 0 && (network.isCut(site, node) || network.isCut(node, site))
                ? OperationCause.NODE_CUT_OFF
                : OperationCause.MESSAGE_LOST;
    }

    /** Returns what a node made an attempt wait for before it turned it away; null if it did so promptly. */
    OperationCause ofRefusal(AttemptTrace attempt, long now) {
        if (attempt.node >= 0
                && 2 * condition.absent(attempt.node, attempt.sent, now) > now - attempt.sent
                && condition.absence(attempt.node) == OperationCause.NODE_FROZEN) {
            return OperationCause.NODE_FROZEN;
        } else if (attempt.handled >= 0
                && 2 * attempt.withheld > now - attempt.sent
                && 2 * nodes.get(attempt.node).held(now - attempt.handled) > attempt.withheld) {
            return isStalled(attempt, now)
                    ? OperationCause.NODE_STALLED
                    : ofDisk(nodes.get(attempt.node), attempt, now);
        } else if (attempt.handled < 0 || 2 * (now - attempt.sent) < causes.timeoutNanos()) {
            return null;
        } else if (2 * attempt.queued > now - attempt.sent) {
            return 2 * attempt.queuedLost > attempt.queued
                    ? ofShortage(nodes.get(attempt.node), attempt, now)
                    : ofProcessor(nodes.get(attempt.node), attempt, now);
        }
        return 2 * attempt.unsent > now - attempt.sent ? OperationCause.BANDWIDTH : null;
    }

    /** Returns true if a stalled blocking disk held up an attempt at a node that does not lead, while others could answer. */
    boolean isStalled(AttemptTrace attempt, long now) {

        long age = now - attempt.sent;
        long held = nodes.get(attempt.node).held(age);
        if (3 * held <= age
                || condition.leads(attempt.node)
                || nodes.size() == 1
                || held <= STALLED_AFTER * ofMajority(attempt.node, NodeWaits::meanWrite)) {
            return false;
        } else if (condition.rules().lacksDetail(OperationCause.NODE_STALLED)) {
            boolean deposed = condition.wasDeposed(attempt.node, attempt.sent - held);
            Term node = Term.some(List.of(slow.names.of(attempt.node)));
            condition
                    .rules()
                    .detail(
                            OperationCause.NODE_STALLED,
                            (deposed ? GroupKind.ON_DEPOSED : slow.names.where()).of(node));
        }
        return true;
    }

    /** Returns why a working node has not answered an attempt yet. */
    OperationCause ofSilence(AttemptTrace attempt, long now) {
        OperationCause cause = ofLoad(attempt, now);
        long age = now - attempt.sent;
        if (cause == OperationCause.PROCESSOR) {
            return ofProcessor(
                    holder(
                            attempt,
                            age,
                            node -> Math.max(
                                    node.backlog() + (node.node() == attempt.node ? node.unapplied() : 0),
                                    node.longestBlock(age))),
                    attempt,
                    now);
        } else if (cause == OperationCause.DISK) {
            return ofDisk(holder(attempt, age, node -> Math.max(node.unwritten(), node.held(age))), attempt, now);
        }
        boolean travels = cause == OperationCause.SHORT_TIMEOUT
                && (attempt.handled < 0 || ROUND_TRIPS * network.longestRoundTrip(attempt.node) > age);
        return travels ? slow.network.orElse(cause, Slowdowns.EVERYWHERE) : cause;
    }

    /** Returns the node that was asked, unless only others have a long wait: then the one of them that will be done first. */
    private NodeWaits holder(AttemptTrace attempt, long age, ToLongFunction<NodeWaits> wait) {
        NodeWaits asked = nodes.get(attempt.node);
        return 3 * wait.applyAsLong(asked) > age || !attempt.waitsAt(attempt.node)
                ? asked
                : nodes.stream()
                        .filter(node -> 3 * wait.applyAsLong(node) > age)
                        .min(Comparator.comparingLong(wait))
                        .orElse(asked);
    }

    private OperationCause ofProcessor(NodeWaits node, AttemptTrace attempt, long now) {
        long age = now - attempt.sent;
        return 2 * slow.processors.blameQueue(node, age, attempt.sent, now) >= age - 1
                ? OperationCause.SLOW_PROCESSOR
                : OperationCause.PROCESSOR;
    }

    private OperationCause ofShortage(NodeWaits node, AttemptTrace attempt, long now) {
        long age = now - attempt.sent;
        return 2 * slow.ofCoreWait(node, age, attempt.sent, now) >= Math.max(1, age - 1)
                ? OperationCause.SLOW_PROCESSOR
                : node.lack();
    }

    private OperationCause ofDisk(NodeWaits node, AttemptTrace attempt, long now) {
        long age = now - attempt.sent;
        return 2 * slow.disks.blame(node.node(), age, attempt.sent, now) >= age - 1
                ? OperationCause.SLOW_DISK
                : OperationCause.DISK;
    }

    /** Returns why an attempt is not answered, as if no fault slowed anything. */
    private OperationCause ofLoad(AttemptTrace attempt, long now) {
        OperationCause cause = ofWaits(attempt, now);
        NodeWaits node = nodes.get(attempt.node);
        long age = now - attempt.sent;
        long lost = inContainers ? node.lost() - attempt.lostBefore : 0;
        boolean vague = cause == OperationCause.SHORT_TIMEOUT
                || cause == OperationCause.STALLED
                || cause == OperationCause.PROCESSOR;
        // Entries that are yet to be applied have their own queue, so a node can be far behind without a backlog.
        if (vague && lost <= 0) {
            return isBehind(attempt, now) ? OperationCause.PROCESSOR : cause;
        } else if (!vague || lost + node.worked() - attempt.workedBefore < SATURATED * age) {
            return cause;
        }
        return lost >= LARGE_LOSS * age && node.ownWait(age) < age
                ? ofShortage(node, attempt, now)
                : OperationCause.PROCESSOR;
    }

    /** Returns true if an attempt is older than the network explains, and the nodes that it needs have been busy for most of that time. */
    private boolean isBehind(AttemptTrace attempt, long now) {
        NodeWaits node = nodes.get(attempt.node);
        long age = now - attempt.sent;
        if (age <= ROUND_TRIPS * network.longestRoundTrip(attempt.node)) {
            return false;
        } else if (attempt.handled < 0) {
            return node.blocked() > 0;
        }
        long worked = attempt.answered < 0
                ? node.worked() - attempt.worked + ofMajority(attempt.node, peer -> peer.longestBlock(age))
                : attempt.worked;
        // The node and its peers may take turns: each idles while it waits for the state machine of the other.
        boolean inTurns = !condition.lacksPeer(attempt.sent) && nodes.stream().anyMatch(each -> each.blocked() > 0);
        return attempt.queued + worked >= (inTurns ? SATURATED / 2 : SATURATED) * age;
    }

    private OperationCause ofWaits(AttemptTrace attempt, long now) {
        NodeWaits node = nodes.get(attempt.node);
        long age = now - attempt.sent;
        long processor = attempt.handled < 0
                ? node.backlog()
                : attempt.queued - attempt.queuedLost + node.backlog() + node.unapplied();
        long lost = attempt.handled < 0 ? node.shortage(age) : Math.max(attempt.queuedLost, node.shortage(age));
        NodeWaits lacking = node;
        long disk = Math.max(node.unwritten(), node.held(age));
        long link = attempt.handled < 0
                ? unsent(attempt.site, attempt.node)
                : attempt.answered >= 0
                        ? unsent(attempt.answerer, attempt.site)
                        : Bandwidth.of(network).isLimited()
                                ? Math.max(
                                        unsent(attempt.node, attempt.site),
                                        ofMajority(attempt.node, peer -> unsent(attempt.node, peer.node())))
                                : 0;
        if (attempt.handled >= 0 && attempt.answered < 0) {
            processor = Math.max(processor, ofMajority(attempt.node, NodeWaits::backlog));
            disk = Math.max(disk, ofMajority(attempt.node, peer -> Math.max(peer.unwritten(), peer.held(age))));
            long ofPeers = inContainers ? ofMajority(attempt.node, peer -> peer.shortage(age)) : 0;
            lacking = ofPeers > lost ? shortest(age) : node;
            lost = Math.max(lost, ofPeers);
        } else {
            disk = attempt.answered < 0 ? 0 : attempt.last.disk() - attempt.last.diskLost();
        }
        long most = Math.max(link, Math.max(processor, disk));
        if (lost > most && 3 * lost > age) {
            return ofShortage(lacking, attempt, now);
        } else if (3 * most > age) {
            return most == processor
                    ? OperationCause.PROCESSOR
                    : most == disk ? OperationCause.DISK : OperationCause.BANDWIDTH;
        } else if (!attempt.waitsAt(attempt.node)) {
            return OperationCause.SHORT_TIMEOUT;
        }
        OperationCause among = amongNodes(attempt.node, now - attempt.handled, now);
        boolean full = attempt.writes && 2 * (accounts.holds.full(attempt.node) - attempt.full) > age;
        // During a long wait behind a full window, some message is likely to be lost too.
        if (among != OperationCause.REPLICATION && !full) {
            return among;
        }
        // Without a leader, the request may have been passed on to any node.
        boolean anywhere = !condition.hasLeaders() && age > ROUND_TRIPS * network.longestRoundTrip(attempt.node);
        boolean overdue =
                now - attempt.handled > STALLED_AFTER * (network.longestRoundTrip(attempt.node) + node.meanWrite());
        Meter saturated = null;
        accounts.sample(age);
        for (int other = 0; (full || anywhere) && other < nodes.size(); other++) {
            saturated = busiest(saturated, other, attempt.node);
            saturated = busiest(saturated, attempt.node, other);
        }
        if (overdue) {
            // The protocol is not to blame while the node itself has no room.
            saturated = busiest(saturated, attempt.node, attempt.site);
        }
        if (saturated != null) {
            return switch (saturated.resource) {
                case CPU -> OperationCause.PROCESSOR;
                case DISK_CAPACITY -> OperationCause.DISK;
                default -> OperationCause.BANDWIDTH;
            };
        } else if (full) {
            return OperationCause.WINDOW;
        }
        return overdue ? stalled(attempt) : OperationCause.SHORT_TIMEOUT;
    }

    /** Returns the busiest of a meter, those of a node, and that of its link to another; null unless one has just been saturated. */
    Meter busiest(Meter soFar, int node, int to) {
        Meter most = busier(soFar, accounts.of(NodeResource.CPU, node));
        most = busier(most, accounts.of(NodeResource.CARD, node));
        most = busier(most, accounts.of(NodeResource.DISK_CAPACITY, node));
        return busier(most, accounts.ofLink(node, to));
    }

    private Meter busier(Meter soFar, Meter other) {
        return other != null && load(other) > (soFar == null ? NO_ROOM : load(soFar)) ? other : soFar;
    }

    private double load(Meter meter) {
        return accounts.recent(meter)
                + (meter.resource == NodeResource.CPU
                        ? accounts.recent(accounts.of(NodeResource.CPU_WAIT, meter.node))
                        : 0);
    }

    /** Returns the cause of a wait that nothing outside the protocol explains. */
    OperationCause stalled(AttemptTrace attempt) {
        if (condition.lacksPeer(attempt.sent)) {
            condition.rules().detail(OperationCause.STALLED, MISSING_NODES);
        }
        return OperationCause.STALLED;
    }

    /** Returns the wait within which enough other nodes work to make a majority. */
    private long ofMajority(int asked, ToLongFunction<NodeWaits> wait) {
        long[] waits = new long[nodes.size()];
        int peers = 0;
        int voters = 0;
        for (int node = 0; node < waits.length; node++) {
            if (!condition.isLearner(node)) {
                voters++;
                if (node != asked && condition.hasQuorum(node)) {
                    waits[peers++] = wait.applyAsLong(nodes.get(node));
                }
            }
        }
        Arrays.sort(waits, 0, peers);
        return peers == 0 ? 0 : waits[Math.min(peers, Math.max(1, voters / 2)) - 1];
    }

    /** Returns the node that has been shortest of processor time within this time. */
    NodeWaits shortest(long withinNanos) {
        return nodes.stream()
                .max(Comparator.comparingLong(node -> node.shortage(withinNanos)))
                .orElseThrow();
    }

    /** Returns why a node has waited for the messages of others for this long. */
    OperationCause amongNodes(int node, long nanos, long now) {
        if (nanos >= recoveryNanos && !condition.hasLeaders() && condition.lacksPeer(now - nanos)) {
            return OperationCause.RECOVERY;
        }
        return network.hasLostMessage(node, now - 2 * nanos) && nanos > ROUND_TRIPS * network.longestRoundTrip(node)
                ? OperationCause.PEER_LOSS
                : OperationCause.REPLICATION;
    }

    /** Returns true if a first attempt can only have waited for processors, disks and the latency of the network. */
    boolean isOrdinary(AttemptTrace attempt, long now) {
        return !inContainers
                && attempt.ahead + attempt.unsent + attempt.detour + attempt.requestResent + attempt.replyResent == 0
                && slow.isCalmSince(attempt.sent)
                && !network.hasLostMessage(attempt.node, 2 * attempt.sent - now)
                && condition.isCalmSince(attempt.sent, now);
    }
}
