package dev.drydock.sim.service.cause;

import dev.drydock.record.Cause;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Population;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.CauseCounter;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.TimeSplit;
import dev.drydock.record.course.Window;
import dev.drydock.sim.service.server.Slowdown;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The blames of one service, and the counts of its measured requests under them. */
@SuppressWarnings("EnumOrdinal") // Arrays are indexed by constants.
public final class ServiceCauses {
    final ServiceSpec spec;
    final List<RequestBlame> blames = new ArrayList<>();

    /** Set once the trial is measured. */
    Facts facts;

    Optional<OverloadedCallee> behind = Optional.empty();

    boolean beyondCapacity;

    /** Null unless it calls the group. */
    GroupWaits group;

    /** One for each service that calls the group, among itself and those that it waits for. */
    List<GroupRules> groups = List.of();

    /** True if its load would fit, and nothing but the group is known to have disturbed it. */
    boolean undisturbed;

    private boolean notesWaits;

    /** True if a server has gone on with an attempt that its caller had given up. */
    boolean untold;

    /** Time between the active checks of a server; 0 without any. */
    long checkNanos;

    /** The names of the queues that it calls. */
    final List<String> queues = new ArrayList<>();

    private final long warmup;
    private final long end;

    private final RequestBlame[] delays = new RequestBlame[TimeUse.values().length];
    private final RequestBlame[] slowdowns = new RequestBlame[Slowdown.Kind.values().length];
    private final RequestBlame[] failures = new RequestBlame[Failure.values().length];

    private final CauseCounter failed = new CauseCounter(Fate.FAILED);
    private final CauseCounter unanswered = new CauseCounter(Fate.UNANSWERED);
    private final CauseCounter repeated = new CauseCounter(Fate.REPEATED);
    private final TimeSplit split = new TimeSplit();
    private final Trail trail = new Trail();
    private boolean skipped;

    /** Creates the causes of a service for this part of the trial. */
    public ServiceCauses(ServiceSpec spec, Window window) {
        this.spec = spec;
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
    }

    RequestBlame add(Blamed what) {
        blames.add(new RequestBlame(this, blames.size(), what));
        return blames.getLast();
    }

    <E extends Enum<E>> RequestBlame of(RequestBlame[] known, E what, Function<E, Blamed> blamed) {
        if (known[what.ordinal()] == null) {
            known[what.ordinal()] = add(blamed.apply(what));
        }
        return known[what.ordinal()];
    }

    /** Returns the blame for a delay. */
    public RequestBlame of(TimeUse delay) {
        return of(delays, delay, Blamed.Time::new);
    }

    /** Returns the blame for slow servers. */
    public RequestBlame of(Slowdown.Kind slowdown) {
        return of(slowdowns, slowdown, Blamed.Slow::new);
    }

    /** Returns the blame for a failure. */
    public RequestBlame of(Failure failure) {
        return of(failures, failure, Blamed.Failed::new);
    }

    /** Returns the blame for a cause of the replicas; it must be the same object each time. */
    @SuppressWarnings("ReferenceEquality") // Comparing the values would take too long.
    public RequestBlame of(Cause cause) {
        for (int i = 0; i < blames.size(); i++) {
            if (blames.get(i).what instanceof Blamed.OfReplicas known && known.cause() == cause) {
                return blames.get(i);
            }
        }
        return add(new Blamed.OfReplicas(cause));
    }

    /** Returns the blame of this {@linkplain RequestBlame#number number}. */
    public RequestBlame at(int number) {
        return blames.get(number);
    }

    /** Returns a blame of any service as one of this service, which has called that one, or is it. */
    @SuppressWarnings("ReferenceEquality") // There is one object for each service.
    public RequestBlame own(RequestBlame blame) {
        RequestBlame root = blame.what instanceof Blamed.Called called ? called.blame() : blame;
        return root.owner == this ? root : root.derive(this, null);
    }

    /**
     * Returns the blame for a limit of this service that a delay has met. Anything but a delay is the cause by itself.
     *
     * @param afterNanos the time that the limit allowed
     */
    public RequestBlame limited(RequestBlame blame, Limit limit, long afterNanos) {
        if (!(blame.what instanceof Blamed.Time
                || blame.what instanceof Blamed.Slow
                || blame.what instanceof Blamed.InGroup)) {
            return own(blame);
        }
        RequestBlame limited = blame.derive(this, limit);
        limited.limitNanos = afterNanos;
        return limited;
    }

    /** Notes that an attempt has failed. */
    public void attemptFailed(RequestBlame blame) {
        blame.attempts++;
    }

    /** Notes that a caller has given up an attempt without telling its server. */
    public void untold() {
        untold = true;
    }

