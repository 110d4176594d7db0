package dev.drydock.record;

import java.util.List;

/**
 * The measures whose names plug-ins have never been able to use. Do not add to them: a plug-in may already have the name
 * of any new measure.
 */
final class ReservedMeasures {
    private static final List<String> NAMES = List.of("""
            age.max all.max all.mean all.p50 all.p90 all.p99 all.p999 arrivals attempts breakerOpenings busy bytes
            bytesPerOperation cas.max cas.mean cas.p50 cas.p90 cas.p99 cas.p999 catchUp checkpoint.bytes
            connections.age connections.broken connections.failed connections.lookups connections.open
            connections.opened connections.serversWithout connections.wait deadLetters degraded degraded.longest
            deployed discovery.deadListed discovery.deadListed.longest discovery.expired discovery.livingRemoved
            discovery.lost.dead discovery.lost.new discovery.lost.removed discovery.newWait
            discovery.newWait.longest discovery.stale down duplicates ejections elections errors extraAttempts
            firstLeader firstTimeout follower.lag follower.lagAtEnd goodput imbalance inSystem journal.bytes
            keys.moved lag.max lag.mean lastingLeader leader.elsewhere leaderless.bytes leaderless.longest
            leaderless.mean leaderless.messages leaderless.total length.max length.mean losses lost lost.cas
            lost.operations lost.reads lost.writes messages messagesPerOperation operations.failed operations.ok
            operations.refused operations.unknown outage overloaded panic pause.max pause.total probes probes.failed
            probes.restarts probes.unready read.max read.mean read.p50 read.p90 read.p99 read.p999 rebalances
            recovered recovery redelivered refused rejected replicas retries rollout rollouts.failed serving.mean
            serving.min snapshots.sent snapshots.taken sojourn.max sojourn.mean sojourn.p50 sojourn.p90 sojourn.p95
            sojourn.p99 sojourn.p999 split splitVotes syncsPerOperation terms throughput timedOut unacked.mean
            unavailability unfinished upgrade upgrade.held utilisation wait.max wait.mean wait.p50 wait.p90 wait.p95
            wait.p99 wait.p999 wastedWork write.max write.mean write.p50 write.p90 write.p99 write.p999
            zones.crossed zones.latency""".split("\\s", -1));

    private ReservedMeasures() {}

    /** Returns true if one of Drydock's own measures is reserved, or derived from one that is. */
    static boolean contains(Measure own) {
        return own.is(Traits.Kind.MESSAGES) || NAMES.contains(PlaceMeasures.plainName(own.plainName()));
    }
}
