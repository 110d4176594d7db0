package dev.drydock.sim.service.cause;

import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.RequestKind;
import dev.drydock.record.cause.Term;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells a retry storm from the trouble of the group that began it. Losses that outlast the trouble are a storm if
 * requests were retried, there was room before, the load was steady, and no server stayed down.
 */
final class StormRules {
    private StormRules() {}

    /** Returns the cause of some losses, as a retry storm if they were lost in a queue that retries kept full. */
    static Term orElse(RequestBlame blame, Term plain) {
        ServiceCauses service = blame.owner;
        RequestBlame root = root(blame);
        boolean inGroup = switch (root.what) {
            case Blamed.InGroup in -> in.cause().isQueue();
            case Blamed.LostInGroup lost -> lost.cause().isQueue();
            default -> false;
        };
        if (!service.undisturbed || !(inGroup || root.is(TimeUse.QUEUE))) {
            return plain;
        }
        Optional<Term> retries = retries(blame, root.owner, inGroup);
        return service.groups.stream()
                .flatMap(group -> group.outlastedBy(blame.losses, inGroup).stream())
                .findFirst()
                .flatMap(trouble -> retries.map(key -> inGroup
                        ? RequestKind.STORM_IN_GROUP.of(plain, trouble, key)
                        : RequestKind.STORM.of(plain, root.owner.spec.name(), trouble, key)))
                .orElse(plain);
    }

    private static RequestBlame root(RequestBlame blame) {
        return switch (blame.what) {
            case Blamed.Called called -> root(called.blame());
            case Blamed.Limited limited -> root(limited.delay());
            default -> blame;
        };
    }

    /** Returns the key of the retries nearest to the queue that at least half of the lost requests can have had. */
    private static Optional<Term> retries(RequestBlame blame, ServiceCauses queuing, boolean inGroup) {
        if (inGroup && 2 * queuing.group.retries > blame.requests) {
            return Optional.of(key("calls.caller.retries", queuing, blame));
        }
        return Stream.of(queuing, blame.owner)
                .filter(each -> 2
                                * each.blames.stream()
                                        .mapToLong(any -> any.repetitions)
                                        .sum()
                        > blame.requests)
                .findFirst()
                .map(each -> key("caller.retries", each, blame));
    }

    private static Term key(String key, ServiceCauses owner, RequestBlame blame) {
        return owner.equals(blame.owner)
                ? Term.NOTHING.keyed(key)
                : CommonKind.OWNED.of(Term.NOTHING, key, owner.spec.name());
    }
}
