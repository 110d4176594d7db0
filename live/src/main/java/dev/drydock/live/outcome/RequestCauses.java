package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Population;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.TimeSplit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Why the requests to a live service were lost, from what their clients saw and the faults of the servers at that time. */
final class RequestCauses {

    /** With which a server answers when its calls have failed. */
    private static final int SERVER_ERROR = 500;

    private final Served served;
    private final CallCauses calls;

    private final ServerHistory history;

    RequestCauses(Served served, ServerHistory history, CallCauses calls) {
        this.calls = calls;
        this.served = served;
        this.history = history;
    }

    /** Adds the causes and the times of the requests that are measured. */
    void record(List<Request> measured, String prefix, Recording recording) {
        Population of = new Population(served.service(), "request");
        TimeSplit times = new TimeSplit();
        Term rest = rest();
        List<Term> parts = new ArrayList<>();
        Map<Term, Cause> worded = new LinkedHashMap<>();
        for (Request request : measured) {
            long arrived = request.arrivedNanos();
            boolean ended = request.endedNanos() != Long.MAX_VALUE;
            if (!ended || request.ended() != Ended.OK) {
                recording.add(new CauseCount(
                        of,
                        ended ? Fate.FAILED : Fate.UNANSWERED,
                        prefix + (ended ? Measures.ERRORS : Measures.UNFINISHED),
                        worded.computeIfAbsent(loss(request), Cause::of),
                        1,
                        measured.size(),
                        arrived));
            } else if (times.takes(arrived, request.endedNanos() - arrived)) {
                times(request, rest).forEach((part, nanos) -> {
                    if (!parts.contains(part)) {
                        parts.add(part);
                    }
                    times.add(parts.indexOf(part), nanos);
                });
            }
        }
        times.record(of, prefix + Measures.SOJOURN, part -> Cause.of(parts.get(part)), recording);
    }

    private Term rest() {
        return RequestKind.REST.of(
                served.service(), served.workload().isPresent() ? RequestKind.IN_CONTAINERS.of() : Term.NOTHING);
    }

    /** Returns where the time of a request went: into the queue, its calls, and this rest. */
    Map<Term, Long> times(Request request, Term rest) {
        long all = request.awaitedUntil() - request.arrivedNanos();
        long waited = Math.min(request.waitedNanos(), all);
        Map<Term, Long> times = new LinkedHashMap<>();
        times.put(RequestKind.QUEUE.of(served.service()), waited);
        times.putAll(calls.times(request, all - waited));
        times.put(rest, all - CallCauses.sum(times));
        return times;
    }

    /** Returns why a request failed or was never answered. */
    Term loss(Request request) {
        return request.endedNanos() == Long.MAX_VALUE
                ? calls.delay(request).map(RequestKind.STUCK::of).orElseGet(() -> ofSilence(request))
                : ofFailure(request);
    }

    private Term ofSilence(Request request) {
        return request.patienceNanos() < Served.PATIENCE_NANOS
                ? RequestKind.STUCK.of(rest())
                : whileFaulty(request, RequestKind.NO_ANSWER.of(Term.time(Served.PATIENCE_NANOS)));
    }

    private Term ofFailure(Request request) {
        Symptom symptom = request.symptom().orElse(new Symptom(0, null, null));
        int server = IntStream.range(0, served.servers().size())
                .filter(number -> ("s" + (number + 1)).equals(symptom.server()))
                .findFirst()
                .orElse(-1);
        Optional<ServerState> state = server < 0
                ? Optional.empty()
                : states(server, request)
                        .filter(each -> explains(each, request.ended(), symptom))
                        .findFirst();
        if (request.ended() == Ended.UNROUTED) {
            return IntStream.range(0, served.servers().size())
                            .allMatch(each -> states(each, request).anyMatch(ServerState::servesNothing))
                    ? RequestKind.ALL_DOWN.of()
                    : RequestKind.NO_SERVER.of();
        } else if (state.isPresent()) {
            return atFaultyServer(Term.some(List.of(symptom.server())), state.get(), request.ended())
                    .keyed("health");
        } else if (symptom.broken() != null) {
            return (symptom.status() == 0 ? RequestKind.BALANCER_BROKE : RequestKind.SERVER_BROKE)
                    .of(lower(symptom.broken()));
        } else if (request.ended() == Ended.REJECTED && request.attempts() == 0) {
            return RequestKind.SHED_BY_CALLER.of();
        } else if (request.ended() == Ended.REJECTED && server >= 0) {
            return calls.heldQueue(server, request).map(RequestKind.NO_ROOM::of).orElse(RequestKind.SHED.of());
        } else if (request.ended() == Ended.TIMED_OUT && server >= 0) {
            return calls.delay(request)
                    .or(() -> calls.heldQueue(server, request))
                    .map(RequestKind.TIMEOUT::of)
                    .orElse(RequestKind.TOO_SLOW.of());
        }
        return calls.failure(request)
                .filter(any -> symptom.status() == SERVER_ERROR)
                .orElseGet(() -> ofStatus(request, symptom));
    }

    private Term ofStatus(Request request, Symptom symptom) {
        return whileFaulty(
                request,
                symptom.status() == 0
                        ? RequestKind.ENDED.of(lower(request.ended()).replace('_', '-'))
                        : RequestKind.HTTP_STATUS.of(symptom.status()));
    }

    /** Returns true if a server in this state fails requests in the way that the client saw. */
    private static boolean explains(ServerState state, Ended ended, Symptom symptom) {
        return switch (state) {
            case CRASHED, SILENT -> ended == Ended.TIMED_OUT || symptom.broken() != null;
            case FROZEN -> ended != Ended.FAILED || symptom.broken() != null;
            case FAILING, ERRING -> ended == Ended.FAILED;
            case LEAKING -> ended == Ended.TIMED_OUT;
            case SLOWED -> ended != Ended.FAILED;
            case WELL -> false;
        };
    }

    private Term atFaultyServer(Term server, ServerState state, Ended ended) {
        RequestKind limit = ended == Ended.TIMED_OUT ? RequestKind.TIMEOUT : RequestKind.NO_ROOM;
        return state == ServerState.FROZEN || state == ServerState.SLOWED
                ? limit.of(state.kind.of(served.service(), server))
                : state.kind.of(server);
    }

    /** Returns a cause whose server is not known, with the worst fault of any server at that time. */
    private Term whileFaulty(Request request, Term cause) {
        ServerState state = IntStream.range(0, served.servers().size())
                .boxed()
                .flatMap(server -> states(server, request))
                .min(Comparator.naturalOrder())
                .orElse(ServerState.WELL);
        return state == ServerState.WELL ? cause : RequestKind.WHILE_FAULTY.of(cause, lower(state));
    }

    /** Returns the states of a server while a request was under way, from the worst. */
    private Stream<ServerState> states(int server, Request request) {
        return history.during(server, request.arrivedNanos(), request.awaitedUntil()).stream();
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
