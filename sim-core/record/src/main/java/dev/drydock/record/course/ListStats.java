package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TimelineEvent.Mark;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Compares the balancers' lists with the servers that can answer: how long they were wrong, in which way, and how many
 * requests that cost. Events must be reported in the order of time.
 */
public final class ListStats {
    /** What a server can do. */
    public enum State {
        ANSWERS,
        /** It answers no request with success: it is down, frozen, a black hole or a sinkhole. */
        DEAD,
        /** It answers, but has asked to be taken off the list. No list is wrong about it. */
        LEAVING
    }

    /** The ways in which a list can be wrong about a server. */
    public enum Mistake {
        DEAD_LISTED("discovery.deadListed", "discovery.lost.dead", "Dead servers that are listed"),
        NEW_UNLISTED("discovery.newWait", "discovery.lost.new", "New servers that are not listed"),
        LIVING_REMOVED("discovery.livingRemoved", "discovery.lost.removed", "Living servers that were removed");

        private final String measure;
        private final String lost;
        private final String title;

        Mistake(String measure, String lost, String title) {
            this.measure = measure;
            this.lost = lost;
            this.title = title;
        }
    }

    private static final String LONGEST = ".longest";
    private static final int MOST_SHOWN = 200;
    /** A container that has deregistered and is dropped within this time does not count as a dead server that was listed. */
    private static final long PROMPT_NANOS = 100_000_000;

    private final Window window;
    private final int[][] lists;
    private final List<Server> servers = new ArrayList<>();
    private final Map<Mistake, Tally> tallies = new EnumMap<>(Mistake.class);
    private final List<Period> shown = new ArrayList<>();
    private long removals;
    private boolean over;

    /** Null unless the registry counts look-ups. */
    private LookupStats lookups;

    private record Period(int server, Mistake mistake, long from, long until) {}

    /** One server, and the mistake that lists have made about it since its state last changed. */
    private static final class Server {
        final int number;
        State state = State.ANSWERS;
        Mistake mistake = Mistake.NEW_UNLISTED;
        /** True if it was added during the trial, as containers are. */
        boolean added;
        /** True if it is such a server, and was leaving when it died. */
        boolean deregistered;

        int listedBy;
        /** Number of balancers whose list is wrong about it. */
        int wrong;

        long since;
        long changed;
        long lastWrong;
        /** Integral of {@link #wrong} over the measured time. */
        double area;

        Server(int number) {
            this.number = number;
        }
    }

    /** One kind of mistake, over all servers. */
    private final class Tally {
        /** Number of pairs of a balancer and a server about which its list makes this mistake. */
        final Gauge wrong = new Gauge(window);

        final Periods spans = new Periods(window);

        int periods;
        double periodNanos;
        long lost;
    }

    /** Starts at time 0, with servers that answer and empty lists. */
    public ListStats(Window window, int serverCount, int balancers) {
        this.window = window;
        this.lists = new int[balancers][0];
        Arrays.stream(Mistake.values()).forEach(mistake -> tallies.put(mistake, new Tally()));
        while (servers.size() < serverCount) {
            servers.add(new Server(servers.size()));
            judge(servers.getLast(), 0);
        }
    }

    /** Adds the next server, which answers from now on. */
    public void add(long now) {
        Server server = new Server(servers.size());
        server.since = now;
        server.added = true;
        servers.add(server);
        if (!over) {
            judge(server, now);
        }
    }

    /** Returns the statistics of look-ups, which are measured from the first call on. */
    public LookupStats lookups() {
        lookups = lookups == null ? new LookupStats(window) : lookups;
        return lookups;
    }

    /** Records the state of a server. */
    public void became(int number, State state, long now) {
        Server server = servers.get(number);
        if (!over && server.state != state) {
            close(server, now);
            server.deregistered = server.added && server.state == State.LEAVING && state == State.DEAD;
            server.state = state;
            server.mistake = state == State.DEAD ? Mistake.DEAD_LISTED : Mistake.NEW_UNLISTED;
            judge(server, now);
        }
    }

