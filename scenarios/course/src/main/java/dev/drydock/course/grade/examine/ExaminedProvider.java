package dev.drydock.course.grade.examine;

import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingProvider;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.SearchGoal;
import dev.drydock.protocol.Start;
import java.util.List;
import java.util.Set;

/** A student's protocol with only the laws of one check. It reports each step, so that no slow search is taken for a loop. */
final class ExaminedProvider<S, M extends Message, O extends Record> extends ForwardingProvider<S, M, O> {
    private final List<String> laws;
    private final List<Integer> sizes;
    private final Set<String> evidence;
    private final Runnable onStep;

    /**
     * @param laws empty for all
     * @param sizes of the groups that it accepts; empty for all
     * @param evidence gets the name of each of these laws once it has had something to check
     */
    ExaminedProvider(
            ProtocolProvider<S, M, O> provider,
            List<String> laws,
            List<Integer> sizes,
            Set<String> evidence,
            Runnable onStep) {
        super(provider);
        this.laws = laws;
        this.sizes = sizes;
        this.evidence = evidence;
        this.onStep = onStep;
    }

    @Override
    public Protocol<S, M> create(O options) {
        return new Reporting<>(super.create(options), onStep);
    }

    @Override
    public void check(O options, int members) {
        if (!sizes.isEmpty() && !sizes.contains(members)) {
            throw new IllegalArgumentException("this check has no group of " + members);
        }
        super.check(options, members);
    }

    @Override
    public List<Invariant<S>> invariants() {
        return examined(super.invariants());
    }

    @Override
    public List<Invariant<S>> optionInvariants(O options) {
        return examined(super.optionInvariants(options));
    }

    private List<Invariant<S>> examined(List<Invariant<S>> all) {
        return laws.isEmpty()
                ? all
                : all.stream()
                        .filter(law -> laws.contains(law.name()))
                        .map(law -> evidence.contains(law.name()) ? law : CountedLaw.of(law, evidence))
                        .toList();
    }

    /** A provider's goals are for its own bounds, and not for those of a check. */
    @Override
    public List<SearchGoal<S>> searchGoals() {
        return List.of();
    }

    private static final class Reporting<S, M extends Message> implements Protocol<S, M> {
        private final Protocol<S, M> protocol;
        /** A search refuses a protocol whose other fields change. */
        private final transient Runnable onStep;

        Reporting(Protocol<S, M> protocol, Runnable onStep) {
            this.protocol = protocol;
            this.onStep = onStep;
        }

        @Override
        public S start(Start start, Effects<M> effects) {
            onStep.run();
            return protocol.start(start, effects);
        }

        @Override
        public S step(S state, Input<M> input, Effects<M> effects) {
            onStep.run();
            return protocol.step(state, input, effects);
        }
    }
}
