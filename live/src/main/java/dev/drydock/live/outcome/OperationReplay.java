package dev.drydock.live.outcome;

import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.record.Action;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.CallWaits;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.record.course.Setbacks;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Replays the failed attempts of a live trial's operations, beside the events of the group, to find their causes. */
final class OperationReplay {
    private static final Set<OperationCause> MAY_BE_ANSWERED = Set.of(
            OperationCause.ANSWER, OperationCause.FAULT, OperationCause.NODE_FROZEN, OperationCause.NODE_CUT_OFF);

    private final OperationCauses causes;
    private final GroupCondition condition;
    private final Supplier<Optional<String>> fault;
    private final Queue<Step> steps = new ArrayDeque<>();
    private final IdentityHashMap<Attempted, Open> underWay = new IdentityHashMap<>();

    /** The times of the operations that did more than wait for an answer. */
    private final IdentityHashMap<Attempted, Map<OperationCause, Long>> heldUp = new IdentityHashMap<>();

    private boolean cutShort;

    private record Step(Attempted of, FailedAttempts attempts) {}

    /** An operation that has had a setback. */
    private static final class Open {
        final Setbacks setbacks;

        /** When its present attempt was sent. */
        long sent;

        /** Its first attempt that timed out at a node which may still answer it; or null. */
        Pending earlier;

        Open(Setbacks setbacks, long sent) {
            this.setbacks = setbacks;
            this.sent = sent;
        }
    }

    private record Pending(int node, long sent, OperationCause cause) {}

    /** @param fault supplies one of the {@link LiveLayout#faults} */
    OperationReplay(OperationCauses causes, List<Attempted> operations, Supplier<Optional<String>> fault) {
        this.causes = causes;
        this.condition = causes.condition();
        this.fault = fault;
        operations.stream()
                .flatMap(each -> each.failures().stream().map(attempts -> new Step(each, attempts)))
                .sorted(Comparator.comparingLong(step -> step.attempts().untilNanos()))
                .forEach(steps::add);
    }

    /** Replays the attempts that ended up to this time. */
    void advance(long now) {
        while (!steps.isEmpty() && steps.peek().attempts().untilNanos() <= now) {
            Step step = steps.remove();
            Open open = underWay.computeIfAbsent(
                    step.of(), of -> new Open(begin(of), of.operation().invokedNanos()));
            Setbacks setbacks = open.setbacks;
            FailedAttempts attempts = step.attempts();
            long until = attempts.untilNanos();
            if (attempts.how() == FailedAttempts.How.EXPIRED) {
                causes.expired(until - step.of().operation().intendedNanos());
            } else if (attempts.how().isTimeout()) {
                timedOut(open, attempts);
            } else {
                setbacks.turnedAway(ofRefusal(attempts), setbacks.trouble(until), until);
            }
            for (int retry = 0; retry < attempts.retries(); retry++) {
                setbacks.retry(until);
                open.sent = until;
            }
        }
    }

    private void timedOut(Open open, FailedAttempts attempt) {
        long sent = Math.max(open.sent, attempt.untilNanos() - causes.timeoutNanos());
        OperationCause cause = ofTimeout(attempt, sent);
        if (open.earlier != null && condition.isGone(open.earlier.node(), open.earlier.sent())) {
            open.earlier = null;
        }
        if (open.earlier == null && MAY_BE_ANSWERED.contains(cause)) {
            open.setbacks.mark();
            open.earlier = new Pending(attempt.node(), sent, cause);
        }
        open.setbacks.timedOut(cause, attempt.untilNanos());
    }

    private OperationCause ofRefusal(FailedAttempts attempts) {
        if (attempts.how() == FailedAttempts.How.REFUSED) {
            return OperationCause.REFUSED;
        } else if (attempts.how() == FailedAttempts.How.CLOSED) {
            return OperationCause.CONNECTION_CLOSED;
        }
        return condition.handsOver(attempts.node()) ? OperationCause.HANDOVER : OperationCause.REDIRECT;
    }

    private OperationCause ofTimeout(FailedAttempts attempt, long sent) {
        if (attempt.how() == FailedAttempts.How.LOST) {
            return OperationCause.MESSAGE_LOST;
        } else if (attempt.how() == FailedAttempts.How.GONE) {
            return OperationCause.CLIENT_GONE;
        }
        OperationCause silence = condition.silence(attempt.node(), sent, attempt.untilNanos());
        if (silence != null) {
            return silence;
        } else if (attempt.how() == FailedAttempts.How.BROKEN) {
            return OperationCause.NO_CONNECTION;
        }
        Optional<String> active = fault.get();
        active.ifPresent(text -> condition.rules().quote(OperationCause.FAULT, text));
        return active.isPresent() ? OperationCause.FAULT : OperationCause.ANSWER;
    }

