package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Copies.CopiesMessage;
import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.Start;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * Goal: guided schedules ask a protocol for all that it offers, and for nothing else. Method: toys with one flaw or one
 * assumption each.
 */
class GuidedSearchTest {
    private static final Limits THREE = Limits.of(3).without(Fault.CORRUPTION);

    /** Takes a request away from {@link Copies} by returning true. */
    private interface Flaw {
        boolean takes(Copies.State state, ClientRequest request, Effects<CopiesMessage> effects);
    }

    private static GuidedSearch<?, ?, ?> copies(Limits limits, Flaw flaw) {
        Copies sound = new Copies(Copies.Mistake.NONE);
        CopiesProvider provider = new CopiesProvider() {
            @Override
            public Protocol<Copies.State, CopiesMessage> create(Options options) {
                return new Protocol<>() {
                    @Override
                    public Copies.State start(Start start, Effects<CopiesMessage> effects) {
                        return sound.start(start, effects);
                    }

                    @Override
                    public Copies.State step(
                            Copies.State state, Input<CopiesMessage> input, Effects<CopiesMessage> effects) {
                        boolean taken = input instanceof Input.Request<CopiesMessage>(ClientRequest request)
                                && flaw.takes(state, request, effects);
                        return taken ? state : sound.step(state, input, effects);
                    }
                };
            }
        };
        return new GuidedSearch<>(provider, new CopiesProvider.Options(Duration.ofSeconds(1)), limits, 1);
    }

    private static Failure reduced(GuidedSearch<?, ?, ?> search, int schedules) {
        Failure found = search.run(schedules).orElseThrow();
        return new Reducer(search::group, found.law())
                .reduce(found.members(), found.spares(), found.events())
                .failure();
    }

    @Test
    void aCorrectLogPassesWithAllThatClientsDo() {
        GuidedSearch<?, ?, ?> search = copies(THREE.withProgress(true), (state, request, effects) -> false);
        assertThat(search.run(128)).isEmpty();
        assertThat(search.limits()).matches(Limits::swaps).matches(limits -> limits.keys() == 2);
        assertThat(search.coverage().fairEndings()).isPositive();
    }

    @Test
    void aReductionGetsNoGroupThatTheProviderRefuses() {
        CopiesProvider provider = new CopiesProvider() {
            @Override
            public void check(Options options, int members) {
                if (members < 3) {
                    throw new IllegalArgumentException("too few");
                }
            }
        };
        GuidedSearch<?, ?, ?> search = new GuidedSearch<>(provider, provider.defaults(), THREE, 1);
        assertThat(search.group(3, 0).size()).isEqualTo(3);
        assertThatThrownBy(() -> search.group(2, 0)).hasMessage("too few");
    }

    @Test
    void aCompareAndSetThatMustMatchIsSent() {
        Flaw neverSwaps = (state, request, effects) -> {
            if (request.command() instanceof KeyValueCommand.Cas) {
                effects.reply(request.id(), new Reply.Answered(new KeyValueResult.Compared(false)));
            }
            return request.command() instanceof KeyValueCommand.Cas;
        };
        Failure failure = reduced(copies(THREE, neverSwaps), 256);
        assertThat(failure.law()).isEqualTo(ClientLaws.WRITES);
        assertThat(failure.commands().getLast()).startsWith("cas ");
        assertThat(copies(THREE.withSwaps(false), neverSwaps).run(64)).isEmpty();
    }

    @Test
    void plainErasTakeTurnsWithTheOthersAndContinueNoneOfTheirSchedules() {
        AtomicBoolean swapped = new AtomicBoolean();
        GuidedSearch<?, ?, ?> search = copies(THREE, (state, request, effects) -> {
            swapped.compareAndSet(false, request.command() instanceof KeyValueCommand.Cas);
            return false;
        });
        List<Boolean> eras = new ArrayList<>();
        // Each round of 32 schedules has one more, of aimed faults, which belongs to no era.
        for (int schedules : new int[] {264, 264, 66}) {
            swapped.set(false);
            assertThat(search.run(schedules)).isEmpty();
            eras.add(swapped.get());
        }
        assertThat(eras).containsExactly(true, false, true);
    }

