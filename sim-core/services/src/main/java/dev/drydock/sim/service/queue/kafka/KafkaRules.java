package dev.drydock.sim.service.queue.kafka;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.queue.cause.Durations;
import dev.drydock.sim.service.queue.cause.Loss;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.cause.Reason;

/** The causes of a queue, with the settings of Kafka that change them. */
final class KafkaRules extends QueueRules {
    private final KafkaSpec spec;
    /** Whether the session of a member has expired after it was stopped. */
    private final boolean missedStopped;

    private final Restarts restarts;
    private final Expiries expiries;

    KafkaRules(Trial trial, KafkaSpec spec, boolean missedStopped, Restarts restarts, Expiries expiries) {
        super(trial);
        this.spec = spec;
        this.missedStopped = missedStopped;
        this.restarts = restarts;
        this.expiries = expiries;
    }

    @Override
    protected Term waited(Reason reason) {
        int consumers = causes.consumers();
        int all = spec.allPartitions();
        Term event = reason.term();
        return switch (reason) {
            case LOAD, BACKLOG -> {
                Term full = busy(reason).with(MessageKind.ONE_EACH.of());
                yield consumers < all || (hasRoom(reason) && !inContainers())
                        ? super.waited(reason)
                        : inContainers() ? full.keyed("partitions", spec.partitions()) : consumers(full);
            }
            case NO_CONSUMERS ->
                spec.refused().isEmpty() || consumers == 0
                        ? super.waited(reason)
                        : refused(spec.refused().getFirst());
            case FETCH -> event.keyed("fetchMaxWait", Term.time(spec.fetchMaxWaitNanos()));
            case LONG_POLL -> longPoll();
            case BACK_OFF -> MessageKind.LONG_BACK_OFF.of(pollInterval(), Term.time(spec.backOffNanos()));
            case ASSIGNOR ->
                MessageKind.UNEVEN.of(
                        Math.round(spec.busiestShare(Math.max(1, consumers)) * all),
                        all,
                        spec.strategy().key());
            case PARTITIONS ->
                (consumers > all ? MessageKind.NO_PARTITION.of(consumers - all, consumers) : Reason.ASSIGNOR.term())
                        .keyed("partitions", spec.partitions());
            case REBALANCE -> rebalance();
            case POISON -> spec.maxAttempts().isEmpty() ? MessageKind.BLOCKS.of() : retries(event);
            case FAILURE, UNACKNOWLEDGED -> retries(event);
            case CALL_FAILURE -> unlessDown(retries(failedCalls()));
            case POISON_CRASH -> MessageKind.CRASHES_EACH.of();
            case HUNG -> event.with(MessageKind.KEEPS_PARTITIONS.of(pollInterval()));
            case FROZEN ->
                causes.durations().longestFreeze() < spec.heartbeatNanos()
                        ? super.waited(reason)
                        : event.with(session());
            case CRASH, MACHINE -> event.with(session());
            case STOPPED -> stopped();
            default -> super.waited(reason);
        };
    }

    private static Term refused(RefusedSetting setting) {
        return MessageKind.REFUSED_SETTING.of(
                setting.boundKey(), Term.time(setting.boundNanos()), setting.key(), Term.time(setting.nanos()));
    }

    private Term stopped() {
        if (spec.groupInstanceId()) {
            return (missedStopped ? MessageKind.STATIC_MISSED : MessageKind.STATIC_BACK).of();
        }
        return spec.leaveGroupOnClose() ? rebalance() : MessageKind.NOT_LEAVING.of();
    }

    private Term longPoll() {
        Durations times = causes.durations();
        return times.longestBatch() > 1 && times.longestHandler() < spec.maxPollIntervalNanos()
                ? MessageKind.LONG_BATCH.of(times.longestBatch(), pollInterval())
                : MessageKind.LONG_HANDLER.of(pollInterval());
    }

    @Override
    protected Term joinedOrLeft() {
        return restarts.causeMostChanges() ? MessageKind.REJOINING.of() : super.joinedOrLeft();
    }

    private Term rebalance() {
        Term event = Reason.REBALANCE.term();
        if (restarts.longestPauseHadNoMembers()) {
            return allStopped();
        } else if (restarts.causeLongestPauses() && causes.consumers() > 1) {
            return joinedOrLeft();
        } else if (spec.groupProtocol() == KafkaSpec.GroupProtocol.CONSUMER) {
            return event.with(MessageKind.WITH_HEARTBEATS.of(Term.time(spec.heartbeatNanos())));
        }
        return event.with(
                spec.strategy() == KafkaSpec.Assignor.COOPERATIVE_STICKY
                        ? MessageKind.TWO_ROUNDS.of()
                        : MessageKind.STOPS_ALL.of(spec.strategy().key()));
    }

    private Term retries(Term failure) {
        Term blocked = failure.with(MessageKind.RETRIES_BLOCK.of());
        return spec.backOffNanos() > 0 ? blocked.keyed("backOff", Term.time(spec.backOffNanos())) : attempts(blocked);
    }

    private Term session() {
        if (expiries.rebalancesTakeLonger()) {
            return expiries.mostWereBackInTime()
                    ? MessageKind.LONGEST_JOB.of("groupInstanceId", false)
                    : MessageKind.LONGEST_JOB.of("groupProtocol", "classic");
        }
        boolean mayReturn = spec.groupInstanceId() && spec.groupProtocol() == KafkaSpec.GroupProtocol.CLASSIC;
        return (mayReturn ? MessageKind.STATIC_SESSION : MessageKind.SESSION).of(Term.time(spec.sessionTimeoutNanos()));
    }

    @Override
    protected Term repeated(Reason reason) {
        Term event = reason.term();
        return switch (reason) {
            case CRASH, MACHINE, MEMORY, REBALANCE ->
                event.with(
                        spec.enableAutoCommit()
                                ? MessageKind.UNCOMMITTED.of(
                                        "autoCommitInterval", Term.time(spec.autoCommitIntervalNanos()))
                                : MessageKind.UNCOMMITTED.of("maxPollRecords", spec.maxPollRecords()));
            case FROZEN -> event.with(MessageKind.SESSION.of(Term.time(spec.sessionTimeoutNanos())));
            case POISON -> attempts(event);
            case HUNG, FAILURE, CALL_FAILURE, UNACKNOWLEDGED -> super.waited(reason);
            default -> waited(reason);
        };
    }

    @Override
    protected Term rule(Loss loss, Reason reason) {
        return switch (loss) {
            case GIVEN_UP ->
                MessageKind.EXHAUSTED.of(
                        spec.maxAttempts().orElse(1), reason == Reason.POISON ? "poison" : "maxAttempts");
            case REFUSED -> MessageKind.PRODUCER_GAVE_UP.of(Term.time(spec.deliveryTimeoutNanos()));
            default -> super.rule(loss, reason);
        };
    }

    private Term attempts(Term why) {
        return why.keyed(
                "maxAttempts",
                spec.maxAttempts().isPresent() ? spec.maxAttempts().get() : CommonKind.UNSET);
    }

    private Term pollInterval() {
        return Term.time(spec.maxPollIntervalNanos());
    }
}