    private Setbacks begin(Attempted attempted) {
        Setbacks setbacks = new Setbacks(causes);
        setbacks.begin(attempted.operation().intendedNanos());
        setbacks.add(
                OperationCause.NO_FREE_CLIENT,
                setbacks.skip(attempted.operation().invokedNanos()));
        return setbacks;
    }

    /** Counts an operation at its end. */
    void ended(Attempted attempted) {
        Operation operation = attempted.operation();
        long now = attempted.endedNanos();
        causes.load.begins(0, operation.intendedNanos());
        Open known = underWay.remove(attempted);
        Setbacks setbacks = known == null ? begin(attempted) : known.setbacks;
        if (known == null && operation.outcome() == Outcome.OK && !(operation.action() instanceof Action.Read)) {
            condition.served(operation.invokedNanos(), now);
        }
        if (operation.outcome() == Outcome.OK) {
            condition.reached(now, now);
            setbacks.add(OperationCause.ANSWER, setbacks.answered(now));
        } else {
            if (known != null && known.earlier != null) {
                setbacks.blameMarked(known.earlier.node(), known.earlier.sent(), known.earlier.cause(), now);
            }
            setbacks.giveUp(now);
            cutShort = attempted.failures().stream()
                    .anyMatch(
                            each -> each.how() == FailedAttempts.How.EXPIRED || each.how() == FailedAttempts.How.GONE);
        }
        setbacks.count(operation);
        Map<OperationCause, Long> times = new EnumMap<>(OperationCause.class);
        setbacks.report(null, now, times::put);
        times.remove(OperationCause.NO_FREE_CLIENT);
        if (times.keySet().stream().anyMatch(cause -> cause != OperationCause.ANSWER)) {
            heldUp.put(attempted, times);
        }
        if (causes.takes(operation)) {
            setbacks.split();
        }
    }

    /** Returns where the time of an operation went, after the trial; never empty. */
    Map<Term, Long> times(Attempted attempted) {
        Map<Term, Long> times = new LinkedHashMap<>();
        spent(attempted).forEach((cause, nanos) -> times.merge(causes.term(cause), nanos, Long::sum));
        return times;
    }

    private Map<OperationCause, Long> spent(Attempted attempted) {
        return heldUp.getOrDefault(
                attempted,
                Map.of(
                        OperationCause.ANSWER,
                        attempted.endedNanos() - attempted.operation().intendedNanos()));
    }

    /**
     * Returns what a service's calls to the group waited for, after the trial.
     *
     * @param unseen faults whose delays cannot be seen from outside, so that all but the usual wait for an answer is put down to them
     */
    CallWaits waits(TrialData.Calls calls, List<FaultBand> unseen, long end) {
        List<MadeCall.ToGroup> made = calls.made().stream()
                .filter(MadeCall.ToGroup.class::isInstance)
                .map(MadeCall.ToGroup.class::cast)
                .toList();
        long usual = usualAnswer(made, unseen);
        CallWaits waits = new CallWaits(end, calls.workPerCall());
        for (MadeCall.ToGroup call : made) {
            boolean met = meets(call, unseen);
            waits.count(call.began());
            spent(call.attempted()).forEach((cause, nanos) -> {
                long added = met && cause == OperationCause.ANSWER ? Math.max(0, nanos - usual) : 0;
                waits.spread(cause, nanos - added, call.began(), call.ended());
                waits.spread(OperationCause.FAULT, added, call.began(), call.ended());
            });
        }
        return waits;
    }

    /** Returns the lowest mean wait for an answer in a time without these faults. In the others, a backlog may be draining. */
    private long usualAnswer(List<MadeCall.ToGroup> calls, List<FaultBand> faults) {
        return calls.stream()
                .filter(call -> !meets(call, faults) && spent(call.attempted()).containsKey(OperationCause.ANSWER))
                .collect(Collectors.groupingBy(
                        call -> faults.stream()
                                .filter(fault -> fault.untilNanos() <= call.began())
                                .count(),
                        Collectors.averagingLong(call -> spent(call.attempted()).get(OperationCause.ANSWER))))
                .values()
                .stream()
                .mapToLong(Math::round)
                .min()
                .orElse(0);
    }

    private static boolean meets(MadeCall.ToGroup call, List<FaultBand> faults) {
        return faults.stream().anyMatch(fault -> fault.fromNanos() < call.ended() && call.began() < fault.untilNanos());
    }

    /** Returns true if the last operation without success was given up by its server. */
    boolean wasCutShort() {
        return cutShort;
    }
}
