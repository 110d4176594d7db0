package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Request;
import dev.drydock.live.outcome.TrialData.Served;
import dev.drydock.live.process.LiveEvent;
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

/** Why the requests to a live service were lost, from what their clients saw and the faults of the servers at that time. */
final class RequestCauses {

    /** With which a server answers when its calls have failed. */
    private static final int SERVER_ERROR = 500;

    private final Served served;
    private final CallCauses calls;

    /** By server: its states in the order of time. */
    private final List<List<Change>> changes = new ArrayList<>();

    private record Change(long nanos, ServerState state) {}

    RequestCauses(Served served, TrialData data, CallCauses calls) {
        this.calls = calls;
        this.served = served;

        for (TrialData.Server server : served.servers()) {
            changes.add(data.actions().stream()
                    .filter(action -> action.what() == ControllerAction.What.CONDITION
                            && action.subject().equals(server.process()))
                    .map(action -> new Change(inEffect(action, data), ServerState.valueOf(action.text())))
                    .sorted(Comparator.comparingLong(Change::nanos))
                    .toList());
        }
    }

    /** Returns when a change took effect. A server that was killed counts as crashed until its new process is ready. */
    private static long inEffect(ControllerAction change, TrialData data) {
        long asked = change.nanos() - data.beganNanos();
        Optional<Long> down = data.actions().stream()
                .filter(action -> action.what() == ControllerAction.What.DOWN
                        && action.subject().equals(change.subject()))
                .map(ControllerAction::nanos)
                .filter(nanos -> nanos <= change.nanos())
                .max(Long::compare);
        if (down.isEmpty() || ServerState.valueOf(change.text()) == ServerState.CRASHED) {
            return asked;
        }
        return data.events().stream()
                .filter(event -> event.what() == LiveEvent.What.STARTED)
                .filter(event -> event.process().equals(change.subject()) && event.nanos() > down.get())
                .mapToLong(event -> Math.max(asked, event.nanos() - data.beganNanos()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Adds the causes and the times of the requests that are measured. */
    void record(List<Request> measured, String prefix, Recording recording) {
        Population of = new Population(served.service(), "request");
        TimeSplit times = new TimeSplit();
        Term rest = RequestKind.REST.of(
                served.service(), served.workload().isPresent() ? RequestKind.IN_CONTAINERS.of() : Term.NOTHING);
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
        return whileFaulty(request, RequestKind.NO_ANSWER.of(Term.time(Served.PATIENCE_NANOS)));
    }

    private Term ofFailure(Request request) {
        Symptom symptom = request.symptom().orElse(new Symptom(0, null, null));
        int server = IntStream.range(0, changes.size())
                .filter(number -> ("s" + (number + 1)).equals(symptom.server()))
                .findFirst()
                .orElse(-1);
        ServerState state = server < 0 ? ServerState.WELL : worst(server, request);
        if (request.ended() == Ended.UNROUTED) {
            return IntStream.range(0, changes.size()).allMatch(each -> worst(each, request) != ServerState.WELL)
                    ? RequestKind.ALL_DOWN.of()
                    : RequestKind.NO_SERVER.of();
        } else if (explains(state, request.ended(), symptom)) {
            return atFaultyServer(Term.some(List.of(symptom.server())), state, request.ended())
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
            case CRASHED, FROZEN, SILENT ->
                ended == Ended.TIMED_OUT || symptom.broken() != null || state != ServerState.CRASHED;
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
        ServerState state = IntStream.range(0, changes.size())
                .mapToObj(server -> worst(server, request))
                .min(Comparator.naturalOrder())
                .orElse(ServerState.WELL);
        return state == ServerState.WELL ? cause : RequestKind.WHILE_FAULTY.of(cause, lower(state));
    }

    /** Returns the worst state of a server while a request was under way. */
    private ServerState worst(int server, Request request) {
        long until = request.awaitedUntil();
        ServerState worst = ServerState.WELL;
        for (Change change : changes.get(server)) {
            if (change.nanos() <= request.arrivedNanos()
                    || (change.nanos() <= until && change.state().compareTo(worst) < 0)) {
                worst = change.state();
            }
        }
        return worst;
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
