package dev.drydock.course.grade.examine;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Explorer;
import dev.drydock.check.explore.Sampling;
import dev.drydock.check.schedule.ClientLaws;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.failure.StoryGroups;
import dev.drydock.scenario.failure.Telling;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the searches of a check, until one has not passed. */
final class SearchCheck {
    /** A story may have fewer nodes than its search, but not so few that one of them is a majority or all must agree. */
    private static final int FEWEST_IN_A_STORY = 3;

    private final Bench bench;
    private final long seed;
    private final List<String> tried = new ArrayList<>();

    SearchCheck(Bench bench, long seed) {
        this.bench = bench;
        this.seed = seed;
    }

    Outcome run(Method.Searches searches) {
        for (Method.Complete search : searches.complete()) {
            for (int members : sizes(search.members())) {
                Optional<Outcome> lost = complete(spec(members), members, search);
                if (lost.isPresent()) {
                    return lost.get();
                }
            }
        }
        for (Method.Sampled search : searches.sampled()) {
            for (int members : sizes(search.members())) {
                Optional<Outcome> lost = sampled(spec(members), members, search);
                if (lost.isPresent()) {
                    return lost.get();
                }
            }
        }
        String all = String.join("; ", tried);
        return withoutEvidence(!searches.sampled().isEmpty())
                .map(why -> Outcome.notChecked(why + ". Tried: " + all + "."))
                .orElse(Outcome.passed("No violation in " + all + "."));
    }

    static String nothingBroke(List<String> idle) {
        return "Nothing happened that could have broken " + String.join(" or ", idle);
    }

    /** Returns true for a law that searches check by themselves, which is no invariant of the protocol. */
    static boolean isOfKernel(String law) {
        return Group.CLIENT_LAWS.contains(law) || law.equals(FairEnding.LAW);
    }

    private List<Integer> sizes(List<Integer> own) {
        return own.isEmpty() ? bench.check().members() : own;
    }

    private ProtocolSpec<?, ?, ?> spec(int members) {
        List<Integer> sizes = new ArrayList<>(List.of(members));
        for (int fewer = FEWEST_IN_A_STORY; fewer < members; fewer++) {
            sizes.add(fewer);
        }
        return bench.spec(sizes);
    }

    /** A complete search reports its own gaps. Random schedules always have clients, and say little if none is served. */
    private Optional<String> withoutEvidence(boolean isSampled) {
        List<String> idle = bench.idleLaws();
        if (!idle.isEmpty()) {
            return Optional.of(nothingBroke(idle));
        }
        return isSampled && bench.check().laws().isEmpty() && !bench.evidence().contains(ClientLaws.WRITES)
                ? Optional.of("No write was acknowledged in this check")
                : Optional.empty();
    }

    private <S, M extends Message, O extends Record> Optional<Outcome> complete(
            ProtocolSpec<S, M, O> spec, int members, Method.Complete search) {
        SearchBounds bounds =
                search.bounds().apply(spec.provider().searchBounds()).with(Bound.MEMBERS, members);
        Exploration result = Explorer.of(spec.provider(), spec.options())
                .with(bounds)
                .withThreads(1)
                .run(progress -> progress.states() <= search.states());
        // The moment at which a search notices its limit depends on the machine, so nothing beyond it may count.
        if (result.progress().states() > search.states()) {
            return Optional.of(Outcome.notChecked("A group of " + members + " has more than "
                    + CountText.grouped(search.states(), "state") + " within the bounds of this search, so it was"
                    + " not finished. Look for unnecessary messages, and for fields that count events."));
        } else if (result.end() == Exploration.End.MEMORY) {
            throw new OutOfMemoryError("in a complete search");
        } else if (!result.violations().isEmpty()) {
            return Optional.of(told(spec, result.violations().getFirst().failure()));
        } else if (result.status() != Verdict.Status.HELD) {
            return Optional.of(Outcome.notChecked("The search of a group of " + members + " shows nothing: "
                    + String.join("; ", result.gaps()) + "."));
        }
        result.laws().stream()
                .filter(law -> law.status() == Verdict.Status.HELD)
                .map(Verdict::name)
                .filter(SearchCheck::isOfKernel)
                .forEach(bench.evidence()::add);
        tried.add("all " + CountText.grouped(result.progress().states(), "state") + " of a group of " + members);
        return Optional.empty();
    }

    private <S, M extends Message, O extends Record> Optional<Outcome> sampled(
            ProtocolSpec<S, M, O> spec, int members, Method.Sampled search) {
        Limits limits = Limits.of(members)
                .without(search.without().toArray(Fault[]::new))
                .withProgress(search.progress())
                .withKeys(search.keys())
                .withSwaps(search.swaps());
        SearchBounds channels = spec.provider().searchBounds();
        Sampling sampling = search.isStress()
                ? Sampling.stressing(spec.provider(), spec.options(), channels, limits, seed, 1)
                : new Sampling(spec.provider(), spec.options(), channels, limits, seed, 1);
        Sampling.Result result = sampling.reducingUntil(bench.endOfShortening()).run(search.schedules(), soFar -> true);
        Coverage coverage = result.tried();
        if (result.found().isPresent()) {
            return Optional.of(told(spec, result.found().get().failure()));
        } else if (coverage.has(Coverage.Gap.HALTS)) {
            return Optional.of(Outcome.notChecked("Nodes halted although their journals were intact."));
        }
        bench.evidence().addAll(coverage.invariantsWithEvidence(spec.provider().replicatesLog()));
        tried.add(CountText.grouped(coverage.schedules(), search.isStress() ? "stress schedule" : "random schedule")
                + " of a group of " + members);
        return Optional.empty();
    }

    /** Plays the failure once more, so that the prints that are kept are those of its steps. */
    private Outcome told(ProtocolSpec<?, ?, ?> spec, Failure failure) {
        Group<?, ?> group = new StoryGroups<>(spec).open(failure.members(), failure.spares());
        bench.host().prints().clear();
        List<String> script = Telling.below(
                failure.script(spec.provider().name(), bench.check().options()), Telling.of(failure, group));
        return Outcome.failed(Scripts.sentence(failure.violation())).withScript(Scripts.text(script));
    }
}
