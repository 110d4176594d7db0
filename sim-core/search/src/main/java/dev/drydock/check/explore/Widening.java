package dev.drydock.check.explore;

import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches a protocol without being given bounds: small worlds completely, then larger ones until the time is up, and
 * random schedules in between. Half of the time goes to stress schedules; a group of more than three nodes gets a
 * fifth of the time for them in addition.
 *
 * <pre>{@code
 * Widened result = Widening.of(new MyProvider()).run(Duration.ofSeconds(10));
 * }</pre>
 *
 * <p>How far it gets depends on the machine. Each part of the result can be repeated exactly: a world by an {@link
 * Explorer} with its bounds, and the random schedules by their seed and limits.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 * @param <O> its options
 */
public final class Widening<S, M extends Message, O extends Record> {

    /**
     * How far a widening has come.
     *
     * @param worlds number of worlds that have been searched completely
     * @param states number of states in all searches so far
     * @param schedules number of random schedules
     */
    public record Extent(int worlds, long states, long schedules) {}

    final ProtocolProvider<S, M, O> provider;
    final O options;
    final Explorer<S, M> explorer;
    final Set<Bound> fixed = EnumSet.noneOf(Bound.class);
    SearchBounds bounds;
    boolean fixedDisks;
    boolean fixedClients;
    boolean fixedSize;
    long seed = 1;
    /** The states that the bounds which a provider declares get, whatever the time. */
    long leastDeclaredStates = 300_000;

    BooleanSupplier endsReduction = () -> false;

    /** Null for the usual ones. */
    private Limits limits;

    boolean triesSchedules = true;

    private Widening(ProtocolProvider<S, M, O> provider, O options) {
        this.provider = provider;
        this.options = options;
        explorer = Explorer.of(provider, options);
        bounds = provider.searchBounds();
    }

    /** Prepares the search of a protocol with its default options. */
    public static <S, M extends Message, O extends Record> Widening<S, M, O> of(ProtocolProvider<S, M, O> provider) {
        return of(provider, provider.defaults());
    }

    /** Prepares the search of a protocol with these options. */
    public static <S, M extends Message, O extends Record> Widening<S, M, O> of(
            ProtocolProvider<S, M, O> provider, O options) {
        return new Widening<>(provider, options);
    }

    /**
     * Replaces the provider's bounds. They are one of the worlds, and give all others their nodes, terms, channels and
     * reductions. If neither has writes, the protocol has no clients, and they are the only world.
     */
    public Widening<S, M, O> from(SearchBounds own) {
        bounds = own;
        return this;
    }

    /** Keeps these bounds at the value that they have in {@link #from}, in every world. */
    public Widening<S, M, O> keeping(Bound... kept) {
        fixed.addAll(List.of(kept));
        return this;
    }

    /** Keeps disks as slow or as fast as they are in {@link #from}, in every world. */
    public Widening<S, M, O> keepingDisks() {
        fixedDisks = true;
        return this;
    }

    /** Keeps the number of members. Otherwise a group of three also gets stress schedules with five and with four. */
    public Widening<S, M, O> keepingSize() {
        fixedSize = true;
        return this;
    }

    /** Keeps one client, or one for each request, as in {@link #from}, in every world. */
    public Widening<S, M, O> keepingClients() {
        fixedClients = true;
        return this;
    }

    /**
     * Sets what random schedules may do; they count no events, so {@link #keeping} does not concern them. By default they
     * have every fault. They corrupt a journal only if the bounds do.
     */
    public Widening<S, M, O> withSchedules(Limits chosen) {
        limits = chosen;
        triesSchedules = true;
        return this;
    }

    /** Leaves out random schedules, stress schedules included. */
    public Widening<S, M, O> withoutSchedules() {
        triesSchedules = false;
        return this;
    }

    /** Sets the seed of the random schedules, which is 1 by default. */
    public Widening<S, M, O> withSeed(long chosen) {
        seed = chosen;
        return this;
    }

    /** Ends the reduction of a random schedule that has failed when a condition holds; its story is then longer. */
    public Widening<S, M, O> reducingUntil(BooleanSupplier condition) {
        endsReduction = condition;
        return this;
    }

    /** Sets the number of threads, at least 1. By default, there is one for each processor. */
    public Widening<S, M, O> withThreads(int count) {
        explorer.withThreads(count);
        return this;
    }

    /**
     * Searches until it finds a violation, or the time is up. The first worlds and schedules are searched even after
     * that, up to fixed numbers, and a busy machine gets longer for some more. {@link Duration#ZERO} gives the same
     * result on any machine.
     */
    public Widened run(Duration time) {
        return run(time, extent -> true);
    }

    /**
     * Searches as {@link #run(Duration)} does.
     *
     * @param goesOn is asked many times a second, and ends the search at once by returning false
     * @throws InputException if the bounds do not suit the protocol, or it is no function of immutable values
     */
    public Widened run(Duration time, Predicate<Extent> goesOn) {
        if (!triesSchedules || !hasClients()) {
            return new Climb(this, Budget.of(time), Duration.ZERO, goesOn).run();
        } else if (isLargeGroup()) {
            return new Climb(this, Budget.of(time), time.dividedBy(5), goesOn).run();
        }
        Duration half = time.dividedBy(2);
        return new Climb(this, Budget.of(half), half, goesOn).run();
    }

    /** In such a group a complete search affords few events, so random schedules come first and get most of the time. */
    boolean isLargeGroup() {
        return bounds.nodes() > 3;
    }

    boolean hasClients() {
        return bounds.get(Bound.WRITES) > 0 || provider.searchBounds().get(Bound.WRITES) > 0;
    }

    /** Prepares the schedules of some strategies in a group with these limits. */
    Sampling sampling(List<Strategy> strategies, Limits group) {
        return new Sampling(provider, options, bounds, group, seed, explorer.threads, strategies)
                .reducingUntil(endsReduction);
    }

    /**
     * Returns the numbers of members that get stress schedules. Three members hide many bugs: a leader and any other node are
     * a majority, so it cannot matter that a reply is counted twice.
     */
    List<Integer> stressedSizes() {
        if (!triesSchedules || !hasClients()) {
            return List.of();
        }
        return limits().members() == 3 && limits().spares() == 0 && !fixedSize
                ? Stream.of(3, 5, 4).filter(this::accepts).toList()
                : List.of(limits().members());
    }

    private boolean accepts(int members) {
        try {
            provider.check(options, members);
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    Limits limits() {
        Limits all = limits != null
                ? limits
                : Limits.of(bounds.get(Bound.MEMBERS))
                        .withSpares(bounds.get(Bound.SPARES))
                        .withProgress(bounds.has(Switch.PROGRESS));
        return bounds.get(Bound.CORRUPTIONS) > 0 ? all : all.without(Fault.CORRUPTION);
    }
}
