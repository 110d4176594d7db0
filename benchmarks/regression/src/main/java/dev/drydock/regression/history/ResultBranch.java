package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark.Conditions;
import dev.drydock.stats.Steps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The results of one benchmark that share their curves. */
final class ResultBranch {
    private final List<Entry> entries = new ArrayList<>();

    /** The conditions under which each build was first measured. */
    private final Map<Measured, Conditions> firstMeasured = new HashMap<>();

    /** Results of another branch, which this one replaces if it repeats their comparisons next. */
    private final Set<Entry> borrowed = new HashSet<>();

    private final Set<BuildUnder> timedBaselines = new HashSet<>();
    private final Set<BuildUnder> measured = new HashSet<>();
    private final Map<Conditions, IntSummaryStatistics> numbersUnder = new HashMap<>();

    /** @param number of the result among those of its benchmark */
    record Entry(int number, Conditions conditions, String oldBuild, Measured measured) {}

    /** @param timed false if a result has only counts */
    record Measured(String build, boolean timed) {}

    private record BuildUnder(String build, Conditions conditions) {}

    void add(Entry entry) {
        List<Entry> replaced = borrowed.stream()
                .filter(each -> each.measured().equals(entry.measured())
                        && each.oldBuild().equals(entry.oldBuild()))
                .toList();
        replaced.forEach(borrowed::remove);
        // The baseline of another result must stay before it.
        if (borrowed.stream()
                .noneMatch(each -> each.oldBuild().equals(entry.measured().build()))) {
            replaced.forEach(entries::remove);
        }
        if (replaced.isEmpty() && borrowed.stream().anyMatch(each -> isPassedBy(each, entry))) {
            borrowed.clear();
        }
        firstMeasured.putIfAbsent(entry.measured(), entry.conditions());
        measured.add(new BuildUnder(entry.measured().build(), entry.conditions()));
        if (entry.measured().timed()) {
            timedBaselines.add(new BuildUnder(entry.oldBuild(), entry.conditions()));
        }
        numbersUnder
                .computeIfAbsent(entry.conditions(), any -> new IntSummaryStatistics())
                .accept(entry.number());
        entries.add(entry);
    }

    /** Returns true if a result comes after a borrowed one for good. At their start, jobs may also be catching up. */
    private boolean isPassedBy(Entry earlier, Entry later) {
        return earlier.measured().build().equals(later.oldBuild())
                || !entries.subList(0, Math.min(Steps.SHORTEST, entries.size())).contains(earlier);
    }

    List<Integer> numbers() {
        return entries.stream().map(Entry::number).toList();
    }

    /** Returns the number of the last result with these conditions; negative without one. */
    int lastUnder(Conditions conditions) {
        return numbersUnder.containsKey(conditions)
                ? numbersUnder.get(conditions).getMax()
                : -1;
    }

    boolean hasJustChangedTo(Conditions conditions) {
        return !entries.getFirst().conditions().equals(conditions) && !isEstablished(conditions);
    }

    /** Returns true if it has enough results with these conditions to show a step. */
    private boolean isEstablished(Conditions conditions) {
        return numbersUnder.containsKey(conditions)
                && numbersUnder.get(conditions).getCount() >= Steps.SHORTEST;
    }

    /** Returns the other conditions under which the same build was measured. */
    Optional<Conditions> measuredOtherwise(Entry entry) {
        return Optional.ofNullable(firstMeasured.get(entry.measured()))
                .filter(first -> !first.equals(entry.conditions()));
    }

    boolean hasMeasured(String build, Conditions conditions) {
        return measured.contains(new BuildUnder(build, conditions));
    }

    boolean hasTimed(String baseline, Conditions conditions) {
        return timedBaselines.contains(new BuildUnder(baseline, conditions));
    }

    /**
     * Returns what one side of a fork keeps. Each step that the branch shows must stay on one side: a newcomer with too few results
     * for a step starts afresh, and leaves them to the other side too. Otherwise it keeps the past.
     */
    ResultBranch forked(Conditions own, Conditions rival) {
        List<Conditions> all = entries.stream().map(Entry::conditions).toList();
        boolean startsAfresh =
                all.stream().takeWhile(each -> !each.equals(rival)).noneMatch(own::equals)
                        && !isEstablished(own)
                        && all.size() - (all.lastIndexOf(rival) + 1) < Steps.SHORTEST;
        int afterOwn = all.lastIndexOf(own) + 1;
        int shared = all.size() - afterOwn < Steps.SHORTEST ? all.size() : afterOwn;
        ResultBranch side = new ResultBranch();
        for (int i = 0; i < all.size(); i++) {
            Entry entry = entries.get(i);
            boolean kept = entry.conditions().equals(own) || (i < shared && !startsAfresh);
            if (kept && (i >= afterOwn || borrowed.contains(entry))) {
                side.entries.add(entry);
                side.borrowed.add(entry);
            } else if (kept) {
                side.add(entry);
            }
        }
        return side;
    }
}
