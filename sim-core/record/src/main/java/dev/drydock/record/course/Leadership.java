package dev.drydock.record.course;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Role;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Statistics of leaders, elections and the time without a leader. The group has a leader while a running node leads the
 * highest term that ever had a leader. This definition is the same for every protocol; it counts a leader that is cut
 * off from the others.
 */
public final class Leadership {
    private static final long NEVER = -1;

    /** Number of messages that nodes have sent to each other so far. */
    public interface Sent {
        /** Returns the number of messages. */
        long messages();

        /** Returns the total size of the messages in bytes. */
        long bytes();
    }

    private final Role[] roles;
    private final long[] terms;
    private final boolean[] running;
    private final long warmup;
    private final long end;
    private final Set<Long> stood = new TreeSet<>();
    private final Set<Long> led = new TreeSet<>();
    private long highestLed = NEVER;
    private long highestStood = NEVER;
    private long firstStood = NEVER;
    private long firstTimeout = NEVER;
    private long firstLeader = NEVER;
    /** How long before time 0 the nodes started; the times of the first election count from then. */
    private long earlier;
    /** Whether the present period without a leader began in the trial, with the loss of one. */
    private boolean leaderLost;

    private boolean present;
    private boolean played;
    private long since;
    private long skippedBefore;
    private final Periods without;
    private long lostTotal;
    private long losses;
    private long highestTerm;
    private final Sent sent;
    private long lostMessages;
    private long lostBytes;
    private long messagesBefore;
    private long bytesBefore;
    private final LastingLeader lasting;
    /** Whether there was no leader when the load ended, which in a live run may be early. */
    private boolean openAtEnd;

    /** True until a node of a protocol with leaders has started. */
    private boolean awaitsNodes;

    private boolean lostAtEnd;

    /** Null unless some nodes are asked to lead. */
    private LeaderPlace place;

    /**
     * Creates the statistics of a group that has no leader at time 0. Only the part of the trial given by {@code
     * window} is measured.
     */
    public Leadership(int nodes, Window window, Sent sent) {
        this.sent = sent;
        roles = new Role[nodes];
        terms = new long[nodes];
        running = new boolean[nodes];
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
        this.lasting = new LastingLeader(end);
        this.without = new Periods(window);
    }

    /** Measures from the start whether one of these nodes leads; does nothing if there are none. */
    public void expectLeaderAmong(List<NodeId> nodes) {
        place = nodes.isEmpty() ? null : new LeaderPlace(nodes, warmup, end);
    }

    /** Notes that the protocol has leaders, so that the group is without one if no node ever starts. */
    public void expectLeaders() {
        awaitsNodes = true;
    }

    /** Does not count a first election that ends before this time as leaderless time, because it represents one before the trial. */
    public void skipFirstElection(long nanos) {
        skippedBefore = nanos;
    }

    /** Returns words for the check {@code complete} if the protocol has leaders, but none of those nodes has led. */
    public Optional<Miss> missing() {
        return played && place != null ? place.missing() : Optional.empty();
    }

    /** Returns the running leader with the highest term, or -1. */
    public int leader() {
        int leader = -1;
        for (int node = 0; node < roles.length; node++) {
            if (running[node] && roles[node] == Role.LEADER && (leader < 0 || terms[node] > terms[leader])) {
                leader = node;
            }
        }
        return leader;
    }

    /** Returns true if the group has a leader. */
    public boolean isPresent() {
        return present;
    }

    /** Returns the role of a node; null if it has none. */
    public Role role(int node) {
        return roles[node];
    }

    /** Sets how long before time 0 the nodes started. That grows during a prelude, in which all times given are 0. */
    public void startedEarlier(long nanos) {
        earlier = nanos;
        lasting.endsAt(end + nanos);
    }

    /** Marks the end of a prelude. Its elections count, but the leaders that it lost do not. */
    public void markRunning() {
        leaderLost = false;
        losses = 0;
        lostMessages = 0;
        lostBytes = 0;
    }

    /** Returns true if any node has had a role. */
    public boolean hasRoles() {
        return played;
    }

    /** Returns true if, this long after the nodes started, the leader has led for long enough that all follow it. */
    public boolean hasLastingLeader(long sinceStart) {
        return lasting.lasts(sinceStart);
    }

    /** Returns how long after the start of the nodes one first became leader, or -1. */
    public long firstLeader() {
        return firstLeader;
    }

    /** Records a change of a node's role. */
    public void changeRole(long now, int node, Role role, long term) {
        played = true;
        if (now <= end) {
            countElection(role, term);
        }
        roles[node] = role;
        terms[node] = term;
        switch (role) {
            case LEADER -> {
                highestLed = Math.max(highestLed, term);
                firstLeader = firstLeader == NEVER ? now + earlier : firstLeader;
            }
            case CANDIDATE, PRE_CANDIDATE -> firstTimeout = firstTimeout == NEVER ? now + earlier : firstTimeout;
            case FOLLOWER, LEARNER -> {}
        }
        update(now);
    }

