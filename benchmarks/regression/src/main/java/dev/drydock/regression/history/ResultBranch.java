package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark.Conditions;
import dev.drydock.stats.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/** The results of one benchmark that share their curves. */
final class ResultBranch {
    private final List<Entry> entries = new ArrayList<>();

    /** The position at which each pair of builds was first timed. */
    private final Map<List<String>, Integer> firstTimed = new HashMap<>();

    private final Set<Baseline> baselines = new HashSet<>();

    /**
     * @param number of the result in its history
     * @param timed the older and the newer build; empty without a time
     */
    record Entry(int number, Conditions conditions, List<String> timed) {}

    private record Baseline(String build, Conditions conditions) {}

    void add(Entry entry) {
        if (!entry.timed().isEmpty()) {
            firstTimed.putIfAbsent(entry.timed(), entries.size());
            baselines.add(new Baseline(entry.timed().getFirst(), entry.conditions()));
        }
        entries.add(entry);
    }

    List<Integer> numbers() {
        return entries.stream().map(Entry::number).toList();
    }

    /** Returns the position at which the same builds were timed under other conditions. */
    OptionalInt timedOtherwise(Entry entry) {
        Integer first = firstTimed.get(entry.timed());
        return first == null || entries.get(first).conditions().equals(entry.conditions())
                ? OptionalInt.empty()
                : OptionalInt.of(first);
    }

    /** Returns true if the same baseline was timed under the same conditions. */
    boolean hasTimedAlike(Entry entry) {
        return !entry.timed().isEmpty()
                && baselines.contains(new Baseline(entry.timed().getFirst(), entry.conditions()));
    }

    Conditions lastOtherThan(Conditions own) {
        return entries.reversed().stream()
                .map(Entry::conditions)
                .filter(each -> !each.equals(own))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns what one side of a fork keeps. Each step that the branch shows must stay on one side: a newcomer with too few results
     * for a step starts afresh, and leaves them to the other side too. Otherwise it keeps the past.
     *
     * @param repeated the position from which it measures the builds of others again, and so needs none of their results
     */
    ResultBranch forked(Conditions own, Conditions rival, OptionalInt repeated) {
        List<Conditions> all = entries.stream().map(Entry::conditions).toList();
        boolean startsAfresh =
                all.stream().takeWhile(each -> !each.equals(rival)).noneMatch(own::equals)
                        && all.stream().filter(own::equals).count() < Steps.SHORTEST
                        && all.size() - (all.lastIndexOf(rival) + 1) < Steps.SHORTEST;
        int afterOwn = all.lastIndexOf(own) + 1;
        int shared =
                Math.min(all.size() - afterOwn < Steps.SHORTEST ? all.size() : afterOwn, repeated.orElse(all.size()));
        ResultBranch side = new ResultBranch();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).equals(own) || (i < shared && !startsAfresh)) {
                side.add(entries.get(i));
            }
        }
        return side;
    }
}
