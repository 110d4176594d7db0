package dev.drydock.sim.service.cause;

import dev.drydock.record.Fate;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.spec.ConnectionSpec;
import dev.drydock.sim.service.spec.ServiceSpec;

/** Chooses the cause of lost or repeated requests, with its details and its key. */
final class LossRules {
    private LossRules() {}

    /** Returns the cause, with what kept the caller from making up for it. */
    static Term of(RequestBlame blame, Fate fate) {
        if (fate == Fate.UNANSWERED) {
            boolean waits =
                    blame.limit() != Limit.END && blame.owner.spec.caller().isEmpty();
            return of(blame).with(waits ? RequestKind.NO_TIMEOUT.of() : Term.NOTHING);
        }
        Circumstance usual = blame.usual(Circumstance.NO_BUDGET, Circumstance.NOT_RETRIED);
        Circumstance why =
                fate == Fate.FAILED && usual != null && 2 * blame.cases(usual) > blame.requests ? usual : null;
        boolean othersWork =
                blame.what instanceof Blamed.Failed && blame.servers.length > 0 && !ServerRules.hitsAll(blame);
        Term retries = retries(blame, why);
        return StormRules.orElse(
                blame,
                of(blame)
                        .with(
                                othersWork && why == Circumstance.NO_TIME_TO_RETRY
                                        ? retries.keyed("caller.deadline")
                                        : retries));
    }

    /** Returns the cause alone. */
    private static Term of(RequestBlame blame) {
        return switch (blame.what) {
            case Blamed.Called called -> inCall(called.blame());
            case Blamed.OfReplicas given ->
                given.cause().term().with(given.cause().key().isEmpty() ? ServerRules.stillUsed(blame) : Term.NOTHING);
            case Blamed.Limited limited -> limited(blame, limited.limit(), limited.delay());
            case Blamed.LostInGroup lost -> RequestKind.LOST_IN_GROUP.of(blame.owner.group.terms.apply(lost.cause()));
            case Blamed.KeptFromGroup kept ->
                RequestKind.KEPT_FROM_GROUP
                        .of(kept.failure().kind)
                        .keyed("calls." + kept.failure().kind.row().key());
            case Blamed.Failed failed -> failure(blame, failed.failure());
            default -> throw new IllegalArgumentException("a delay is a loss only at a limit: " + blame.what);
        };
    }

    private static Term inCall(RequestBlame blame) {
        boolean namesCallee = blame.what instanceof Blamed.Limited limited
                && limited.delay().owner.equals(blame.owner);
        return (namesCallee ? RequestKind.AT_CALLEE : RequestKind.IN_CALL).of(blame.owner.spec.name(), of(blame));
    }

    /** @param unretried why most of the failed requests did not get a retry that they had left; null for no reason */
    private static Term retries(RequestBlame blame, Circumstance unretried) {
        if (2 * blame.cases(Circumstance.SAME_SERVER) > blame.repetitions) {
            return RequestKind.SAME_SERVER.of();
        } else if (blame.what instanceof Blamed.Limited limited
                && limited.delay().is(TimeUse.QUEUE)
                && !limited.delay().owner.equals(blame.owner)
                && 2 * blame.repetitions > blame.requests) {
            return RequestKind.ADDED_LOAD.of(blame.owner.spec.name());
        } else if (unretried == null) {
            return Term.NOTHING;
        }
        return switch (unretried) {
            case NO_BUDGET -> RequestKind.NO_BUDGET.of();
            case TOO_MANY_RETRIES -> RequestKind.TOO_MANY_RETRIES.of();
            case NO_TIME_TO_RETRY -> blame.limit() == Limit.DEADLINE ? Term.NOTHING : RequestKind.NO_TIME_TO_RETRY.of();
            default -> RequestKind.NOT_RETRIED.of();
        };
    }

