package dev.drydock.check.explore;

import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.check.schedule.Reduction;
import dev.drydock.check.schedule.guided.Coverage;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Runs the random schedules of a {@link GuidedSearch} on several threads, and reduces the first that fails. */
public final class Sampling {

    /**
     * What random schedules have found.
     *
     * @param limits those that had an effect
     * @param found the first failure, reduced
     * @param isStress whether they were {@linkplain Strategy#stress stress schedules}
     */
    public record Result(long seed, Limits limits, Coverage tried, Optional<Reduction> found, boolean isStress) {
        /** Returns the verdict. It holds if all schedules that were asked for ran, with no failure and no gap. */
        public Verdict.Status status(boolean hasClients, boolean stoppedEarly) {
            return tried.status(found.isPresent(), hasClients, !stoppedEarly);
        }
    }

    private final GuidedSearch<?, ?, ?> search;
    private final OtherChannels channels;
    private final long seed;
    private final int threads;
    private final boolean isStress;
    private Optional<Reduction> found = Optional.empty();
    private BooleanSupplier endsReduction = () -> false;

    /** @param world says whether channels keep order and lose nothing, in the place of the provider's bounds */
    public <S, M extends Message, O extends Record> Sampling(
            ProtocolProvider<S, M, O> provider, O options, SearchBounds world, Limits limits, long seed, int threads) {
        this(provider, options, world, limits, seed, threads, Strategy.guided());
    }

    /** Prepares {@linkplain Strategy#stress stress schedules} in the same way. */
    public static <S, M extends Message, O extends Record> Sampling stressing(
            ProtocolProvider<S, M, O> provider, O options, SearchBounds world, Limits limits, long seed, int threads) {
        return new Sampling(provider, options, world, limits, seed, threads, Strategy.stress());
    }

    /** Prepares the schedules of some strategies, which must be all guided or all stress ones. */
    public <S, M extends Message, O extends Record> Sampling(
            ProtocolProvider<S, M, O> provider,
            O options,
            SearchBounds world,
            Limits limits,
            long seed,
            int threads,
            List<Strategy> strategies) {
        SearchBounds bounds = provider.searchBounds()
                .with(Switch.ORDERED, world.has(Switch.ORDERED))
                .with(Switch.LOSSLESS, world.has(Switch.LOSSLESS));
        ProtocolProvider<S, M, O> inWorld = new ForwardingProvider<>(provider) {
            @Override
            public SearchBounds searchBounds() {
                return bounds;
            }
        };
        search = new GuidedSearch<>(inWorld, options, limits, seed, strategies);
        isStress = strategies.getFirst().isStress();
        channels = new OtherChannels(Channels.of(bounds), Channels.of(provider.searchBounds()));
        this.seed = seed;
        this.threads = threads;
    }

    /** Ends the reduction of a failure when a condition holds; the failure is then longer than it need be. */
    public Sampling reducingUntil(BooleanSupplier condition) {
        endsReduction = condition;
        return this;
    }

    /**
     * Runs up to this number of further schedules, unless one has failed.
     *
     * @param goesOn is asked before each round of schedules, and ends the run by returning false
     */
    public Result run(long count, Predicate<Coverage> goesOn) {
        if (found.isEmpty()) {
            try (Workers workers = new Workers(threads)) {
                found = search.run(
                                count,
                                goesOn.negate(),
                                tasks -> workers.run(
                                        tasks.size(), task -> tasks.get(task).run()))
                        .map(this::reduced);
            }
        }
        return result();
    }

    private Reduction reduced(Failure failure) {
        Reduction own = new Reducer(search::group, failure.law())
                .until(endsReduction)
                .reduce(failure.members(), failure.spares(), failure.events());
        return new Reduction(
                channels.stated(own.failure()), own.minimal(), own.nearOtherLaws(), own.timed(), own.work());
    }

    /** Returns what has been tried and found so far. */
    public Result result() {
        return new Result(seed, search.limits(), search.coverage(), found, isStress);
    }
}
