package dev.drydock.imports.trace;

import dev.drydock.imports.draft.Draft;
import dev.drydock.imports.draft.DraftService;
import dev.drydock.imports.draft.Ignored;
import dev.drydock.imports.draft.Place;
import dev.drydock.imports.draft.Settings;
import dev.drydock.imports.draft.Source;
import dev.drydock.imports.draft.Timings;
import dev.drydock.report.wording.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;

/** Describes traced services in a draft. Requests that no simulated call brings become traffic, so each service keeps its load. */
final class TracedSystem {
    /** Relative differences up to this size are neither listed nor made up for. */
    private static final double SLIGHT = 0.02;

    private final Spans spans;
    private final Map<TracedService, Integer> entries = new HashMap<>();

    /** The main entry comes first. */
    private final Map<TracedService, CallPlan> plans = new LinkedHashMap<>();

    private final SequencedSet<TracedService> calleesFirst = new LinkedHashSet<>();

    TracedSystem(Spans spans, List<Request> fromOutside) {
        this.spans = spans;
        fromOutside.forEach(entry -> entries.merge(entry.service, 1, Integer::sum));
        spans.services.values().stream()
                .filter(service -> !service.requests.isEmpty())
                .sorted(Comparator.comparingInt(service -> -entries.getOrDefault(service, 0)))
                .forEachOrdered(this::plan);
    }

    /** Follows frequent calls first, so that a cycle tends to be cut at a rare one. Recurses at most {@link Spans#MOST_SERVICES} deep. */
    private void plan(TracedService service) {
        if (plans.containsKey(service)) {
            return;
        }
        plans.put(service, new CallPlan(service));
        for (CallPlan.Edge edge : plans.get(service).edges().stream()
                .sorted(Comparator.comparingDouble(each -> -each.mean))
                .toList()) {
            plan(edge.callee);
            edge.closesCycle = !calleesFirst.contains(edge.callee);
        }
        calleesFirst.add(service);
    }

    /**
     * Adds the services.
     *
     * @param period nanoseconds from the first request from outside to the last
     * @param seconds the time that those requests stand for
     * @param sampling share of the requests that were traced
     */
    void describe(Draft draft, Place place, long period, double seconds, double sampling) {
        plans.keySet().forEach(service -> draft.service(service.name, place));
        Map<TracedService, Double> called = new HashMap<>();
        for (TracedService service : calleesFirst.reversed()) {
            DraftService drafted = draft.service(service.name, place);
            double requests = called.getOrDefault(service, 0.0);
            double others = Math.max(entries.getOrDefault(service, 0), service.requests.size() - requests);
            if (others > SLIGHT * requests) {
                // Background calls can go on long after the requests from outside.
                double covered = period == 0 ? seconds : Math.max(seconds, service.secondsIfOver(period));
                drafted.rate(Math.max(entries.getOrDefault(service, 0) / seconds, others / covered) / sampling);
                requests += others;
            }
            for (CallPlan.Edge edge : plans.get(service).edges()) {
                called.merge(edge.callee, requests * edge.count(), Double::sum);
            }
            servers(service, drafted.settings());
            calls(plans.get(service), drafted);
            approximations(service, drafted);
            times(service, drafted);
        }
        List<String> cut = new ArrayList<>();
        plans.forEach((service, plan) -> plan.edges().stream()
                .filter(edge -> edge.count() == 0 && !edge.closesCycle)
                .forEach(edge -> cut.add(service.name + " to " + edge.callee.name + " ("
                        + Settings.digits(100 * plan.share(edge), 2) + " %)")));
        if (!cut.isEmpty()) {
            draft.notes()
                    .add(
                            "Only some requests call from " + Words.few(cut)
                                    + ". The load is kept, but a slow or failing callee will not affect its caller. To keep the link, import the traces of one endpoint.");
        }
    }

    private void servers(TracedService service, Settings settings) {
        Instances instances = new Instances(service, spans);
        Source named = instances.named() ? Source.MEASURED : Source.guess("its spans name no instance");
        settings.set(
                "servers.count",
                Long.toString(instances.count()),
                service.instrumented ? named : Source.guess("known only from its clients' spans"));
        int threads = instances.leastThreads();
        if (threads > 1) {
            settings.set(
                    "servers.cores", Integer.toString(threads), Source.guess("the traces show at least this many"));
        }
    }

    private static void calls(CallPlan plan, DraftService drafted) {
        CallPlan.Order order = plan.order();
        for (CallPlan.Edge edge : plan.edges()) {
            for (int fanOut : order.fanOuts(edge)) {
                Settings call = new Settings();
                if (fanOut > 1) {
                    call.set("fanOut", Integer.toString(fanOut), Source.MEASURED);
                }
                drafted.calls().add(new DraftService.Call(edge.callee.name, call));
            }
        }
        if (order.inTurn() && drafted.calls().size() > 1) {
            drafted.settings().set("callOrder", "in-turn", Source.MEASURED);
        }
        if (order.mixed()) {
            list(drafted, "calls that partly overlap", order.inTurn() ? "calls in turn" : "calls side by side");
        }
    }

    private void approximations(TracedService service, DraftService drafted) {
        CallPlan plan = plans.get(service);
        String apart = "own time and separate traffic";
        for (CallPlan.Edge edge : plan.edges()) {
            String calls = "calls to " + edge.callee.name;
            if (edge.closesCycle) {
                list(drafted, calls + " in a cycle", apart);
            } else if (Math.abs(edge.mean - edge.count()) > SLIGHT * edge.mean || plan.share(edge) < 1 - SLIGHT) {
                String each =
                        edge.count() + " in every request" + (edge.mean > edge.count() ? ", the rest as " + apart : "");
                list(
                        drafted,
                        Settings.digits(edge.mean, 3) + " " + calls + " per request",
                        edge.count() == 0 ? apart : each);
            }
        }
        service.asynchronous.forEach(callee -> list(drafted, "asynchronous calls to " + callee, "separate traffic"));
        if (service.callsItself) {
            list(drafted, "calls to itself", "part of the calling request");
        }
    }

    private static void list(DraftService drafted, String what, String instead) {
        drafted.ignored().add(new Ignored(what, drafted.place(), instead));
    }

    private void times(TracedService service, DraftService drafted) {
        long network = service.network();
        if (network > 0) {
            drafted.settings()
                    .set(
                            "balancer.latency",
                            Settings.digits(Math.max(0.001, network / 2e6), 3) + "ms",
                            Source.MEASURED);
        }
        List<Request> timed = service.timed();
        double[] whole = new double[timed.size()];
        double[] own = new double[timed.size()];
        for (int i = 0; i < own.length; i++) {
            Request request = timed.get(i);
            double atServer = (double) (spans.duration(request.span) + Math.max(0, request.outside - network));
            whole[i] = (atServer + (double) network) / 1e9;
            own[i] = Math.max(0, atServer - plans.get(service).waited(request)) / 1e9;
        }
        drafted.latency(Timings.of(whole));
        drafted.ownTime(Timings.of(own));
    }
}
