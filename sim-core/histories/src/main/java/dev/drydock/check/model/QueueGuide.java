package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows the values that are enqueued once. A queue is wrong if it returns a value that it never got, returns one twice, or
 * passes over one.
 */
final class QueueGuide implements Guide<QueueSpec.Values> {
    private final List<Call> calls;
    private final Map<Object, Fate> fates = new LinkedHashMap<>();

    /** Dequeues and drains without an answer, which may have taken any value. */
    private final Timeline blind;

    /** When the first drain without an answer began, which may have taken any number of values. */
    private final long blindDrain;

    /** The enqueues of values that came out, by invocation. */
    private final Timeline taken;

    /** For those from each position on: when the first of their values had come out. */
    private final long[] firstGone;

    /** The answered enqueues of values that never came out, by completion. */
    private final Timeline lost;

    /** What became of one value. */
    private static final class Fate {
        int enqueues;
        int takes;
        /** The first enqueue, or else one that failed. */
        Call enqueue;

        Call taker;
        /** Position in the values of the taker. */
        int place;
    }

    QueueGuide(List<Call> calls) {
        this.calls = calls;
        this.blind = new Timeline(
                calls.stream().filter(call -> !QueueSpec.enqueues(call) && call.outcome() == Outcome.INFO),
                Call::invokedNanos);
        for (Call call : calls) {
            if (QueueSpec.enqueues(call) && !QueueSpec.isRefused(call)) {
                Fate fate = fate(call.input());
                fate.enqueue = fate.enqueues == 0 ? call : fate.enqueue;
                fate.enqueues += call.outcome() == Outcome.FAIL ? 0 : 1;
            } else if (takes(call)) {
                int place = 0;
                for (Object value : QueueSpec.taken(call)) {
                    Fate fate = fate(value);
                    fate.taker = fate.taker == null ? call : fate.taker;
                    fate.place = place++;
                }
            }
        }
        blindDrain = blind.calls().stream()
                .filter(QueueSpec::drains)
                .mapToLong(Call::invokedNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        List<Call> enqueues = calls.stream()
                .filter(call -> call.outcome() != Outcome.FAIL && only(call) != null)
                .toList();
        taken = new Timeline(enqueues.stream().filter(this::isTakenOnce), Call::invokedNanos);
        lost = new Timeline(
                enqueues.stream().filter(call -> call.isAnswered() && !isTakenOnce(call)), Call::completedNanos);
        firstGone = new long[taken.calls().size() + 1];
        firstGone[firstGone.length - 1] = Long.MAX_VALUE;
        for (int i = firstGone.length - 2; i >= 0; i--) {
            firstGone[i] =
                    Math.min(firstGone[i + 1], only(taken.calls().get(i)).taker.completedNanos());
        }
    }

    private Fate fate(Object value) {
        return fates.computeIfAbsent(value, any -> new Fate());
    }

    private static boolean takes(Call call) {
        return !QueueSpec.enqueues(call) && call.isAnswered();
    }

    /** Returns the fate of an enqueue's value; null for other calls, and if the value is enqueued again. */
    private Fate only(Call call) {
        Fate fate = QueueSpec.enqueues(call) && !QueueSpec.isRefused(call) ? fate(call.input()) : null;
        return fate != null && fate.enqueues == 1 ? fate : null;
    }

    @Override
    public Optional<Violation> evident() {
        List<Call> takers = calls.stream().filter(QueueGuide::takes).toList();
        fates.values().forEach(fate -> fate.takes = 0);
        for (Call taker : takers) {
            for (Object value : QueueSpec.taken(taker)) {
                Fate fate = fate(value);
                if (fate.enqueues == 0 || fate.enqueue.invokedNanos() > taker.completedNanos()) {
                    return Optional.of(Violation.unfounded(taker, value, fate.enqueue));
                } else if (++fate.takes > fate.enqueues) {
                    return Optional.of(Violation.of(
                            "Duplicate",
                            taker,
                            " took " + Violation.brief(value) + ", as did ",
                            fate.taker,
                            fate.enqueues == 1
                                    ? ", but it was enqueued only once."
                                    : " and others, but it was enqueued only " + fate.enqueues + " times."));
                }
            }
        }
        return passedOver(takers);
    }

    private Optional<Violation> passedOver(List<Call> takers) {
        Timeline done = new Timeline(taken.calls().stream().filter(Call::isAnswered), Call::completedNanos);
        Call[] takenLast = done.highest(call -> only(call).taker.invokedNanos());
        long[] mayVanish = blind.sums(call -> QueueSpec.drains(call) ? calls.size() : 1);
        for (Call taker : takers) {
            boolean empties = QueueSpec.drains(taker) || taker.output() == null;
            Call own = empties ? taker : fate(taker.output()).enqueue;
            Call earlier = takenLast[done.before(own.invokedNanos())];
            List<Object> how = empties
                    ? List.of(" had completed before it began")
                    : List.of(" had completed before ", own, " began");
            if (earlier != null && only(earlier).taker.invokedNanos() > taker.completedNanos()) {
                return Optional.of(
                        passedOver("Out of order", taker, earlier, how, ", and ", only(earlier).taker, " came later."));
            }
            int missing = lost.before(own.invokedNanos());
            long excused = mayVanish[blind.before(taker.completedNanos() + 1)];
            if (missing > excused) {
                return Optional.of(passedOver(
                        "Lost value",
                        taker,
                        lost.calls().get((int) excused),
                        how,
                        excused == 0
                                ? ", and nothing ever took it."
                                : "; " + missing
                                        + " such values never came out, and dequeues without an answer explain only "
                                        + excused + "."));
            }
        }
        return Optional.empty();
    }

    private static Violation passedOver(String title, Call taker, Call enqueue, List<Object> how, Object... end) {
        return Violation.of(
                title,
                Stream.of(
                                List.of(taker, " passed over " + Violation.brief(enqueue.input()) + ": ", enqueue),
                                how,
                                List.of(end))
                        .flatMap(List::stream)
                        .toArray());
    }

    @Override
    public boolean isNeedless(int call) {
        return QueueSpec.enqueues(calls.get(call)) && fate(calls.get(call).input()).taker == null;
    }

    @Override
    public boolean isNeeded(int call) {
        return isTakenOnce(calls.get(call));
    }

    private boolean isTakenOnce(Call call) {
        return only(call) != null && only(call).taker != null;
    }

    /** A value that no answer has must leave the head by a dequeue without one, and may as well do so at once. */
    @Override
    public boolean hasUrgent(QueueSpec.Values queue) {
        return blindDrain == Long.MAX_VALUE && queue.size() > 0 && fate(queue.at(0)).taker == null;
    }

    @Override
    public boolean isUrgent(int call) {
        return !QueueSpec.enqueues(calls.get(call));
    }

    @Override
    public boolean isHopeless(int number, QueueSpec.Values before, long now) {
        Call call = calls.get(number);
        if (QueueSpec.enqueues(call)) {
            return only(call) != null && firstGone[taken.before(now + 1)] < leavesFrom(call);
        }
        // A dequeue without an answer did not take a value that another returned.
        Fate head = call.isAnswered() || before.size() == 0 ? null : fate(before.at(0));
        return head != null && head.enqueues == 1 && head.taker != null;
    }

    /** A value cannot be enqueued after one that comes out later. */
    @Override
    public boolean spoils(int call, QueueSpec.Values before, QueueSpec.Values after, int other) {
        Fate first = only(calls.get(call));
        if (first == null || !isTakenOnce(calls.get(other))) {
            return false;
        }
        Fate second = only(calls.get(other));
        return second.taker.completedNanos() < leavesFrom(calls.get(call))
                || (QueueSpec.drains(second.taker) && second.taker.equals(first.taker) && second.place < first.place);
    }

    /**
     * Returns the earliest time at which an enqueued value can leave. Values that no answer has can be enqueued as late as
     * possible, so the n-th of them waits for the n-th dequeue without an answer.
     */
    private long leavesFrom(Call enqueue) {
        if (only(enqueue).taker != null) {
            return only(enqueue).taker.invokedNanos();
        }
        int earlier = enqueue.completedNanos() >= blindDrain ? 0 : lost.before(enqueue.completedNanos());
        return earlier < blind.calls().size()
                ? Math.min(blindDrain, blind.calls().get(earlier).invokedNanos())
                : blindDrain;
    }
}
