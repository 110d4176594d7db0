package dev.drydock.imports.trace;

import static dev.drydock.imports.trace.SpanTree.NONE;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Turns spans into the requests of their services. A request begins where a trace enters a service, and owns the spans below. */
final class Requests {
    /** Some libraries round times to milliseconds. */
    private static final long ROUNDING = 1_000_000;

    /** Probes take less than this share of the time of requests with calls, both each and together. */
    private static final double BRIEF = 0.1;

    private final Spans spans;
    private final SpanTree tree;

    /** By span: its request; null for an outside client, or if the request's span is missing. */
    private final Request[] owner;

    /** By span: the number of its children that answer it. */
    private final int[] answers;

    /** Spans that their request does not wait for. */
    private final BitSet detached = new BitSet();

    /** The service that answers each kind of client span; empty if several do. */
    private final Map<Long, Optional<TracedService>> usualCallee = new HashMap<>();

    private final Set<Long> incompleteTraces = new HashSet<>();
    private final List<Request> entries = new ArrayList<>();

    private Requests(Spans spans) {
        this.spans = spans;
        this.tree = new SpanTree(spans);
        this.owner = new Request[spans.size];
        this.answers = new int[spans.size];
    }

    /** Gives each service its requests, and returns those that came from outside. */
    static List<Request> find(Spans spans) {
        Requests requests = new Requests(spans);
        for (int span : requests.tree.order) {
            requests.survey(span);
        }
        for (int span : requests.tree.order) {
            requests.assign(span);
        }
        requests.addUnanswered();
        for (TracedService service : spans.services.values()) {
            for (Request request : service.requests) {
                request.sound &= !requests.incompleteTraces.contains(spans.trace[request.span]);
                if (request.calls.size() > 1) {
                    request.calls.sort(Comparator.comparingLong(call -> call.start));
                }
            }
        }
        requests.leaveOutProbes();
        return requests.entries;
    }

    /** Drops entries of operations that never call and take hardly any time, which would make a service's calls look optional. */
    private void leaveOutProbes() {
        Set<Request> probes = new HashSet<>();
        entries.stream().collect(Collectors.groupingBy(entry -> entry.service)).forEach((service, own) -> {
            List<Request> calling = service.requests.stream()
                    .filter(each -> !each.calls.isEmpty())
                    .toList();
            Set<Integer> operations =
                    calling.stream().map(each -> spans.operation[each.span]).collect(Collectors.toSet());
            double brief = BRIEF * meanTime(calling);
            Set<Request> found = own.stream()
                    .filter(each -> each.sound && !operations.contains(spans.operation[each.span]))
                    .collect(Collectors.groupingBy(each -> spans.operation[each.span]))
                    .values()
                    .stream()
                    .filter(same -> meanTime(same) < brief)
                    .flatMap(List::stream)
                    .collect(Collectors.toSet());
            if (meanTime(found) * found.size() < brief * calling.size()) {
                found.forEach(each -> service.count(Flaw.PROBE));
                service.requests.removeAll(found);
                probes.addAll(found);
            }
        });
        entries.removeAll(probes);
    }

    private double meanTime(Collection<Request> requests) {
        return requests.stream()
                .mapToLong(each -> spans.duration(each.span))
                .average()
                .orElse(0);
    }

    private void survey(int span) {
        TracedService service = spans.service[span];
        int parent = tree.parent[span];
        service.instrumented = true;
        service.marksServers |= spans.is(span, Spans.SERVER);
        service.called |= crosses(span);
        if (parent != NONE && spans.is(parent, Spans.CLIENT) && (crosses(span) || spans.is(span, Spans.SERVER))) {
            answers[parent]++;
            usualCallee.merge(signature(parent), Optional.of(service), (a, b) -> a.equals(b) ? a : Optional.empty());
        }
    }

    private boolean crosses(int span) {
        return tree.parent[span] != NONE && !spans.service[span].equals(spans.service[tree.parent[span]]);
    }

    private long signature(int span) {
        return Spans.hash(Spans.hash(spans.service[span].name.hashCode(), spans.operation[span]), spans.address[span]);
    }

    private void assign(int span) {
        int parent = tree.parent[span];
        if (parent == NONE) {
            assignTop(span);
        } else if (crosses(span) || (spans.is(span, Spans.CONSUMER) && spans.is(parent, Spans.PRODUCER))) {
            owner[span] = request(spans.service[span], span);
            answer(owner[span], parent);
        } else if (owner[parent] == null && spans.is(span, Spans.SERVER)) {
            owner[span] = request(spans.service[span], span);
            join(owner[span], parent, true);
        } else {
            owner[span] = owner[parent];
            if (detached.get(parent) || spans.is(span, Spans.FOLLOWS)) {
                detached.set(span);
            }
            if (spans.is(span, Spans.SERVER) && spans.is(parent, Spans.CLIENT)) {
                spans.service[span].callsItself = true;
            }
        }
    }

