package dev.drydock.check.explore;

import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of a {@link Widening}.
 *
 * @param worlds the search of each world, in the order in which they began
 * @param smallest that of the smallest world in which clients are served
 * @param own that of the protocol's own bounds, which must reach its goals; empty if the search ended before it
 * @param random empty if no random schedule has run
 * @param stress the stress schedules, for each size of the group in which some have run
 */
public record Widened(
        List<Exploration> worlds,
        Exploration smallest,
        Optional<Exploration> own,
        Optional<Sampling.Result> random,
        List<Sampling.Result> stress) {

    private static final Comparator<Exploration> BY_SIZE =
            Comparator.comparingLong(world -> world.progress().states());

    /** Creates a result without stress schedules. */
    public Widened(
            List<Exploration> worlds,
            Exploration smallest,
            Optional<Exploration> own,
            Optional<Sampling.Result> random) {
        this(worlds, smallest, own, random, List.of());
    }

    /** Returns the random or stress schedules of which one has failed. */
    public Optional<Sampling.Result> failedSchedules() {
        return Stream.concat(random.stream(), stress.stream())
                .filter(result -> result.found().isPresent())
                .findFirst();
    }

    /** Returns the verdict on all of it. It holds if nothing failed, and there are no {@link #gaps}. */
    public Verdict.Status status() {
        if (failedWorld().isPresent() || failure().isPresent()) {
            return Verdict.Status.BROKEN;
        }
        return gaps().isEmpty() ? Verdict.Status.HELD : Verdict.Status.UNDECIDED;
    }

    /** Returns the events that break a law, whether a complete search or a random schedule found them. */
    public Optional<Failure> failure() {
        return failedWorld()
                .flatMap(world -> world.violations().stream().findFirst())
                .map(Exploration.Violation::failure)
                .or(() -> failedSchedules().flatMap(Sampling.Result::found).map(Reduction::failure));
    }

    /** Returns the world in which a law is broken, or else the protocol's own if it does not reach a goal. */
    public Optional<Exploration> failedWorld() {
        return Stream.concat(worlds.stream().filter(world -> !world.violations().isEmpty()), own.stream())
                .filter(world -> world.status() == Verdict.Status.BROKEN)
                .findFirst();
    }

    /** Returns the worlds that were searched completely, except those that another of them contains. */
    public List<Exploration> complete() {
        return ended(Exploration.End.COMPLETE).filter(this::isLargest).toList();
    }

    /** Returns the worlds whose search was cut off, except those that contain another of them. */
    public List<Exploration> cutOff() {
        List<Exploration> all = worlds.stream()
                .filter(world -> world.end() != Exploration.End.COMPLETE
                        && world.violations().isEmpty()
                        && isLargest(world))
                .toList();
        return all.stream()
                .filter(world -> all.stream().noneMatch(other -> isWithin(other, world)))
                .toList();
    }

    /** Whether the search ended before it had every schedule of the protocol's own bounds, and they break no law so far. */
    public boolean missesOwnBounds() {
        return own.map(world -> world.end() != Exploration.End.COMPLETE
                        && world.violations().isEmpty()
                        && isLargest(world))
                .orElse(true);
    }

    /** Returns the worlds that break a law while clocks stand still, which a correct lease does too. */
    public List<Exploration> undecided() {
        return ended(Exploration.End.VIOLATION)
                .filter(world -> world.status() == Verdict.Status.UNDECIDED)
                .toList();
    }

    /** Returns a verdict for each law, and for progress: that of the largest complete world in which it holds, if any. */
    public List<Verdict> laws() {
        List<Exploration> largestFirst =
                ended(Exploration.End.COMPLETE).sorted(BY_SIZE.reversed()).toList();
        return smallest.laws().stream()
                .map(law -> largestFirst.stream()
                        .flatMap(world -> held(world, law.name()).stream())
                        .findFirst()
                        .orElse(law))
                .toList();
    }

    /** Returns each goal, with the shortest way to it in any world. */
    public List<Exploration.Goal> goals() {
        return smallest.goals().stream()
                .map(goal -> worlds.stream()
                        .flatMap(world -> world.goals().stream())
                        .filter(same ->
                                same.name().equals(goal.name()) && same.way().isPresent())
                        .min(Comparator.comparingInt(
                                same -> same.way().orElseThrow().steps()))
                        .orElse(goal))
                .toList();
    }

    /** Returns why finding no violation is not enough; empty if it is. */
    public List<String> gaps() {
        List<Exploration> served =
                ended(Exploration.End.COMPLETE).filter(Widened::serves).toList();
        if (served.isEmpty() && smallest.end() != Exploration.End.COMPLETE) {
            return List.of(
                    smallest.violations().isEmpty()
                            ? "no world in which clients are served was searched completely"
                            : "the smallest world breaks an invariant while clocks stand still");
        }
        // Too few timeouts to serve a client are a gap of a world, not of the protocol.
        List<String> gaps = new ArrayList<>();
        served.forEach(world -> gaps.addAll(world.gaps()));
        if (served.isEmpty() || ended(Exploration.End.COMPLETE).noneMatch(Widened::checksReads)) {
            gaps.addAll(smallest.gaps());
        }
        if (own.filter(undecided()::contains).isPresent()) {
            gaps.add("the protocol's own bounds break an invariant while clocks stand still");
        }
        goals().stream()
                .filter(goal -> goal.way().isEmpty())
                .forEach(goal -> gaps.add("the goal '" + goal.name() + "' is not reached so far"));
        Stream.concat(random.stream(), stress.stream().limit(1))
                .filter(result -> result.tried().has(Coverage.Gap.HALTS))
                .map(result -> result.tried().halts())
                .reduce(Long::sum)
                .ifPresent(halts -> gaps.add("in random schedules, nodes halted " + CountText.grouped(halts, "time")
                        + " although their journals were intact"));
        return gaps.stream().distinct().toList();
    }

    private static boolean checksReads(Exploration world) {
        return held(world, ClientLaws.READS)
                .or(() -> held(world, ClientLaws.WRITTEN))
                .isPresent();
    }

    private static boolean serves(Exploration world) {
        return held(world, ClientLaws.WRITES).isPresent()
                && world.bounds().get(Bound.CAS) == 0
                && (world.bounds().get(Bound.READS) == 0 || checksReads(world));
    }

    private static Optional<Verdict> held(Exploration world, String name) {
        return world.laws().stream()
                .filter(law -> law.name().equals(name) && law.status() == Verdict.Status.HELD)
                .findFirst();
    }

    private Stream<Exploration> ended(Exploration.End end) {
        return worlds.stream().filter(world -> world.end() == end);
    }

    private boolean isLargest(Exploration world) {
        return ended(Exploration.End.COMPLETE).noneMatch(other -> isWithin(world, other));
    }

    private static boolean isWithin(Exploration small, Exploration large) {
        return !large.bounds().equals(small.bounds()) && Ladder.contains(large.bounds(), small.bounds());
    }
}
