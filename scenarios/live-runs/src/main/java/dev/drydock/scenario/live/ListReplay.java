package dev.drydock.scenario.live;

import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Trouble;
import dev.drydock.live.discovery.Unserved;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.live.outcome.TrialData;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.Measures;
import dev.drydock.record.course.ListStats;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Window;
import dev.drydock.sim.registry.Staleness;
import dev.drydock.sim.service.measure.MeteredDiscovery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Replays what the servers and the lists of a live service did, to the classes that measure a simulated one. */
final class ListReplay {
    private static final Condition KILLED = Condition.of(List.of(new Trouble.Crash(false)));

    private final Window window;
    private final long startNanos;
    private final ListStats lists;
    private final Staleness staleness;
    private final List<Step> steps = new ArrayList<>();
    private double staleInWarmup;

    /** Something that happened, at a time since the start of the run. */
    private record Step(long time, LongConsumer action) {}

    /**
     * Starts with empty lists.
     *
     * @param startNanos when the run began, by {@link System#nanoTime}
     * @param initial the condition of each server at that time
     */
    ListReplay(Window window, long startNanos, List<Condition> initial, int balancers) {
        this.window = window;
        this.startNanos = startNanos;
        this.lists = new ListStats(window, initial.size(), balancers);
        this.staleness = new Staleness(balancers);
        for (int server = 0; server < initial.size(); server++) {
            became(startNanos, server, initial.get(server));
        }
        at(startNanos + window.warmupNanos(), now -> staleInWarmup = staleness.meanNanos(now));
    }

    /** Adds the events of the processes with these names, and the kills of the servers. */
    void add(List<LiveEvent> events, List<ControllerAction> actions, List<String> servers, List<String> balancers) {
        for (LiveEvent event : events) {
            if (event.what() == LiveEvent.What.CONDITION) {
                became(
                        event.nanos(),
                        servers.indexOf(event.process()),
                        Plans.json().readValue(event.detail(), Condition.class));
            } else if (event.what() == LiveEvent.What.LISTED) {
                int balancer = balancers.indexOf(event.process());
                int[] listed = Plans.json().readValue(event.detail(), int[].class);
                at(event.nanos(), now -> {
                    lists.listed(balancer, listed, now);
                    staleness.listed(balancer, listed, now);
                });
            }
        }
        for (ControllerAction action : actions) {
            if (action.what() == ControllerAction.What.DOWN && servers.contains(action.subject())) {
                became(action.nanos(), servers.indexOf(action.subject()), KILLED);
            }
        }
    }

    /** Adds requests that did not succeed. Each is lost to the first mistake that misled it. */
    void add(Unserved unserved) {
        for (List<Unserved.Pick> picks : unserved.requests()) {
            boolean[] misled = {false};
            picks.forEach(pick ->
                    at(pick.nanos(), now -> misled[0] = misled[0] || lists.misleads(pick.server(), now) != null));
        }
    }

    private void became(long nanos, int server, Condition condition) {
        at(nanos, now -> {
            lists.became(server, MeteredDiscovery.stateOf(condition), now);
            staleness.up(server, MeteredDiscovery.stateOf(condition) == ListStats.State.ANSWERS, now);
        });
    }

    private void at(long nanos, LongConsumer action) {
        steps.add(new Step(Math.max(0, nanos - startNanos), action));
    }

    /** Replays everything up to the end of the load. */
    TrialData.Lists measure(String service) {
        long end = window.endNanos();
        steps.stream()
                .filter(step -> step.time() < end)
                .sorted(Comparator.comparingLong(Step::time))
                .forEachOrdered(step -> step.action().accept(step.time()));
        lists.markEnd(end);
        SortedMap<String, Double> measures = new TreeMap<>();
        lists.measure("", measures);
        measures.put(Measures.STALE, (staleness.meanNanos(end) - staleInWarmup) / (end - window.warmupNanos()));
        SortedMap<String, Double> censored = new TreeMap<>();
        lists.censored("", censored);
        Recording recording = new Recording();
        lists.record(service, recording);
        return new TrialData.Lists(
                measures, censored, recording.tracks(), lists.timeline(server -> service + "-s" + (server + 1)));
    }
}
