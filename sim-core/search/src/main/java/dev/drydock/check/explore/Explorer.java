package dev.drydock.check.explore;

import dev.drydock.check.schedule.Channels;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.SearchGoal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Searches all states that a group can reach within bounds.
 *
 * <pre>{@code
 * Exploration result = Explorer.of(new MyProvider()).with(bounds).run();
 * }</pre>
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 */
public final class Explorer<S, M extends Message> {
    final ProtocolProvider<S, M, ?> provider;
    /** Returns new instances of the invariants for the options. */
    final Supplier<List<Invariant<S>>> invariants;

    final Protocol<S, M> protocol;
    final List<SearchGoal<S>> goals;
    final ClientStyle style;
    SearchBounds bounds;
    int threads = Runtime.getRuntime().availableProcessors();
    boolean keepsGoing;
    /** How long a batch may run before the caller is asked again whether the search goes on. */
    long askEveryNanos = 250_000_000;
    /** Those of the current run. */
    Reductions reductions;

    private final IntConsumer checkMembers;

    private Explorer(
            ProtocolProvider<S, M, ?> provider,
            Protocol<S, M> protocol,
            Supplier<List<Invariant<S>>> invariants,
            ClientStyle style,
            IntConsumer checkMembers) {
        this.style = style;
        this.provider = provider;
        this.invariants = invariants;
        this.protocol = protocol;
        this.checkMembers = checkMembers;
        goals = new ArrayList<>(provider.searchGoals());
        bounds = provider.searchBounds();
    }

    /** Prepares the search of a protocol with its default options, bounds and goals. */
    public static <S, M extends Message, O extends Record> Explorer<S, M> of(ProtocolProvider<S, M, O> provider) {
        return of(provider, provider.defaults());
    }

    /** Prepares the search of a protocol with these options. */
    public static <S, M extends Message, O extends Record> Explorer<S, M> of(
            ProtocolProvider<S, M, O> provider, O options) {
        return new Explorer<>(
                provider,
                provider.create(options),
                () -> provider.invariants(options),
                ClientStyle.of(provider, options),
                members -> provider.check(options, members));
    }

    /** Sets the bounds. */
    public Explorer<S, M> with(SearchBounds chosen) {
        bounds = chosen;
        return this;
    }

    /** Adds a state that must be reached. */
    public Explorer<S, M> withGoal(SearchGoal<S> goal) {
        goals.add(goal);
        return this;
    }

    /** Sets the number of threads, at least 1, which changes no result. By default, there is one for each processor. */
    public Explorer<S, M> withThreads(int count) {
        if (count < 1) {
            throw new InputException("the number of threads must be at least 1, not " + count);
        }
        threads = count;
        return this;
    }

    /** Goes on after a violation, to find the shortest one of each law. No schedule continues after its first. */
    public Explorer<S, M> keepGoing() {
        keepsGoing = true;
        return this;
    }

    /** Searches until it is complete, finds a violation or has filled the memory. */
    public Exploration run() {
        return run(progress -> true);
    }

    /**
     * Searches as {@link #run()} does.
     *
     * @param goesOn is asked after every few thousand states, or about four times a second if they take longer, by one
     *     thread at a time; it ends the search by returning false
     * @throws InputException if the bounds do not suit the protocol, or it is no function of immutable values
     */
    public Exploration run(Predicate<Progress> goesOn) {
        checkMembers.accept(bounds.get(Bound.MEMBERS));
        if (!provider.administrable() && bounds.get(Bound.CHANGES) + bounds.get(Bound.SPARES) > 0) {
            throw new InputException(provider.name() + " cannot change its members, so changes and spares must be 0");
        }
        if (bounds.get(Bound.CAS) > 0 && bounds.get(Bound.WRITES) == 0) {
            throw new InputException("a compare-and-set needs a value to expect, so writes must be at least 1, not 0");
        }
        bounds = bounds.with(Switch.PROGRESS, bounds.has(Switch.PROGRESS) && bounds.get(Bound.WRITES) > 0);
        List<Observer<S>> observers = new ArrayList<>(InvariantObserver.of(invariants));
        observers.add(new Observer.OfClients<>(style));
        reductions = new Reductions(bounds);
        Assessment assessment =
                new Assessment(invariants.get(), goals, bounds, reductions, style, progressCoversReads());
        Symmetry symmetry = symmetry(assessment);
        while (true) {
            Findings findings = new Findings();
            try {
                return assessment.of(search(observers, symmetry, findings, goesOn), findings, symmetry.size());
            } catch (Symmetry.Broken broken) {
                assessment.notFolded("the nodes do not act alike");
                symmetry = Symmetry.none(bounds.nodes());
            } catch (GroupLaws.ReadsMessages reads) {
                reductions.watchMessages(reads.getMessage());
            } catch (Memories.Unsearchable unsearchable) {
                observers.remove(unsearchable.observer);
                assessment.unsearchable(unsearchable.observer.names(), unsearchable.getMessage());
            } catch (OutOfMemoryError full) {
                return assessment.of(Exploration.End.MEMORY, findings, symmetry.size());
            }
        }
    }

    Channels channels() {
        return Channels.of(bounds);
    }

    boolean progressCoversReads() {
        return bounds.get(Bound.READS) > 0 && style.servesReads();
    }

    /** Is a method of its own so that nothing refers to the tables when it has thrown. */
    private Exploration.End search(
            List<Observer<S>> observers, Symmetry symmetry, Findings findings, Predicate<Progress> goesOn) {
        try (Search<S, M> search = new Search<>(this, observers, symmetry, findings, goesOn)) {
            return search.run();
        }
    }

    /** Takes nodes for interchangeable if they start alike. The search finds out whether they stay so. */
    private Symmetry symmetry(Assessment assessment) {
        Symmetry none = Symmetry.none(bounds.nodes());
        if (!bounds.has(Switch.FOLD)) {
            assessment.notFolded("folding is off");
            return none;
        }
        Nodes<S, M> nodes = new Nodes<>(this, none);
        List<List<?>> classes = new ArrayList<>();
        for (int number = 1; number <= bounds.nodes(); number++) {
            Transition<S> boot = nodes.boot(number);
            NodeValue<S> value = nodes.node(boot.to).value;
            classes.add(
                    Arrays.asList(number <= bounds.get(Bound.MEMBERS), value.timers(), value.role(), boot.sent.length));
        }
        long count = Symmetry.count(classes);
        if (count == 1 || count > Symmetry.MAX_RENAMINGS) {
            assessment.notFolded(count == 1 ? "no two nodes start alike" : "more than six nodes are alike");
            return none;
        }
        return new Symmetry(classes);
    }
}