    /** Assigns a span without a parent. One that names a parent is still an entry if no traced service calls its own. */
    private void assignTop(int span) {
        TracedService service = spans.service[span];
        boolean orphan = spans.parentId[span] != 0 && !spans.is(span, Spans.FOLLOWS);
        boolean serves = spans.is(span, Spans.SERVER | Spans.CONSUMER)
                || !(spans.is(span, Spans.CLIENT | Spans.PRODUCER) || (orphan && service.marksServers));
        if (orphan) {
            service.count(Flaw.ORPHAN);
        }
        if (serves) {
            owner[span] = request(service, span);
        }
        if (orphan && (service.called || !serves)) {
            incompleteTraces.add(spans.trace[span]);
        } else if (serves) {
            entries.add(owner[span]);
        }
    }

    private Request request(TracedService service, int span) {
        Request request = new Request(service, span, spans.start[span], spans.end[span]);
        request.sound = !spans.is(span, Spans.FAILED);
        if (!request.sound) {
            service.count(Flaw.FAILED);
            Request caller = tree.parent[span] == NONE ? null : owner[tree.parent[span]];
            // A caller that still succeeded has this time in its latency.
            request.sound = caller != null && caller.sound;
        }
        service.requests.add(request);
        return request;
    }

    /** Moves a request to the clock of the span that caused it. */
    private void answer(Request request, int parent) {
        long spare = spans.duration(parent) - spans.duration(request.span);
        boolean waited = !spans.is(request.span, Spans.CONSUMER | Spans.FOLLOWS)
                && !spans.is(parent, Spans.PRODUCER)
                && (spans.is(parent, Spans.CLIENT) || spare >= -ROUNDING);
        if (waited) {
            long start = Math.max(spans.start[parent], Math.min(request.start, spans.start[parent] + spare));
            boolean pair = answers[parent] == 1;
            boolean abandoned = spare < 0 || spans.is(parent, Spans.FAILED);
            if (start - request.start > ROUNDING || (request.start - start > ROUNDING && !abandoned)) {
                request.service.count(Flaw.SKEWED);
                if (!pair) {
                    // Without a client span, nothing shows when the caller waited.
                    incompleteTraces.add(spans.trace[parent]);
                }
            }
            request.start = pair ? spans.start[parent] : start;
            request.end = pair || spare < 0 ? spans.end[parent] : start + spans.duration(request.span);
            request.outside = pair ? Math.max(0, spare) : -1;
            request.sound &= !(pair && spans.is(parent, Spans.FAILED));
        }
        join(request, parent, waited);
    }

    private void join(Request call, int from, boolean waited) {
        Request caller = owner[from];
        if (caller == null) {
            if (!incompleteTraces.contains(spans.trace[from])) {
                entries.add(call);
            }
        } else if (waited && !detached.get(from) && call.end <= spans.end[caller.span] + ROUNDING) {
            caller.waitsFor(call);
        } else {
            caller.service.asynchronous.add(call.service.name);
        }
    }

    /** Adds the calls that only their innermost client span shows. */
    private void addUnanswered() {
        BitSet aboveCall = new BitSet();
        for (int i = tree.order.length - 1; i >= 0; i--) {
            int span = tree.order[i];
            boolean client = spans.is(span, Spans.CLIENT) && !crosses(span);
            if (client && answers[span] == 0 && !aboveCall.get(span)) {
                addUnanswered(span);
            }
            if (tree.parent[span] != NONE && (client || crosses(span) || aboveCall.get(span))) {
                aboveCall.set(tree.parent[span]);
            }
        }
    }

    private void addUnanswered(int span) {
        TracedService caller = spans.service[span];
        Optional<TracedService> usual = usualCallee.get(signature(span));
        TracedService callee = usual == null ? spans.peer[span] : usual.orElse(spans.peer[span]);
        if (callee == null && usual == null && owner[span] != null) {
            callee = spans.named(caller.name + "-remote");
        }
        if (callee == null || callee.equals(caller)) {
            caller.count(Flaw.UNANSWERED);
            return;
        }
        Request call = request(callee, span);
        if (callee.instrumented) {
            callee.count(Flaw.MISSING);
            call.sound = false;
        }
        join(call, span, true);
    }
}