    /** Records the list of a balancer, in ascending order. */
    public void listed(int balancer, int[] next, long now) {
        int[] before = lists[balancer];
        lists[balancer] = next;
        int old = 0;
        int fresh = 0;
        while (!over && (old < before.length || fresh < next.length)) {
            int left = old < before.length ? before[old] : Integer.MAX_VALUE;
            int right = fresh < next.length ? next[fresh] : Integer.MAX_VALUE;
            if (left != right) {
                change(servers.get(Math.min(left, right)), left < right ? -1 : 1, now);
            }
            old += left <= right ? 1 : 0;
            fresh += right <= left ? 1 : 0;
        }
    }

    private void change(Server server, int listings, long now) {
        if (listings < 0 && server.state == State.ANSWERS && now > 0) {
            removals += isMeasured(now) ? 1 : 0;
            // A wait goes on until all balancers list the server.
            if (server.wrong == 0 || server.mistake != Mistake.NEW_UNLISTED) {
                close(server, now);
                server.mistake = Mistake.LIVING_REMOVED;
            }
        }
        server.listedBy += listings;
        judge(server, now);
    }

    private boolean isMeasured(long now) {
        return now >= window.warmupNanos() && now < window.endNanos();
    }

    private void judge(Server server, long now) {
        wrong(
                server,
                switch (server.state) {
                    case DEAD -> server.listedBy;
                    case ANSWERS -> lists.length - server.listedBy;
                    case LEAVING -> 0;
                },
                now);
    }

    private void wrong(Server server, int balancers, long now) {
        if (server.wrong > 0 && now > server.changed) {
            server.area += (double) server.wrong * Math.max(0, now - Math.max(server.changed, window.warmupNanos()));
            server.lastWrong = now;
        }
        tally(server.mistake).wrong.add(balancers - server.wrong, now);
        server.wrong = balancers;
        server.changed = now;
    }

    /** Ends a server's period, which counts from the end of the warm-up. */
    private void close(Server server, long now) {
        boolean open = over && server.wrong > 0;
        wrong(server, 0, now);
        boolean counts = server.lastWrong - server.since >= (server.deregistered && !open ? PROMPT_NANOS : 1);
        if (counts && shown.size() < MOST_SHOWN) {
            shown.add(new Period(server.number, server.mistake, server.since, server.lastWrong));
        }
        if (counts && server.area > 0) {
            Tally tally = tally(server.mistake);
            tally.periods++;
            tally.periodNanos += server.area / lists.length;
            tally.spans.add(server.since, open ? Long.MAX_VALUE : server.lastWrong);
        }
        server.area = 0;
        server.since = now;
    }

    private Tally tally(Mistake mistake) {
        return tallies.get(mistake);
    }

    /**
     * Counts a request as lost, until {@link #spared} takes that back, if a wrong list misleads one of its attempts.
     *
     * @param server the attempt's; negative if the balancer had none
     * @return the mistake that misled it; null if none did, or if requests are not measured now
     */
    public Mistake misleads(int server, long now) {
        Mistake mistake = server < 0 ? missing() : servers.get(server).state == State.DEAD ? Mistake.DEAD_LISTED : null;
        if (mistake == null || !isMeasured(now)) {
            return null;
        }
        tally(mistake).lost++;
        return mistake;
    }

    /** Returns the mistake for which lists lack a server that answers; null if they lack none. */
    public Mistake missing() {
        if (tally(Mistake.LIVING_REMOVED).wrong.value() > 0) {
            return Mistake.LIVING_REMOVED;
        }
        return tally(Mistake.NEW_UNLISTED).wrong.value() > 0 ? Mistake.NEW_UNLISTED : null;
    }

    /** Records that a request that was misled has succeeded all the same, or is no longer needed. */
    public void spared(Mistake mistake) {
        tally(mistake).lost--;
    }

    /** Marks the end of the load. */
    public void markEnd(long now) {
        over = true;
        servers.forEach(server -> close(server, now));
        tallies.values().forEach(tally -> tally.wrong.add(0, now));
    }

    /** Adds the measures, after {@link #markEnd}. A time is left out if no server gave occasion for it. */
    public void measure(String prefix, Map<String, Double> measures) {
        for (Mistake mistake : Mistake.values()) {
            measures.put(prefix + mistake.lost, (double) tally(mistake).lost);
            times(mistake, prefix, measures);
        }
        measures.put(prefix + Mistake.LIVING_REMOVED.measure, removals / (double) lists.length);
        if (lookups != null) {
            lookups.measure(prefix, measures);
        }
    }

