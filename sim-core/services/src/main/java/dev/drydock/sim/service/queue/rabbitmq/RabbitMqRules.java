package dev.drydock.sim.service.queue.rabbitmq;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.service.queue.cause.Loss;
import dev.drydock.sim.service.queue.cause.QueueRules;
import dev.drydock.sim.service.queue.cause.Reason;
import java.util.Locale;

/** The causes of a queue, with the settings of RabbitMQ that change them. */
final class RabbitMqRules extends QueueRules {
    private final RabbitMqSpec spec;

    RabbitMqRules(Trial trial, RabbitMqSpec spec) {
        super(trial);
        this.spec = spec;
    }

    @Override
    protected Term waited(Reason reason) {
        Term usual = super.waited(reason);
        return switch (reason) {
            case PREFETCH -> withSpeeds(window(usual));
            case LATENCY -> spec.window() == 1 ? window(usual) : usual;
            case ACK_TIMEOUT -> timeout();
            case POISON, POISON_CRASH -> spec.autoAck() || !spec.requeue() ? usual : limit(reason);
            case FAILURE -> delayed(usual);
            case CALL_FAILURE -> unlessDown(delayed(usual));
            case HUNG, UNACKNOWLEDGED -> spec.autoAck() ? usual : usual.with(unanswered());
            case FROZEN, MACHINE ->
                reason == Reason.FROZEN
                                && causes.durations().longestFreeze()
                                        < Math.min(spec.heartbeatNanos(), spec.consumerTimeoutNanos())
                        ? usual
                        : usual.with(
                                timesOutBeforeHeartbeats()
                                        ? unanswered()
                                        : MessageKind.HEARTBEATS.of(Term.time(spec.heartbeatNanos())));
            default -> usual;
        };
    }

    private boolean timesOutBeforeHeartbeats() {
        return spec.tracksDeliveries()
                && !spec.autoAck()
                && (spec.heartbeatNanos() == 0 || spec.consumerTimeoutNanos() < 2 * spec.heartbeatNanos());
    }

    private Term unanswered() {
        return spec.channelsTimeOut() || spec.tracksDeliveries()
                ? MessageKind.AWAITS_ACK.of(Term.time(spec.consumerTimeoutNanos()))
                : MessageKind.NO_ACK_TIMEOUT.of();
    }

    /** Adds the delay of retries to failing handlers, if there is one. */
    private Term delayed(Term why) {
        return spec.requeue() && !spec.autoAck() && spec.delays(spec.countsRequeues())
                ? why.with(MessageKind.DELAYED_RETRY.of(
                        Term.time(spec.delayedRetryMinNanos().orElseThrow())))
                : why;
    }

    @Override
    protected Term delay(Term wait) {
        return spec.expiration().isPresent()
                ? wait.with(MessageKind.AT_HEAD.of())
                : wait.keyed("message-ttl", Term.time(spec.messageTtlNanos().orElseThrow()));
    }

    /** A message that is not acknowledged in time is certain to run again and again only if each attempt is too long. */
    private Term timeout() {
        long longest = causes.durations().longestHandler();
        long mean = Math.round(causes.meanNanos());
        long timeout = spec.consumerTimeoutNanos();
        if (spec.window() > 1 && longest > 0 && longest < timeout) {
            return window(MessageKind.PREFETCHED_TOO_LONG.of(Term.time(timeout)));
        }
        boolean certain = longest <= 1.1 * mean && mean > timeout + (spec.channelsTimeOut() ? Channel.TICK : 0);
        boolean limited = spec.channelsTimeOut() && spec.redeliveries().isPresent();
        Term often = certain ? (limited ? MessageKind.UP_TO_LIMIT : MessageKind.FOR_EVER).of() : Term.NOTHING;
        return MessageKind.RUNS_AGAIN.of(Term.time(Math.max(longest, mean)), often, Term.time(timeout));
    }

    private Term window(Term why) {
        return spec.autoAck()
                ? why.keyed("autoAck", true)
                : why.keyed("prefetch", spec.prefetch() == 0 ? CommonKind.UNSET : spec.prefetch());
    }

    private Term limit(Reason reason) {
        Term event = reason.term();
        if (reason == Reason.POISON && !spec.countsRequeues()) {
            return event.with(MessageKind.NACK_UNCOUNTED.of());
        }
        return spec.redeliveries()
                .map(limit -> event.keyed("delivery-limit", limit))
                .orElse(event.with(MessageKind.RETURNS.of(spec.type().name().toLowerCase(Locale.ROOT))));
    }

    @Override
    protected Term repeated(Reason reason) {
        return switch (reason) {
            case CRASH, STOPPED, OUTAGE -> window(reason.term().with(MessageKind.WHILE_UNACKNOWLEDGED.of()));
            default -> waited(reason);
        };
    }

    @Override
    protected Term rule(Loss loss, Reason reason) {
        return switch (loss) {
            case EXPIRED -> spec.expiration().isPresent() ? Term.NOTHING.keyed("expiration") : delay(Term.NOTHING);
            case OVERFLOW -> Term.NOTHING.keyed("max-length", spec.maxLength().orElseThrow());
            case GIVEN_UP -> reason == Reason.POISON ? givenUp(reason).keyed("poison") : givenUp(reason);
            case VANISHED ->
                reason == Reason.OUTAGE && !spec.durable()
                        ? MessageKind.NOT_DURABLE.of()
                        : MessageKind.NO_COPY.of().keyed("autoAck", true);
            case REFUSED, UNSENT -> super.rule(loss, reason);
        };
    }

    private Term givenUp(Reason reason) {
        if (reason == Reason.POISON_CRASH && spec.window() > 1) {
            return window(MessageKind.PREFETCHED_TOO.of());
        } else if (!spec.requeue() && reason.isFailure()) {
            return MessageKind.REJECTED.of();
        }
        int limit = spec.redeliveries().orElseThrow();
        return (spec.deliveryLimit().isEmpty() ? MessageKind.DEFAULT_LIMIT : MessageKind.TOO_OFTEN).of(limit);
    }
}
