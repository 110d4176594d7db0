package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Follows the elements that are never removed: once one is in the set, every later call must find it. */
final class SetGuide implements Guide<Tree> {
    private static final int MOST_READS = 256;

    private final List<Call> calls;
    private final Tree initial;
    private final Map<Object, Fate> fates = new LinkedHashMap<>();

    /** The elements of the reads that are in progress in the search, by position. */
    private final Map<Integer, Set<?>> reads = new LinkedHashMap<>();

    /** What became of one element. */
    private static final class Fate {
        /** The first add, or else one that failed. */
        Call add;
        /** The call that is the first to prove that it is in the set. */
        Call proof;

        int adds;
        boolean seen;
        boolean removed;

        void provedBy(Call call) {
            proof = proof == null || call.completedNanos() < proof.completedNanos() ? call : proof;
        }

        boolean isThereBefore(Call call) {
            return !removed && proof != null && proof.completedNanos() < call.invokedNanos();
        }
    }

    SetGuide(List<Call> calls, Tree initial) {
        this.calls = calls;
        this.initial = initial;
        for (Call call : calls) {
            if (call.function().equals("add")) {
                Fate fate = fate(call.input());
                fate.add = fate.add == null || fate.add.outcome() == Outcome.FAIL ? call : fate.add;
                fate.adds += call.outcome() == Outcome.FAIL ? 0 : 1;
                if (call.isAnswered()) {
                    fate.provedBy(call);
                }
            } else if (call.function().equals("remove") && call.outcome() != Outcome.FAIL) {
                fate(call.input()).removed = true;
            }
            for (Object element : seen(call)) {
                fate(element).seen = true;
                fate(element).provedBy(call);
            }
        }
    }

    private Fate fate(Object element) {
        return fates.computeIfAbsent(element, any -> new Fate());
    }

    /** Returns the elements that a call found in the set. */
    private static Collection<?> seen(Call call) {
        return SetSpec.reads(call)
                ? SetSpec.elements(call.output())
                : SetSpec.found(call).orElse(false) ? Arrays.asList(call.input()) : List.of();
    }

    @Override
    public Optional<Violation> evident() {
        Timeline staying = new Timeline(
                fates.values().stream()
                        .filter(fate -> !fate.removed && fate.proof != null)
                        .map(fate -> fate.proof),
                Call::completedNanos);
        for (Call call : calls.stream().filter(Call::isAnswered).toList()) {
            Set<?> seen = new LinkedHashSet<>(seen(call));
            int expected = 0;
            for (Object element : seen) {
                Call add = fate(element).add;
                if (!initial.has(element)
                        && (add == null
                                || add.outcome() == Outcome.FAIL
                                || add.invokedNanos() > call.completedNanos())) {
                    return Optional.of(Violation.unfounded(call, element, add));
                }
                expected += fate(element).isThereBefore(call) ? 1 : 0;
            }
            int lacking = SetSpec.reads(call) ? staying.before(call.invokedNanos()) - expected : 0;
            if (lacking > 0) {
                return fates.entrySet().stream()
                        .filter(each -> each.getValue().isThereBefore(call) && !seen.contains(each.getKey()))
                        .findFirst()
                        .map(each -> lost(call, each.getKey(), lacking - 1));
            } else if (!SetSpec.found(call).orElse(true) && fate(call.input()).isThereBefore(call)) {
                return Optional.of(lost(call, call.input(), 0));
            }
        }
        return Optional.empty();
    }

    private Violation lost(Call observer, Object element, int others) {
        Call proof = fate(element).proof;
        return Violation.of(
                "Lost element",
                observer,
                " missed " + Violation.brief(element) + (others == 0 ? "" : " and " + others + " more") + ", but ",
                proof,
                (proof.function().equals("add") ? " had completed" : " had seen it") + " before it began.");
    }

    @Override
    public boolean isNeedless(int call) {
        return calls.get(call).function().equals("add") && !fate(calls.get(call).input()).seen;
    }

    @Override
    public boolean isNeeded(int call) {
        Call add = calls.get(call);
        return add.function().equals("add")
                && fate(add.input()).seen
                && fate(add.input()).adds == 1
                && !initial.has(add.input());
    }

    @Override
    public boolean spoils(int call, Tree before, Tree after, int other) {
        Object element = calls.get(call).input();
        Call observer = calls.get(other);
        if (!calls.get(call).function().equals("add") || !observer.isAnswered() || fate(element).removed) {
            return false;
        } else if (!SetSpec.reads(observer)) {
            return Objects.equals(observer.input(), element)
                    && !SetSpec.found(observer).orElse(true);
        }
        if (reads.size() > MOST_READS) {
            reads.clear();
        }
        return !reads.computeIfAbsent(other, any -> new LinkedHashSet<>(seen(observer)))
                .contains(element);
    }
}
