package dev.drydock.live.balancer;

import dev.drydock.live.http.ProcessMeasures;
import dev.drydock.live.plan.BalancerPart;
import dev.drydock.live.process.Timings;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.course.Counts;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Statistics of a balancer since the run began. For the loop's thread. */
final class BalancerMeasures {
    private final BalancerPart part;
    private final long since;
    private final Timings proxied;
    private final long[] picks;
    private final List<Map<Ended, Long>> attempts;
    private final Map<Ended, Long> requests = new EnumMap<>(Ended.class);
    private final Counts counts = new Counts();
    private long sent;
    private long extra;
    private long malformed;
    private long idleNotices;
    private long wastedNanos;

    BalancerMeasures(BalancerPart part, long now) {
        this.part = part;
        this.since = now;
        this.proxied = new Timings(Kind.PROXY, part.service() + "-b" + (part.number() + 1));
        this.picks = new long[part.servers().size()];
        this.attempts = part.servers().stream()
                .<Map<Ended, Long>>map(server -> new EnumMap<>(Ended.class))
                .toList();
    }

    void picked(int server) {
        picks[server]++;
    }

    /** Discards the timings so far; counters continue. */
    void forget() {
        proxied.forget();
    }

    void proxied(long nanos) {
        proxied.add(nanos);
    }

    void ended(int server, Ended ended) {
        attempts.get(server).merge(ended, 1L, Long::sum);
    }

    void over(Ended ended, int tries) {
        requests.merge(ended, 1L, Long::sum);
        sent += tries;
        extra += Math.max(0, tries - 1);
    }

    Counts counts() {
        return counts;
    }

    void malformed() {
        malformed++;
    }

    /** Adds the time that a server worked on an attempt that had been given up, and that it answered all the same. */
    void wasted(long nanos) {
        wastedNanos += nanos;
    }

    void idleNotice() {
        idleNotices++;
    }

    long picks(int server) {
        return picks[server];
    }

    long requests(Ended ended) {
        return requests.getOrDefault(ended, 0L);
    }

    ProcessMeasures toProcessMeasures(Proxy proxy, long now) {
        SortedMap<String, Long> counters = new TreeMap<>();
        for (int server = 0; server < picks.length; server++) {
            String name = part.servers().get(server).name();
            counters.put("picks." + name, picks[server]);
            attempts.get(server)
                    .forEach((ended, count) -> counters.put("attempts." + label(ended) + "." + name, count));
        }
        counters.put("picks", Arrays.stream(picks).sum());
        if (part.servers().stream().anyMatch(server -> server.zone() != part.zone())) {
            counters.put("crossed", crossed());
        }
        requests.forEach((ended, count) -> counters.put("requests." + label(ended), count));
        counts.sums().forEach((name, sum) -> counters.put("counted." + name, sum));
        counters.put("attempts", sent);
        counters.put("attempts.extra", extra);
        counters.put("malformed", malformed);
        counters.put("idleNotices", idleNotices);
        counters.put("inFlight", (long) proxy.inProgress());
        counters.put("probes", proxy.probes());
        counters.put("wasted.nanos", wastedNanos);
        counters.put("panic.nanos", proxy.roster().panicNanos());
        counters.put("ejections", proxy.roster().ejections());
        counters.put("breakerOpenings", proxy.breakerOpenings());
        counters.put("span.nanos", now - since);
        return new ProcessMeasures(List.of(proxied.sampled()), counters);
    }

    /** Returns the number of attempts sent to servers in other zones. */
    private long crossed() {
        long sum = 0;
        for (int server = 0; server < picks.length; server++) {
            sum += part.servers().get(server).zone() == part.zone() ? 0 : picks[server];
        }
        return sum;
    }

    private static String label(Ended ended) {
        return ended.name().toLowerCase(Locale.ROOT);
    }
}