    private static Term limited(RequestBlame blame, Limit limit, RequestBlame delay) {
        Term part = DelayRules.of(delay);
        return switch (limit) {
            case TIMEOUT ->
                RequestKind.TIMEOUT.of(
                        delay.is(TimeUse.WORK) ? part.keyed("caller.timeout", Term.time(blame.limitNanos)) : part);
            case DEADLINE -> RequestKind.DEADLINE.of(part);
            case CONNECT -> RequestKind.CONNECT.of(part);
            case KEEPALIVE -> RequestKind.KEEPALIVE.of(part, ServerRules.pings(blame.owner.spec) ? "keepalive" : "TCP");
            case QUEUE -> RequestKind.NO_ROOM.of(rejecting(blame, delay, "servers.queue"));
            case ADMISSION -> RequestKind.ADMISSION.of(rejecting(blame, delay, "servers.admission"));
            case QUEUE_TIMEOUT ->
                (blame.limitNanos == 0 ? StandIns.noWaiting(blame.owner.spec) : RequestKind.QUEUE_TIMEOUT).of(part);
            case HEDGE -> RequestKind.HEDGE.of(part);
            case END -> RequestKind.STUCK.of(part);
        };
    }

    /** Servers that are mostly idle do not need others beside them, so the cure for what they reject is in the limit. */
    private static Term rejecting(RequestBlame blame, RequestBlame delay, String limit) {
        double busy = blame.owner.facts.utilisation();
        if (!delay.is(TimeUse.QUEUE) || busy >= 0.5) {
            return DelayRules.of(delay);
        }
        Term idle = RequestKind.MOSTLY_IDLE.of(Term.share(busy), limit);
        return DelayRules.queue(delay.owner.spec)
                .with(DelayRules.overload(blame).map(RequestKind.BEHIND::of).orElse(idle));
    }

    private static Term failure(RequestBlame blame, Failure failure) {
        ServiceSpec spec = blame.owner.spec;
        ConnectionSpec connections = spec.balancer().connections().orElse(null);
        RequestKind kind = failure.kind;
        return switch (failure) {
            case CRASHED, SINKHOLE, ERRORS, BLACK_HOLE, LEAK ->
                kind.of(ServerRules.servers(blame)).with(ServerRules.stillUsed(blame));
            case DROPPED -> kind.of(ServerRules.servers(blame));
            case UNLISTED -> kind.of(ServerRules.registry(spec).system());
            case LIST_DROPPED ->
                kind.of(Term.time(ServerRules.registry(spec).dropAfterNanos().orElseThrow()));
            case ALL_UNHEALTHY -> kind.of(unhealthy(blame));
            case NO_CHOICE ->
                spec.balancer().policy().provider().takesSubset()
                        ? kind.of().with(RequestKind.SUBSET_OUT.of())
                        : kind.of();
            case OLD_ADDRESSES -> kind.of(Term.time(connections.resolveIntervalNanos()));
            case BACKING_OFF -> kind.of(Term.time(connections.maxBackoffNanos()));
            case CLOSED_IDLE ->
                kind.of(Term.time(spec.servers().keepAliveTimeoutNanos().orElseThrow()));
            case NOT_PUBLISHED -> kind.of(Term.some(blame.owner.queues));
            case LIMIT ->
                DelayRules.overload(blame).map(RequestKind.LIMIT_HELD::of).orElse(kind.of());
            case BREAKER, THROTTLE -> kind.of().with(ofAttempts(blame.owner));
            case ALL_DOWN, OLD_CONNECTION, NOT_CONNECTED, CLONED, SENDER_DOWN, ENDED_BY_CALLER -> kind.of();
        };
    }

    private static Term unhealthy(RequestBlame blame) {
        Facts facts = blame.owner.facts;
        if (2 * blame.cases(Circumstance.PANIC) > blame.requests) {
            return RequestKind.FAIL_TRAFFIC.of();
        } else if (facts.ejects()) {
            return StandIns.named(blame.owner.spec, RequestKind.ALL_EJECTED.of());
        }
        return facts.offered() >= 1
                ? Facts.ofCapacity(RequestKind.ALL_OVERLOADED.of(facts.countKey()), facts.countKey())
                : (StandIns.checks(blame.owner.spec) ? RequestKind.ALL_MARKED : RequestKind.ALL_FAILED_CHECKS).of();
    }

    /** Returns why most attempts of a service failed, as a detail of what follows from that. */
    static Term ofAttempts(ServiceCauses service) {
        RequestBlame worst = null;
        for (RequestBlame blame : service.blames) {
            worst = blame.attempts > (worst == null ? 0 : worst.attempts) ? blame : worst;
        }
        return worst == null ? Term.NOTHING : CommonKind.COLON.of(of(worst));
    }
}