    /** Notes the time between the active checks of a server. */
    public void checksEvery(long nanos) {
        checkNanos = nanos;
    }

    GroupWaits callsGroup(Function<OperationCause, Term> terms) {
        if (group == null) {
            group = new GroupWaits(terms, end, spec.workPerCall());
        }
        return group;
    }

    /** Starts to note when requests wait, to compare that with the times of the group. */
    public void noteWaits() {
        notesWaits = true;
    }

    /** Returns what its own calls to the group show, after the trial; empty if it makes none. */
    public Optional<GroupRules> ofGroup() {
        return Optional.ofNullable(group).map(waits -> new GroupRules(waits, end));
    }

    /**
     * Notes after the trial the calls to the group that can have held it up.
     *
     * @param alone false if something else has disturbed it too
     */
    public void exposedToGroup(List<GroupRules> calls, boolean alone) {
        groups = calls;
        undisturbed = alone;
    }

    /** Splits no time, and records nothing. */
    public void skip() {
        skipped = true;
    }

    /** Notes a queue that the service calls. */
    public void publishesTo(String queue) {
        queues.add(queue);
    }

    private boolean isMeasured(long arrived) {
        return arrived >= warmup && arrived < end;
    }

    /** Counts a request that has just succeeded, and asks where its time went if that is needed. */
    public void succeeded(long arrived, long now, Inquiry inquiry) {
        if (!skipped && isMeasured(arrived) && split.takes(arrived, now - arrived)) {
            split(arrived, inquiry);
        }
    }

    private void split(long arrived, Inquiry inquiry) {
        inquiry.explain(trail.clear());
        for (int i = 0; i < trail.size(); i++) {
            split.add(own(trail.blame(i)).number, trail.amount(i));
            if (notesWaits && trail.blame(i).owner.equals(this)) {
                trail.blame(i).waited(arrived, trail.amount(i));
            }
        }
    }

    /** Counts a request that has just failed. */
    public void failed(long arrived, long now, RequestBlame blame) {
        if (isMeasured(arrived)) {
            failed.count(blame.number, now);
            blame.lost(arrived, now);
        }
    }

    /** Notes why retries did not save a request or a leg that has failed; null if there are none. */
    public void lost(RequestBlame blame, Circumstance retries) {
        blame.requests++;
        if (retries != null) {
            blame.under(retries);
        }
    }

    /** Counts the retries and hedges of a request or a leg that has just ended. */
    public void repeated(long arrived, long now, Trail repetitions) {
        for (int i = 0; isMeasured(arrived) && i < repetitions.size(); i++) {
            repeated.count(repetitions.blame(i).number, now, repetitions.amount(i));
        }
    }

    /** Counts a request that is still in progress after the trial, under the largest part of its time. */
    public void unanswered(long arrived, Trail soFar) {
        if (isMeasured(arrived)) {
            RequestBlame largest = soFar.largest();
            RequestBlame blame = limited(largest == null ? of(TimeUse.WORK) : largest, Limit.END, 0);
            unanswered.count(blame.number, arrived);
            blame.lost(arrived, arrived);
        }
    }

    /** Notes that the requests wait for a service that cannot serve more. */
    public void waitsFor(OverloadedCallee callee) {
        behind = Optional.of(callee);
    }

    /** Notes whether the traffic asks more of the service than it can serve. */
    public void beyondCapacity(boolean beyond) {
        beyondCapacity = beyond;
    }

    /** Sets what the trial has measured; all services need that before any of them is recorded. */
    public void measured(Facts measured) {
        facts = measured;
    }

    /** Returns what the trial has measured. */
    public Facts facts() {
        return facts;
    }

    /**
     * Adds the causes and the split of the time.
     *
     * @param prefix of the names of the service's measures
     * @param requests number of measured requests
     * @param calls number of measured requests, or legs, that have ended
     */
    public void record(String prefix, long requests, long calls, Recording recording) {
        if (skipped) {
            return;
        }
        Population of = new Population(spec.name(), "request");
        failed.record(of, prefix + Measures.ERRORS, requests, blame -> loss(blame, Fate.FAILED), recording);
        unanswered.record(of, prefix + Measures.UNFINISHED, requests, blame -> loss(blame, Fate.UNANSWERED), recording);
        repeated.record(of, prefix + Measures.EXTRA_ATTEMPTS, calls, blame -> loss(blame, Fate.REPEATED), recording);
        split.record(of, prefix + Measures.SOJOURN, blame -> Cause.of(DelayRules.of(at(blame))), recording);
    }

    private Cause loss(int blame, Fate fate) {
        return Cause.of(LossRules.of(at(blame), fate));
    }
}
