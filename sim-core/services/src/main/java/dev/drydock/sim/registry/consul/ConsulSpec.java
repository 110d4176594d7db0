package dev.drydock.sim.registry.consul;

import dev.drydock.engine.server.Condition;
import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import dev.drydock.protocol.TimeRange;
import dev.drydock.record.cause.RegistryKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.registry.Directory;
import dev.drydock.sim.registry.DiscoverySpec;
import dev.drydock.sim.registry.RegisteredService;
import dev.drydock.sim.registry.ensemble.EnsembleDirectory;
import java.util.List;
import java.util.Optional;

/** The settings of Consul and its clients, under the names of its configuration and of its HTTP interface. */
@About("settings of Consul")
public record ConsulSpec(
        @About("The health check that the agent on a server's machine runs.")
        CheckSpec check,

        @About(value = "How balancers read the passing servers: with blocking queries, or through DNS.", key = "read")
        Reading reading,

        @About("A blocking query returns after this time, at most 10m, and up to a sixteenth more if nothing changes.")
        @Range(min = 1e7, max = 1e15)
        long waitNanos,

        @About("Whether any Consul server answers blocking queries from its own copy, even without a leader.")
        boolean stale,

        @About("Time after which a balancer repeats a blocking query that failed.") @Range(min = 1e7, max = 1e15)
        long retryNanos,

        @About("With DNS: time for which a balancer keeps an answer, whatever its TTL, before it asks again.")
        @Range(min = 1e7, max = 1e15)
        long refreshNanos,

        @About(value = "How Consul answers DNS queries.", key = "dns_config")
        Dns dns,

        @About(value = "How agents find dead machines.", key = "gossip_lan")
        Gossip gossip,

        @About("The timing of Consul's servers.") Performance performance)
        implements DiscoverySpec {
    private static final long SECOND = 1_000_000_000L;

    /** Consul's defaults, an HTTP check every ten seconds, and blocking queries. */
    public static final ConsulSpec DEFAULTS = new ConsulSpec(
            CheckSpec.DEFAULTS,
            Reading.BLOCKING,
            300 * SECOND,
            false,
            SECOND,
            5 * SECOND,
            Dns.DEFAULTS,
            Gossip.DEFAULTS,
            Performance.DEFAULTS);

    /** The ways in which a balancer reads the catalog. */
    @About("a way to read")
    public enum Reading {
        BLOCKING,
        DNS
    }

    /** The settings under {@code dns_config}. */
    public record Dns(
            @About(
                    value =
                            "TTL of answers, rounded down to whole seconds, for which a resolver that all balancers share caches them.",
                    key = "service_ttl")
            @Range(max = 1e15)
            long ttlNanos,

            @About(
                    value = "Whether any Consul server answers from its own copy, even without a leader.",
                    key = "allow_stale")
            boolean stale,

            @About(
                    value = "A server that has had no leader for this long no longer answers by itself.",
                    key = "max_stale")
            @Range(above = 0)
            long maxStaleNanos) {
        /** No caching, and stale answers for ten years. */
        public static final Dns DEFAULTS = new Dns(0, true, 87_600 * 3_600 * SECOND);

        public Dns {
            Bounds.check(Dns.class, ttlNanos, stale, maxStaleNanos);
        }

        /** Returns the TTL that answers carry. */
        public long grantedTtlNanos() {
            return ttlNanos / SECOND * SECOND;
        }
    }

    /** The settings under {@code gossip_lan}. */
    public record Gossip(
            @About(
                    value = "Time between two probes of an agent; a probe without an answer by then fails.",
                    key = "probe_interval")
            @Range(min = 1e6, max = 3600e9)
            long probeNanos,

            @About(
                    value =
                            "A suspect has failed after this many probe intervals times log10 of the number of agents, if"
                                    + " others confirm it; up to six times later if not.",
                    key = "suspicion_mult")
            @Range(min = 1, max = 1_000)
            int suspicion,

            @About(
                    value =
                            "Time between two rounds of gossip, and so until the leader hears of a failure. Probes carry news too, so it counts as at most probe_interval.",
                    key = "gossip_interval")
            @Range(min = 1e6, max = 3600e9)
            long gossipNanos) {
        /** The defaults for a LAN. */
        public static final Gossip DEFAULTS = new Gossip(SECOND, 4, SECOND / 5);

        public Gossip {
            Bounds.check(Gossip.class, probeNanos, suspicion, gossipNanos);
        }

        /** Returns the time between two chances to pass news on, in a round of gossip or with a probe. */
        public long newsNanos() {
            return Math.min(gossipNanos, probeNanos);
        }
    }

    /** The settings under {@code performance}. */
    public record Performance(
            @About(value = "Factor on all timeouts of Raft; 1 is the fastest.", key = "raft_multiplier")
            @Range(min = 1, max = 10)
            int multiplier,

            @About(value = "How long a request waits for a leader to be elected.", key = "rpc_hold_timeout")
            @Range(max = 3600e9)
            long holdNanos) {
        /** The defaults. */
        public static final Performance DEFAULTS = new Performance(5, 7 * SECOND);

        public Performance {
            Bounds.check(Performance.class, multiplier, holdNanos);
        }
    }

    public ConsulSpec {
        Bounds.check(
                ConsulSpec.class, check, reading, waitNanos, stale, retryNanos, refreshNanos, dns, gossip, performance);
    }

    /** Returns the wait that blocking queries get. */
    public long grantedWaitNanos() {
        return Math.min(waitNanos, 600 * SECOND);
    }

    @Override
    public Optional<Expiry> expiry(Condition server) {
        boolean byTtl = check.ttlNanos().isPresent();
        boolean fails = byTtl
                ? server.down() || server.paused()
                : check.tcp().isPresent()
                        ? server.down()
                        : !server.speaks() || server.errors() == 1 || server.loses() == 1;
        if (!fails) {
            return Optional.empty();
        }
        long every = check.ttlNanos().orElse(check.everyNanos());
        Term rule = (byTtl ? RegistryKind.CHECK_TTL : RegistryKind.CHECK).of(Term.time(every));
        if (server.silent()) {
            rule = RegistryKind.GOSSIP.of();
        } else if (!byTtl && check.failures() > 1) {
            rule = RegistryKind.CHECKS.of(check.failures());
        }
        // A suspicion that no other agent confirms lasts six times as long.
        long noticed = server.silent()
                ? gossip.probeNanos() * (10 + 6L * gossip.suspicion())
                : (every + check.timeoutNanos()) * Math.max(1, check.failures());
        Lag lag = andReading(new Lag(rule, noticed), every);
        return Optional.of(new Expiry(lag.rule(), lag.longestNanos() + 2 * SECOND, false));
    }

    /** Adds the age of DNS answers to a lag, and takes their rule if they can be older than this. */
    private Lag andReading(Lag lag, long nanos) {
        return readingLag()
                .map(cached -> new Lag(
                        cached.longestNanos() > nanos ? cached.rule() : lag.rule(),
                        lag.longestNanos() + cached.longestNanos()))
                .orElse(lag);
    }

    @Override
    public Optional<Lag> readingLag() {
        long cached = refreshNanos + dns.grantedTtlNanos();
        String cache = dns.grantedTtlNanos() > refreshNanos ? "service_ttl" : "refresh";
        Term rule = RegistryKind.DNS.of(Term.time(cached), cache);
        return reading == Reading.DNS ? Optional.of(new Lag(rule, cached)) : Optional.empty();
    }

    @Override
    public Optional<Lag> listingLag() {
        if (check.ttlNanos().isPresent() || check.status() == CheckSpec.Status.PASSING) {
            return readingLag();
        }
        long checks = check.everyNanos() * Math.max(1, check.successes());
        Term rule = RegistryKind.CHECK.of(Term.time(check.everyNanos()));
        return Optional.of(andReading(new Lag(rule, checks), checks));
    }

    @Override
    public String system() {
        return "Consul";
    }

    @Override
    public List<Object> shared() {
        return List.of(gossip, performance);
    }

    /**
     * Covers two rounds, which Consul 1.7 needs: the first candidate is refused by followers that still have a leader,
     * and they then become candidates in the same term. A round takes one to two seconds times the multiplier, the
     * first up to three.
     */
    @Override
    public Optional<Elections> elections() {
        long unit = performance.multiplier() * SECOND;
        return Optional.of(Elections.random(new TimeRange(2 * unit, 5 * unit), unit / 10));
    }

    @Override
    public Directory directory(Simulation simulation, List<RegisteredService> services, int nodes) {
        return new EnsembleDirectory(simulation, services, nodes, ensemble -> new Consul(ensemble, this));
    }

    static ConsulSpec of(RegisteredService service) {
        return (ConsulSpec) service.discovery();
    }
}
