package dev.drydock.sim.service.queue.cause;

import dev.drydock.engine.server.Trouble;
import dev.drydock.record.Cause;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.MessageKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.MessageMeasures;
import dev.drydock.sim.service.cause.Facts;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.server.CpuSupply;
import dev.drydock.sim.service.spec.CallSpec;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Chooses the details and keys of a queue's causes, as far as they hold for any broker. A subclass adds its own settings. */
public class QueueRules {
    /** Consumers that are busy for less of the time keep up on average. */
    private static final double SATURATED = 0.9;

    protected final MessageCauses causes;
    private final ServiceSpec spec;
    private final double busy;
    private final CpuSupply cpu;

    /**
     * What the causes are about.
     *
     * @param busy the share of their time in which consumers had a message in the handler
     * @param cpu null unless the consumers run in containers
     */
    public record Trial(ServiceSpec spec, MessageCauses causes, double busy, CpuSupply cpu) {}

    public QueueRules(Trial trial) {
        this.spec = trial.spec();
        this.causes = trial.causes();
        this.busy = trial.busy();
        this.cpu = trial.cpu();
    }

    /** Returns why messages waited. */
    protected Term waited(Reason reason) {
        return waitedAnywhere(reason);
    }

    /** What a broker says about its own further attempts is not true if failures go to another queue instead. */
    private Term waitedHere(Reason reason) {
        Term own = reason.isFailure() && causes.triesOnce() ? waitedAnywhere(reason) : waited(reason);
        return switch (reason) {
            // While a called service is full or held up, neither more consumers nor a fairer share shortens the wait.
            case LOAD, BACKLOG, PREFETCH, SINGLE_ACTIVE, ASSIGNOR, PARTITIONS, HOT_PARTITION, BURSTS, CALLS ->
                causes.holdingGroup(reason)
                        .filter(group -> reason != Reason.BACKLOG)
                        .or(() ->
                                causes.behind.filter(callee -> waitsForCalls()).map(OverloadedCallee::term))
                        .map(MessageKind.HELD::of)
                        .orElse(own);
            default -> withGroup(reason, own);
        };
    }

    /** Replaces the reason for overlong polls if the group made them so long. */
    private Term withGroup(Reason reason, Term why) {
        return causes.holdingGroup(reason)
                .filter(group -> reason == Reason.LONG_POLL)
                .map(MessageKind.POLLS_HELD::of)
                .orElse(why);
    }

    private Term waitedAnywhere(Reason reason) {
        Term event = event(reason);
        return switch (reason) {
            case DELAY -> delay(event);
            case LOAD, BACKLOG -> waitsForCalls() || hasRoom(reason) ? busy(reason) : consumers(busy(reason));
            case NO_CONSUMERS -> spec.isConsumed() ? consumers(event) : MessageKind.UNCONSUMED.of();
            case LATENCY -> event.keyed("latency", Term.time(causes.latency));
            case SLOWER -> withSpeeds(event.keyed(inContainers() ? "machines" : servers() + ".groups"));
            case CALLS -> MessageKind.STUCK.of(callees());
            case SLOW -> event.keyed(changesOfSpeed());
            case THROTTLED -> event.with(CommonKind.COLON.of(cpu.throttled()));
            case CORES_SHARED -> event.with(CommonKind.COLON.of(cpu.coresShared()));
            case FROZEN ->
                event.keyed(inContainers() || has(Trouble.Pause.class::isInstance) ? faults() : servers() + ".pauses");
            case KILLED -> event.keyed("grace", Term.time(causes.durations().grace()));
            case STOPPED -> inContainers() ? MessageKind.NO_HANDOVER.of(causes.handoverKey) : event.keyed(faults());
            case CRASH -> event.keyed(inContainers() ? "exits" : faults());
            case FAILURE, UNACKNOWLEDGED, HUNG, MACHINE -> event.keyed(faults());
            default -> event;
        };
    }

    /** Adds the key that sets the time for which the queue holds messages back. */
    protected Term delay(Term wait) {
        return wait.keyed("delay", Term.time(causes.delay));
    }

    /** Returns why messages were delivered or handled again. */
    protected Term repeated(Reason reason) {
        return waited(reason);
    }

    /** Returns why there were rebalances that no trouble explains. */
    protected Term joinedOrLeft() {
        return Reason.REBALANCE.term();
    }

    /** Returns the rule by which messages were lost, as a detail. If it ends a wait, it is only a key, for waits without one. */
    protected Term rule(Loss loss, Reason reason) {
        return switch (loss) {
            case EXPIRED, OVERFLOW -> Term.NOTHING;
            case GIVEN_UP -> MessageKind.DEAD_LETTERS.of().keyed(waited(reason).key());
            case UNSENT -> MessageKind.PRODUCER_DIED.of();
            case REFUSED -> MessageKind.NOT_PUBLISHED.of();
            case VANISHED -> MessageKind.NO_COPY.of().keyed(waited(reason).key());
        };
    }

    /** Adds that one consumer is much slower than another, if it is. */
    protected final Term withSpeeds(Term why) {
        List<Double> speeds = spec.servers().servers().stream()
                .map(ServerSpec::speed)
                .sorted()
                .toList();
        long tenths = speeds.isEmpty() ? 0 : Math.round(10 * speeds.getLast() / speeds.getFirst());
        return tenths < 15 ? why : why.with(MessageKind.SPEEDS.of(tenths / 10.0));
    }

