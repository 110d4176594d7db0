package dev.drydock.scenario.cure;

import dev.drydock.record.Cures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a search has found so far. It can be halted at any rerun, so each step leaves its results here. */
final class Findings {
    /** Both by the place of the event among all. */
    final Map<Integer, Cures.Event> blamed = new TreeMap<>();

    final Map<Integer, Cures.Event> harmless = new TreeMap<>();
    final List<Cures.Cure> cures = new ArrayList<>();
    final List<String> tried = new ArrayList<>();

    /** The changes that helped, by their settings. */
    private final Map<List<String>, Near> misses = new LinkedHashMap<>();

    private final Map<List<String>, Approach> approaches = new LinkedHashMap<>();

    private record Near(Cures.Miss miss, double distance, boolean capacity) {}

    /** Notes a change that is no cure, in place of what fewer trials said about it. */
    void missed(Screen screen, List<String> set, boolean capacity, Rerun rerun, Cures.Flaw flaw) {
        Failure failure = screen.failure();
        boolean mayBeChance = failure.valueIn(failure.record())
                .flatMap(before -> failure.valueIn(rerun.record())
                        .filter(after -> !SideEffects.differ(failure.record(), before, after)))
                .isPresent();
        misses.remove(set);
        if (rerun.gainOver(screen.base()) >= Screen.LEAST_GAIN && !mayBeChance) {
            Cures.Miss miss = new Cures.Miss(screen.reruns().selected(set), failure.shiftTo(rerun), flaw);
            misses.put(set, new Near(miss, flaw == Cures.Flaw.LOSES ? Double.MAX_VALUE : rerun.distance(), capacity));
        }
    }

    void cured(Cures.Cure cure, Approach approach) {
        cures.add(cure);
        approaches.put(cure.set(), approach);
    }

    /** Returns the number of cures that hold in all changed worlds. */
    long withMargin() {
        return cures.stream().filter(cure -> !cure.lacksMargin()).count();
    }

    /** Returns the best cures. If none of them has a margin, the best one that has follows. */
    List<Cures.Cure> best(int wanted) {
        List<Cures.Cure> all = cures.stream()
                .sorted(Comparator.comparingInt(cure -> SideEffects.rank(
                        approaches.get(cure.set()), cure.capacity(), cure.lacksMargin(), cure.worse())))
                .toList();
        return Stream.concat(
                        all.stream().limit(wanted),
                        all.stream().filter(cure -> !cure.lacksMargin()).limit(1))
                .distinct()
                .toList();
    }

    /** Returns the goal's words for all keys and settings here. */
    List<Cures.Spelling> spelledBy(CureGoal goal) {
        List<String> all = new ArrayList<>(tried);
        cures.forEach(cure -> all.addAll(cure.set()));
        misses.keySet().forEach(all::addAll);
        return all.stream()
                .distinct()
                .map(each -> new Cures.Spelling(each, goal.spelled(each)))
                .toList();
    }

    /** Returns the settings of the cures and of the closest miss. */
    Stream<String> shownSettings(List<Cures.Cure> shown) {
        return Stream.concat(
                        shown.stream().map(Cures.Cure::set),
                        Optional.ofNullable(closest()).map(Cures.Miss::set).stream())
                .flatMap(List::stream)
                .distinct();
    }

    /** Returns null if nothing helped, or a setting cures. Beside more capacity, only a setting that passed at first counts. */
    Cures.Miss closest() {
        return misses.values().stream()
                .filter(near -> cures.stream()
                        .allMatch(cure ->
                                cure.capacity() && !near.capacity && near.miss.flaw() == Cures.Flaw.UNCONFIRMED))
                .min(Comparator.comparingDouble(Near::distance))
                .map(Near::miss)
                .orElse(null);
    }
}
