package dev.drydock.cli.explore;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Widened;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.text.ListText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Says which kinds of trouble no complete world has together with a write. A list of worlds hides that: one with a write
 * and a crash, and one with a crash and a timeout, look as if all three had been searched.
 *
 * @param tried all worlds; a kind that none has does not apply to the protocol, or was left out
 * @param timeouts the number that the protocol needs to serve clients
 * @param hasTimers false if more timeouts than that change nothing
 * @param hasLeaders whether nodes report their roles, so that a further timeout allows a change of leader
 */
record Mixtures(
        List<SearchBounds> tried, List<SearchBounds> complete, int timeouts, boolean hasTimers, boolean hasLeaders) {

    private record Kind(String name, Predicate<SearchBounds> isIn) {
        static Kind of(String name, Bound bound, int least) {
            return new Kind(name, world -> world.get(bound) >= least);
        }
    }

    private static final Kind WRITE = Kind.of("a write", Bound.WRITES, 1);
    private static final Kind READ = Kind.of("a read", Bound.READS, 1);
    private static final Kind CRASH = Kind.of("a crash", Bound.CRASHES, 1);
    private static final Kind SLOW_DISKS = new Kind("slow disks", world -> world.has(Switch.SLOW_DISKS));
    private static final Kind SECOND_WRITE =
            new Kind("a second write", world -> world.get(Bound.WRITES) >= 2 && !world.has(Switch.ONE_CLIENT));
    private static final Kind RETRY = Kind.of("a retry", Bound.RETRIES, 1);
    private static final Kind SWAP = Kind.of("a compare-and-set", Bound.CAS, 1);
    private static final List<Kind> OTHERS = List.of(
            READ,
            SECOND_WRITE,
            new Kind(BoundsText.NEXT_REQUEST, world -> world.has(Switch.ONE_CLIENT)),
            RETRY,
            Kind.of("a duplicate", Bound.DUPLICATES, 1),
            SWAP,
            Kind.of(BoundsText.SECOND_KEY, Bound.KEYS, 2),
            Kind.of("a corruption", Bound.CORRUPTIONS, 1),
            Kind.of("an operator's change", Bound.CHANGES, 1));

    /** @param administrable whether operators can change the members, which is tried only if there is time */
    static Mixtures of(Widened result, boolean administrable) {
        Exploration smallest = result.smallest();
        int timeouts = smallest.bounds().get(Bound.TIMEOUTS);
        boolean hasTimers = result.worlds().stream()
                .noneMatch(world -> world.end() == Exploration.End.COMPLETE
                        && world.bounds().get(Bound.TIMEOUTS) > timeouts
                        && world.bounds().with(Bound.TIMEOUTS, timeouts).equals(smallest.bounds())
                        && world.progress().states() == smallest.progress().states());
        List<SearchBounds> tried = new ArrayList<>(
                result.worlds().stream().map(Exploration::bounds).toList());
        if (administrable) {
            tried.add(smallest.bounds().with(Bound.CHANGES, 1));
        }
        return new Mixtures(
                tried,
                result.complete().stream().map(Exploration::bounds).toList(),
                timeouts,
                hasTimers,
                result.worlds().stream().anyMatch(Exploration::hasTerms));
    }

    /** Says that no complete world has what a stale read needs; empty if one has, or it does not apply. */
    Optional<String> missingStaleReads() {
        List<Kind> mixture = List.of(WRITE, READ, timeout());
        return Optional.of("no world with " + joined(mixture, "and") + " was completed")
                .filter(any -> isNews(mixture, List.of()));
    }

    private Kind timeout() {
        return new Kind(
                hasLeaders ? "a change of leader" : timeouts == 0 ? "a timeout" : "a further timeout",
                world -> hasTimers && world.get(Bound.TIMEOUTS) > timeouts);
    }

    /** Returns the smallest mixtures that no complete world has, such as {@code a write, a timeout and a crash}. */
    List<String> missing() {
        Kind timeout = timeout();
        List<List<Kind>> named = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        for (List<Kind> faults : List.of(
                List.of(WRITE),
                List.of(WRITE, timeout),
                List.of(WRITE, CRASH),
                List.of(WRITE, CRASH, SLOW_DISKS),
                List.of(WRITE, timeout, CRASH),
                List.of(WRITE, timeout, CRASH, SLOW_DISKS))) {
            String words = joined(faults, "and");
            if (isNews(faults, named)) {
                named.add(faults);
                lines.add(words);
            }
            List<Kind> others = OTHERS.stream()
                    .filter(other -> isNews(with(faults, other), named))
                    .toList();
            others.forEach(other -> named.add(with(faults, other)));
            if (!others.isEmpty()) {
                lines.add(words + " with " + joined(others, "or"));
            }
        }
        // A write that takes effect twice shows only if the value has changed in between, and is read.
        List<Kind> between = Stream.of(SECOND_WRITE, SWAP)
                .filter(other -> isNews(List.of(WRITE, RETRY, READ, other), named))
                .toList();
        if (!between.isEmpty()) {
            lines.add("a write, a retry and a read with " + joined(between, "or"));
        }
        return lines;
    }

    /** Whether no complete world has a mixture, and that does not follow from a smaller one that is named already. */
    private boolean isNews(List<Kind> mixture, List<List<Kind>> named) {
        return mixture.stream().allMatch(kind -> tried.stream().anyMatch(kind.isIn()))
                && named.stream().noneMatch(mixture::containsAll)
                && complete.stream()
                        // With fewer timeouts no client is served.
                        .filter(world -> world.get(Bound.TIMEOUTS) >= timeouts)
                        .noneMatch(world ->
                                mixture.stream().allMatch(kind -> kind.isIn().test(world)));
    }

    private static List<Kind> with(List<Kind> kinds, Kind more) {
        return Stream.concat(kinds.stream(), Stream.of(more)).toList();
    }

    private static String joined(List<Kind> kinds, String word) {
        return ListText.of(kinds.stream().map(Kind::name).toList(), word);
    }
}