    private void countElection(Role role, long term) {
        highestTerm = Math.max(highestTerm, term);
        if (role == Role.LEADER) {
            led.add(term);
        } else if (role == Role.CANDIDATE) {
            stood.add(term);
            highestStood = Math.max(highestStood, term);
            firstStood = firstStood == NEVER ? term : Math.min(firstStood, term);
        }
    }

    /** Records that a node starts or stops running; it keeps its role in either case. */
    public void setRunning(long now, int node, boolean isRunning) {
        awaitsNodes = false;
        running[node] = isRunning;
        update(now);
    }

    /** Records that a node is down and has lost its role. */
    public void crash(long now, int node) {
        roles[node] = null;
        setRunning(now, node, false);
    }

    /**
     * Adds the measures at the end of a run. Adds none if the nodes ran without roles, because the protocol then has no
     * leaders.
     *
     * @param until at most the end of the load
     */
    public void measure(long until, Map<String, Double> measures) {
        if (!played && !awaitsNodes) {
            return;
        }
        if (!present) {
            account(until, true);
        }
        if (place != null) {
            place.measure(until, measures);
        }
        without.put(Measures.LEADERLESS_TOTAL, Measures.LEADERLESS_LONGEST, measures);
        if (losses > 0) {
            measures.put(Measures.LEADERLESS_MEAN, (double) lostTotal / losses);
            measures.put(Measures.LEADERLESS_MESSAGES, (double) lostMessages / losses);
            measures.put(Measures.LEADERLESS_BYTES, (double) lostBytes / losses);
        }
        if (firstTimeout != NEVER) {
            measures.put(Measures.FIRST_TIMEOUT, (double) firstTimeout);
        }
        if (firstLeader != NEVER) {
            measures.put(Measures.FIRST_LEADER, (double) firstLeader);
        }
        if (lasting.first() != NEVER) {
            measures.put(Measures.LASTING_LEADER, (double) lasting.first());
        }
        measures.put(Measures.ELECTIONS, (double) stood.size());
        measures.put(Measures.TERMS, (double) highestTerm);
        // The last election may still be open.
        measures.put(Measures.SPLIT_VOTES, (double) stood.stream()
                .filter(term -> term < highestStood && !led.contains(term))
                .count());
        if (firstStood != NEVER && (led.contains(firstStood) || highestStood > firstStood)) {
            measures.put(Measures.SPLIT, led.contains(firstStood) ? 0.0 : 1.0);
        }
    }

    /**
     * Adds the times that had not ended with the load; call it after {@link #measure}.
     *
     * @param until as for {@link #measure}
     * @param measures the measures added by {@link #measure}
     * @param times receives the length of each time up to the end, by the name of its measure
     */
    public void censored(long until, Map<String, Double> measures, Map<String, Double> times) {
        if (!played && !awaitsNodes) {
            return;
        }
        if (firstLeader == NEVER) {
            times.put(Measures.FIRST_LEADER, (double) (until + earlier));
            if (firstTimeout == NEVER) {
                times.put(Measures.FIRST_TIMEOUT, (double) (until + earlier));
            }
        }
        if (lasting.first() == NEVER) {
            times.put(Measures.LASTING_LEADER, (double) (until + earlier));
        }
        if (openAtEnd) {
            without.put(Measures.LEADERLESS_TOTAL, Measures.LEADERLESS_LONGEST, times);
        }
        if (lostAtEnd) {
            for (String each :
                    List.of(Measures.LEADERLESS_MEAN, Measures.LEADERLESS_MESSAGES, Measures.LEADERLESS_BYTES)) {
                times.put(each, measures.get(each));
            }
        }
    }

    private void update(long now) {
        boolean found = false;
        for (int node = 0; node < roles.length && !found; node++) {
            found = running[node] && roles[node] == Role.LEADER && terms[node] == highestLed;
        }
        if (place != null) {
            place.leads(now, found ? leader() : -1);
        }
        if (found) {
            lasting.start(now + earlier, highestLed);
        } else {
            lasting.end(now + earlier);
        }
        if (found && !present) {
            account(now, now > end);
        } else if (!found && present) {
            since = now;
            leaderLost = now + earlier > 0;
            messagesBefore = sent.messages();
            bytesBefore = sent.bytes();
        }
        present = found;
    }

