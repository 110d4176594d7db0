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
import java.util.stream.IntStream;

/** Why the requests to a live service were lost, from what their clients saw and the faults of the servers at that time. */
final class RequestCauses {
    private static final int QUEUE = 0;
    private static final int REST = 1;

    private final Served served;

    /** By server: its states in the order of time. */
    private final List<List<Change>> changes = new ArrayList<>();

    private record Change(long nanos, ServerState state) {}

    RequestCauses(Served served, TrialData data) {
        this.served = served;

        for (TrialData.Server server : served.servers()) {
            changes.add(data.actions().stream()
                    .filter(action -> action.what() == ControllerAction.What.CONDITION
                            && action.subject().equals(server.process()))
                    .map(action -> new Change(action.nanos() - data.beganNanos(), ServerState.valueOf(action.text())))
                    .sorted(Comparator.comparingLong(Change::nanos))
                    .toList());
        }
    }

    /** Adds the causes and the times of the requests that are measured. */
    void record(List<Request> measured, String prefix, Recording recording) {
        Population of = new Population(served.service(), "request");
        TimeSplit times = new TimeSplit();
        Map<Term, Cause> worded = new LinkedHashMap<>();
        for (Request request : measured) {
            long arrived = request.arrivedNanos();
            boolean ended = request.endedNanos() != Long.MAX_VALUE;
            if (!ended || request.ended() != Ended.OK) {
                recording.add(new CauseCount(
                        of,
                        ended ? Fate.FAILED : Fate.UNANSWERED,
                        prefix + (ended ? Measures.ERRORS : Measures.UNFINISHED),
                        worded.computeIfAbsent(ended ? ofFailure(request) : ofSilence(request), Cause::of),
                        1,
                        measured.size(),
                        arrived));
            } else if (times.takes(arrived, request.endedNanos() - arrived)) {
                long waited = Math.min(request.waitedNanos(), request.endedNanos() - arrived);
                times.add(QUEUE, waited);
                times.add(REST, request.endedNanos() - arrived - waited);
            }
        }
        times.record(of, prefix + Measures.SOJOURN, this::part, recording);
    }

    private Cause part(int part) {
        String service = served.service();
        Term more = served.workload().isPresent() ? RequestKind.IN_CONTAINERS.of() : Term.NOTHING;
        return Cause.of(part == QUEUE ? RequestKind.QUEUE.of(service) : RequestKind.REST.of(service, more));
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
            return RequestKind.SHED.of();
        } else if (request.ended() == Ended.TIMED_OUT && server >= 0) {
            return RequestKind.TOO_SLOW.of();
        }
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
        long until = Math.min(request.endedNanos(), request.arrivedNanos() + Served.PATIENCE_NANOS);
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