    /** Adds the times that are only lower bounds, because a list was still wrong at the end. */
    public void censored(String prefix, Map<String, Double> times) {
        Arrays.stream(Mistake.values())
                .filter(mistake -> tally(mistake).spans.isOpen())
                .forEach(mistake -> times(mistake, prefix, times));
    }

    private void times(Mistake mistake, String prefix, Map<String, Double> times) {
        Tally tally = tally(mistake);
        if (mistake != Mistake.LIVING_REMOVED && tally.periods > 0) {
            times.put(prefix + mistake.measure, tally.periodNanos / tally.periods);
            times.put(prefix + mistake.measure + LONGEST, (double) tally.spans.longest());
        }
    }

    /**
     * Returns remarks that begin and end the first periods in which a list was wrong, in order for each server.
     *
     * @param names returns the name of a server on the timeline
     */
    public List<TimelineEvent> timeline(IntFunction<String> names) {
        List<TimelineEvent> events = new ArrayList<>();
        for (Period period : shown) {
            String name = names.apply(period.server());
            events.add((period.mistake() == Mistake.DEAD_LISTED ? Mark.STALE : Mark.UNLISTED).at(period.from(), name));
            if (period.until() < window.endNanos()) {
                events.add(Mark.RIGHT_AGAIN.at(period.until(), name));
            }
        }
        return events;
    }

    /** Adds a track for each mistake: the number of servers, as a mean over the balancers. */
    public void record(String service, Recording recording) {
        for (Mistake mistake : Mistake.values()) {
            recording.add(tally(mistake).wrong.track(mistake.measure, mistake.title, service, lists.length));
        }
        if (lookups != null) {
            lookups.record(service, recording);
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Discovery",
                Measure.period(
                                Mistake.DEAD_LISTED.measure,
                                "Dead server listed",
                                "Time for which balancers listed a server that was down, frozen or failed every"
                                        + " request: mean over these faults and the balancers. Pauses for garbage collection"
                                        + " do not count, nor does a container that deregisters and is dropped within 100 ms"
                                        + " of its end.")
                        .phrased("time to deregister a dead server")
                        .stated("a dead server was listed for %s")
                        .ranked(191)
                        .answering(5)
                        .tolerating(0.25),
                Measure.period(
                                Mistake.DEAD_LISTED.measure + LONGEST,
                                "Dead server listed, longest",
                                "Longest time from a server's death until no balancer listed it, or it answered again.")
                        .phrased("longest time to deregister a dead server"),
                Measure.period(
                                Mistake.NEW_UNLISTED.measure,
                                "Wait of a new server",
                                "Time from when a server started, or answered again, until balancers listed it: mean"
                                        + " over the servers that had to wait and the balancers.")
                        .phrased("wait of a new server")
                        .stated("a new server waited %s to be listed")
                        .ranked(192)
                        .tolerating(0.25),
                Measure.period(
                                Mistake.NEW_UNLISTED.measure + LONGEST,
                                "Wait of a new server, longest",
                                "Longest time from a server's start until all balancers listed it.")
                        .phrased("longest wait of a new server"),
                Measure.count(
                                Mistake.LIVING_REMOVED.measure,
                                "Living servers removed",
                                "Number of times that a balancer's list lost a server that could answer and was not draining: mean over the"
                                        + " balancers.")
                        .phrased("number of healthy servers removed")
                        .tolerating(0.25),
                Measure.count(
                                Mistake.DEAD_LISTED.lost,
                                "Requests lost to dead servers",
                                "Number of requests that were sent to a dead server, or gave up waiting for a"
                                        + " connection to one, and failed or got no answer. A request is lost only to the"
                                        + " first mistake of a list that it meets.")
                        .phrased("number of requests lost to dead servers")
                        .ranked(193)
                        .tolerating(0.25),
                Measure.count(
                                Mistake.NEW_UNLISTED.lost,
                                "Requests lost to the wait",
                                "Number of requests that found no server while a new one waited to be listed, and did"
                                        + " not succeed.")
                        .phrased("number of requests lost while new servers waited")
                        .tolerating(0.25),
                Measure.count(
                                Mistake.LIVING_REMOVED.lost,
                                "Requests lost to removals",
                                "Number of requests that found no server while a living one was removed, and did not"
                                        + " succeed.")
                        .phrased("number of requests lost to the removal of healthy servers")
                        .tolerating(0.25),
                LookupStats.declared());
    }
}