    /**
     * Adds the leaderless period from {@link #since} until now.
     *
     * @param open true if the period was open when the load ended
     */
    private void account(long now, boolean open) {
        if (open || now >= skippedBefore) {
            without.add(since, now);
        }
        skippedBefore = 0;
        boolean atEnd = open && since < end;
        openAtEnd |= atEnd;
        if (leaderLost && since < end && firstLeader < now + earlier) {
            losses++;
            lostAtEnd |= atEnd;
            lostTotal += Math.min(now, end) - since;
            lostMessages += sent.messages() - messagesBefore;
            lostBytes += sent.bytes() - bytesBefore;
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Stream.of(
                        Measure.group(
                                "Availability",
                                Measure.period(
                                                Measures.LEADERLESS_TOTAL,
                                                "Leaderless time, total",
                                                "Total time without a leader, which means that no running node led the"
                                                        + " highest term that ever had a leader. A named registry counts as elected from the start if that takes under a second.")
                                        .phrased("total time without a leader")
                                        .with(traits -> traits.ifZero("there was always a leader"))
                                        .tolerating(0.2),
                                Measure.period(
                                                Measures.LEADERLESS_LONGEST,
                                                "Leaderless time, longest",
                                                "Longest period without a leader.")
                                        .phrased("longest time without a leader")
                                        .with(
                                                traits -> traits.ifZero("there was always a leader")
                                                        .ifUnended(
                                                                "there was no leader at the end, and the longest time without one was %s or more"))
                                        .ranked(310)
                                        .answering(60)
                                        .tolerating(0.2),
                                Measure.period(
                                                Measures.LEADERLESS_MEAN,
                                                "Leaderless time, mean",
                                                "Mean time without a leader per loss of a leader, including the warm-up.")
                                        .phrased("mean leaderless time")
                                        .stated("leaderless periods lasted %s")
                                        .ranked(320)
                                        .tolerating(0.2),
                                Measure.count(
                                                Measures.LEADERLESS_MESSAGES,
                                                "Messages without a leader",
                                                "Number of messages between nodes without a leader, per loss of a leader during the warm-up or the load.")
                                        .phrased("number of messages without a leader")
                                        .tolerating(0.5),
                                Measure.bytes(
                                                Measures.LEADERLESS_BYTES,
                                                "Bytes without a leader",
                                                "Size of messages between nodes without a leader, per loss of a leader during the warm-up or the load.")
                                        .phrased("network traffic during elections")
                                        .ranked(330)
                                        .tolerating(0.5)),
                        Measure.group(
                                "Elections",
                                Measure.period(
                                                Measures.FIRST_TIMEOUT,
                                                "First election timeout",
                                                "Time from the start of the nodes until a node first stood for election or asked for pre-votes.")
                                        .phrased("time until the first election timeout")
                                        .preferring(Better.NEITHER)
                                        .ranked(340),
                                Measure.period(
                                                Measures.FIRST_LEADER,
                                                "First leader",
                                                "Time from the start of the nodes until a node first became leader.")
                                        .phrased("time to elect the first leader")
                                        .stated("the first leader was elected after %s")
                                        .with(traits -> traits.ifUnended("there was no leader within %s"))
                                        .ranked(350)
                                        .answering(100)
                                        .tolerating(0.3),
                                Measure.period(
                                                Measures.LASTING_LEADER,
                                                "First lasting leader",
                                                "Time from the start of the nodes until the election of the first"
                                                        + " lasting leader, which led for at least a second or to the end of the load. Leaders of one ballot round that overlap count as one.")
                                        .phrased("time to elect a stable leader")
                                        .stated("the first stable leader was elected after %s")
                                        .with(traits -> traits.ifUnended("there was no stable leader within %s"))
                                        .ranked(360),
                                Measure.count(
                                                Measures.ELECTIONS,
                                                "Elections",
                                                "Number of terms in which a node stood for election, since the nodes started.")
                                        .phrased("number of elections")
                                        .ranked(370)
                                        .answering(120)
                                        .tolerating(0.25),
                                LeaderPlace.declared(),
                                Measure.count(
                                        Measures.TERMS,
                                        "Highest term",
                                        "Highest term, or ballot round, since the nodes started."),
                                Measure.count(
                                                Measures.SPLIT_VOTES,
                                                "Split votes",
                                                "Number of terms in which nodes stood but none became leader, since the nodes started; the last election may still be open, and does not count.")
                                        .phrased("number of split votes"),
                                Measure.indicator(
                                                Measures.SPLIT,
                                                "Split first election",
                                                "1 if the first election had a split vote, else 0: the mean is the"
                                                        + " split-vote probability. No value while it is open.")
                                        .phrased("rate of split votes in the first election")
                                        .stated("%s of the first elections were split")
                                        .ranked(380)
                                        .answering(110)))
                .flatMap(List::stream)
                .toList();
    }
}