    /** Returns how much the consumers had to do, for {@link Reason#LOAD} or {@link Reason#BACKLOG}. */
    protected final Term busy(Reason reason) {
        Term each = Term.time(Math.round(causes.meanNanos()));
        Term load = busy >= SATURATED
                ? MessageKind.SATURATED.of(Term.share(busy), each, noun())
                : MessageKind.BEHIND.of(Term.share(busy));
        return (reason == Reason.BACKLOG
                        ? MessageKind.PRELOADED.of(spec.contents().backlog(), each)
                        : load)
                .with(waitsForCalls() ? MessageKind.MOSTLY_CALLS.of(callees()) : Term.NOTHING);
    }

    /** Returns true if nothing shows that there are too few consumers for the load. */
    protected final boolean hasRoom(Reason reason) {
        return reason == Reason.LOAD && busy < Facts.BUSY;
    }

    /** Returns true if handlers spend most of their time in calls, so that more consumers may only wait longer. */
    private boolean waitsForCalls() {
        return causes.durations().isMostlyCalls();
    }

    private Optional<Term> failingGroup() {
        return causes.failingGroup().map(MessageKind.FAILED_IN::of);
    }

    /** Adds the key that sets the number of consumers. */
    protected final Term consumers(Term why) {
        return inContainers()
                ? why.keyed("replicas")
                : why.keyed(servers() + ".count", spec.servers().servers().size());
    }

    /** Replaces the pause between attempts as a reason if a service was down for longer, so that no pause helps. */
    protected final Term unlessDown(Term why) {
        return causes.failedCalls().outage(true).orElse(why);
    }

    /** Returns why no consumer was left, although all had stopped in good order. */
    protected final Term allStopped() {
        return causes.readinessKey.isEmpty()
                ? MessageKind.ALL_STOPPED.of(inContainers() ? causes.handoverKey : faults())
                : MessageKind.READY_TOO_SOON.of(causes.readinessKey);
    }

    /** Returns that the calls of handlers failed. */
    protected final Term failedCalls() {
        return MessageKind.CALLS_FAILED.of(callees());
    }

    protected final boolean inContainers() {
        return spec.servers().containers().isPresent();
    }

    private String servers() {
        return spec.queue().isPresent() ? "consumers" : "servers";
    }

    private boolean has(Predicate<Trouble> trouble) {
        return spec.servers().faults().stream().anyMatch(fault -> trouble.test(fault.trouble()));
    }

    private String faults() {
        return inContainers() ? "machines.faults" : servers() + ".faults";
    }

    /** Beside other changes of speed, a fault is blamed only if it at least doubles the time of a message. */
    private String changesOfSpeed() {
        SpeedChanges changes = spec.servers().servers().getFirst().changes();
        if (has(trouble -> trouble instanceof Trouble.Slow slow && slow.factor() >= 2)) {
            return faults();
        } else if (changes.warmup().isPresent() || changes.noise().isPresent()) {
            return servers() + (changes.warmup().isPresent() ? ".warmup" : ".noise");
        }
        return changes.drift().isEmpty() ? faults() : servers() + ".drift";
    }

    private Term callees() {
        return Term.some(
                spec.calls().calls().stream().map(CallSpec::service).distinct().toList());
    }

    final String noun() {
        return spec.queue().isPresent() ? MessageMeasures.NOUN : "request";
    }

    final Term failed(Loss loss, Reason reason) {
        Term rule = rule(loss, reason);
        return loss.kind.of(
                reason.term(),
                loss.endsAWait() ? rule.with(waitedHere(reason)) : event(reason).with(rule));
    }

    final Term event(Reason reason) {
        return reason == Reason.CALL_FAILURE
                ? causes.failedCalls().outage(false).or(this::failingGroup).orElse(failedCalls())
                : reason.term();
    }

    final Term left(Reason reason) {
        Term why = reason == Reason.DELAY ? delay(MessageKind.STILL_DELAYED.of()) : waitedHere(reason);
        return MessageKind.LEFT.of(reason.term(), noun(), why);
    }

    final Cause repetition(String things, Reason reason) {
        return Cause.of(MessageKind.REPEATED.of(reason.term(), things, withGroup(reason, repeated(reason))));
    }

    final Cause rebalance(Reason reason) {
        return Cause.of(
                reason == Reason.REBALANCE
                        ? MessageKind.JOINS.of(joinedOrLeft())
                        : MessageKind.REPEATED.of(reason.term(), "rebalances", withGroup(reason, waited(reason))));
    }

    final Term time(Reason reason) {
        Term root = reason.term();
        return switch (reason) {
            case DELAY -> MessageKind.SPENT.of(root, delay(root));
            case WORK -> MessageKind.SPENT.of(root, withSpeeds(MessageKind.IN_HANDLER.of()));
            case CALLS -> MessageKind.SPENT.of(root, inCalls());
            default -> MessageKind.WAITING.of(root, waitedHere(reason));
        };
    }

    private Term inCalls() {
        Optional<Term> group = causes.holdingGroup(Reason.CALLS);
        return causes.behind
                .map(callee -> MessageKind.IN_CALLS.of(group.orElse(callee.term())))
                .or(() -> causes.slowGroup().map(MessageKind.IN_CALLS::of))
                .orElse(MessageKind.IN_CALLS.of(callees()).keyed("calls"));
    }
}