    @Test
    void aGroupThatStopsReadingIsFoundAndReduced() {
        Flaw hangs = (state, request, effects) ->
                request.command().readOnly() && state.log().size() > 1;
        Failure failure = reduced(copies(THREE.withProgress(true), hangs), 64);
        assertThat(failure.violation()).isEqualTo(FairEnding.LAW + ": " + FairEnding.NO_READ);
        assertThat(failure.stuck()).isEqualTo(Failure.Stuck.READS);
        assertThat(failure.steps()).isLessThanOrEqualTo(1);
        assertThat(copies(THREE, hangs).run(64)).isEmpty();
    }

    @Test
    void aLawThatBreaksOnlyInTheFairEndingComesWithItsEvents() {
        Flaw forgets = (state, request, effects) -> {
            boolean late = request.command().readOnly() && request.id().session() > 1_000_000;
            if (late) {
                effects.reply(request.id(), new Reply.Answered(new KeyValueResult.Found(Optional.empty())));
            }
            return late;
        };
        assertThat(reduced(copies(THREE.withProgress(true), forgets), 64).law()).isEqualTo(ClientLaws.READS);
    }

    /** The number of a message among all that its sender has sent to its receiver. */
    private record Numbered(int number) implements Message {
        @Override
        public int bytes() {
            return 4;
        }
    }

    private record Counts(int self, int messages, Optional<String> value) {}

    private record NoOptions() {}

    /** One register on n1, without compare-and-set. It numbers its messages to n2, which throws if one is out of turn. */
    private record Register(SearchBounds searchBounds)
            implements ProtocolProvider<Counts, Numbered, NoOptions>, Protocol<Counts, Numbered> {
        @Override
        public String name() {
            return "register";
        }

        @Override
        public String summary() {
            return "A toy";
        }

        @Override
        public NoOptions defaults() {
            return new NoOptions();
        }

        @Override
        public Protocol<Counts, Numbered> create(NoOptions options) {
            return this;
        }

        @Override
        public List<Invariant<Counts>> invariants() {
            return List.of();
        }

        @Override
        public boolean replicatesLog() {
            return false;
        }

        @Override
        public Counts start(Start start, Effects<Numbered> effects) {
            return new Counts(start.self().number(), 0, Optional.empty());
        }

        @Override
        public Counts step(Counts state, Input<Numbered> input, Effects<Numbered> effects) {
            if (input instanceof Input.Receive<Numbered> received) {
                if (received.message().number() != state.messages()) {
                    throw new IllegalStateException("out of turn");
                }
                return new Counts(state.self(), state.messages() + 1, state.value());
            }
            ClientRequest request = ((Input.Request<Numbered>) input).request();
            if (state.self() != 1) {
                effects.reply(request.id(), new Reply.NotLeader(Optional.of(new NodeId(1))));
                return state;
            } else if (request.command().readOnly()) {
                effects.reply(request.id(), new Reply.Answered(new KeyValueResult.Found(state.value())));
                return state;
            }
            effects.send(new NodeId(2), new Numbered(state.messages()));
            effects.reply(request.id(), new Reply.Answered(new KeyValueResult.Stored()));
            return new Counts(1, state.messages() + 1, Optional.of(((KeyValueCommand.Put) request.command()).value()));
        }
    }

    private static GuidedSearch<?, ?, ?> register(Limits limits, Switch... channels) {
        SearchBounds bounds = SearchBounds.DEFAULTS;
        for (Switch each : channels) {
            bounds = bounds.with(each, true);
        }
        return new GuidedSearch<>(new Register(bounds), new NoOptions(), limits.without(Fault.CRASH, Fault.RETRY), 1);
    }

    @Test
    void aRegisterGetsOneKeyNoCompareAndSetAndItsChannels() {
        GuidedSearch<?, ?, ?> search = register(THREE.withProgress(true), Switch.ORDERED, Switch.LOSSLESS);
        assertThat(search.run(640)).isEmpty();
        assertThat(search.limits().keys()).isOne();
        assertThat(search.limits().swaps()).isFalse();
        assertThat(search.limits().faults()).doesNotContain(Fault.LOSS, Fault.DUPLICATE);
        assertThat(search.coverage().stillFindsStates()).isFalse();
    }

    @Test
    void itFailsWithoutAnyOfThese() {
        assertThat(register(THREE, Switch.ORDERED).run(128)).get().matches(Failure::isException);
        assertThat(register(THREE, Switch.LOSSLESS).run(128)).get().matches(Failure::isException);
        assertThat(register(THREE.withKeys(2), Switch.ORDERED, Switch.LOSSLESS).run(128))
                .map(Failure::law)
                .contains(ClientLaws.READS);
    }
}
