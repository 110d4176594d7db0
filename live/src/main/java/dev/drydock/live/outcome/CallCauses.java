package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Follows the requests of a live service into their calls, which the servers have reported with each request's identifier. */
final class CallCauses {
    private final Served served;
    private final Function<String, RequestCauses> services;
    private final Function<Attempted, Map<Term, Long>> group;

    /** By request: its calls, the one that ended last first. */
    private final Map<Long, List<MadeCall>> byRequest;

    /** By server: its calls by their beginning; none unless they hold cores. */
    private final Map<Integer, TreeMap<Long, MadeCall>> byServer = new HashMap<>();

    private final long longest;

    /**
     * @param services finds the causes of another service
     * @param group tells where the time of an operation went
     */
    CallCauses(Served served, Function<String, RequestCauses> services, Function<Attempted, Map<Term, Long>> group) {
        this.served = served;
        this.services = services;
        this.group = group;
        List<MadeCall> made = served.calls().made();
        this.byRequest = made.stream()
                .sorted(Comparator.comparingLong(MadeCall::ended).reversed())
                .collect(Collectors.groupingBy(MadeCall::of));
        this.longest = made.stream().mapToLong(CallCauses::nanos).max().orElse(0);
        if (served.calls().holdsCore()) {
            made.forEach(call -> byServer.computeIfAbsent(call.server(), any -> new TreeMap<>())
                    .put(call.began(), call));
        }
    }

    private static long nanos(MadeCall call) {
        return call.ended() - call.began();
    }

    private Stream<MadeCall> of(Request request) {
        return byRequest.getOrDefault(request.id(), List.of()).stream()
                .filter(call -> call.began() >= request.arrivedNanos() && call.began() < request.awaitedUntil());
    }

    /** Returns the time that a request spent in calls, at most this much. Of calls that overlap, the one that ended last counts. */
    Map<Term, Long> times(Request request, long most) {
        Map<Term, Long> times = new LinkedHashMap<>();
        long until = request.awaitedUntil();
        long left = most;
        for (MadeCall call : of(request)
                .filter(each -> request.ended() != Ended.OK || each.ended() <= request.endedNanos())
                .toList()) {
            long counted = Math.min(left, Math.min(until, call.ended()) - call.began());
            if (counted > 0) {
                double share = (double) counted / nanos(call);
                split(call, (part, nanos) -> times.merge(part, (long) (share * nanos), Long::sum));
                until = call.began();
                left -= counted;
            }
        }
        return times;
    }

    private void split(MadeCall call, BiConsumer<Term, Long> into) {
        if (call instanceof MadeCall.ToGroup sent) {
            group.apply(sent.attempted())
                    .forEach((cause, nanos) -> into.accept(RequestKind.IN_GROUP.of(served.service(), cause), nanos));
        } else if (call instanceof MadeCall.ToService sent && !sent.callee().isEmpty()) {
            services.apply(sent.callee())
                    .times(sent.request(), RequestKind.IN_CALLEE.of(sent.callee()))
                    .forEach(into);
        }
    }

    /** Returns the largest part of a request's calls, if they took most of its time. */
    Optional<Term> delay(Request request) {
        long all = request.awaitedUntil() - request.arrivedNanos();
        Map<Term, Long> times = times(request, all);
        return 2 * sum(times) > all ? Optional.of(largest(times)) : Optional.empty();
    }

    /** Returns why a request's calls failed. The longest failure is closer to the root than those that followed from it. */
    Optional<Term> failure(Request request) {
        return of(request)
                .filter(call -> !call.succeeded() && call.ended() <= request.endedNanos())
                .max(Comparator.comparingLong(CallCauses::nanos))
                .map(this::loss);
    }

    private Term loss(MadeCall call) {
        return switch (call) {
            case MadeCall.ToGroup sent -> RequestKind.LOST_IN_GROUP.of(largest(group.apply(sent.attempted())));
            case MadeCall.ToService sent ->
                sent.callee().isEmpty()
                        ? RequestKind.KEPT_FROM_GROUP.of(RequestKind.SHED_BY_CALLER.of())
                        : RequestKind.IN_CALL.of(
                                sent.callee(), services.apply(sent.callee()).loss(sent.request()));
        };
    }

    /** Returns the queue of a server and what its cores waited for, if most of them were in calls halfway through a request. */
    Optional<Term> heldQueue(int server, Request request) {
        long at = (request.arrivedNanos() + request.awaitedUntil()) / 2;
        List<MadeCall> open = byServer.getOrDefault(server, new TreeMap<>()).subMap(at - longest, at).values().stream()
                .filter(call -> call.ended() > at)
                .filter(call -> !(call instanceof MadeCall.ToService kept
                        && kept.callee().isEmpty()))
                .toList();
        if (2 * open.stream().map(MadeCall::of).distinct().count()
                <= served.servers().get(server).cores()) {
            return Optional.empty();
        }
        Map<Term, Long> waits = new LinkedHashMap<>();
        for (MadeCall call : open) {
            switch (call) {
                case MadeCall.ToGroup sent ->
                    group.apply(sent.attempted())
                            .forEach((cause, nanos) ->
                                    waits.merge(RequestKind.HELD_IN_GROUP.of(cause), nanos, Long::sum));
                case MadeCall.ToService sent ->
                    waits.merge(RequestKind.HELD_BY.of(sent.callee()), nanos(call), Long::sum);
            }
        }
        return Optional.of(RequestKind.QUEUE.of(served.service()).with(largest(waits)));
    }

    static long sum(Map<Term, Long> times) {
        return times.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Term largest(Map<Term, Long> times) {
        return Collections.max(times.entrySet(), Map.Entry.comparingByValue()).getKey();
    }
}
