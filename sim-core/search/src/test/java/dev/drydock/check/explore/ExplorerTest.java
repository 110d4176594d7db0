package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.explore.Counters.Added;
import dev.drydock.check.explore.Counters.Count;
import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.FairEnding;
import dev.drydock.check.schedule.PlainGroups;
import dev.drydock.check.schedule.Reducer;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.SearchGoal;
import dev.drydock.record.Verdict.Status;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a search says, and that it says nothing good without evidence. */
class ExplorerTest {
    private static final Counters SAFE = Counters.with(() -> List.of(Counters.atMost(3)));
    private static final SearchBounds BOUNDS = SAFE.searchBounds();

    private static Counters stepping(BiFunction<Count, Effects<Added>, Count> step) {
        return new Counters(
                new Counters.Plain() {
                    @Override
                    public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                        return step.apply(super.step(state, input, effects), effects);
                    }
                },
                SAFE.laws());
    }

    @Test
    void aCompleteSearchHolds() {
        Exploration result = Explorer.of(SAFE).run();
        assertThat(result.status()).isEqualTo(Status.HELD);
        assertThat(result.renamings()).isEqualTo(6);
        assertThat(result.laws().getFirst().evidence().count())
                .isEqualTo(result.progress().states());
        // Before its timeout a node has 1 state; after it, each of the two others has its message or not.
        assertThat(Explorer.of(SAFE)
                        .with(BOUNDS.with(Switch.FOLD, false))
                        .run()
                        .progress()
                        .states())
                .isEqualTo(1 + 3 * 4 + 3 * 4 * 4 + 4 * 4 * 4);
    }

    @Test
    void aViolationIsTheShortest() {
        Exploration result =
                Explorer.of(Counters.with(() -> List.of(Counters.atMost(2)))).run();
        assertThat(result.status()).isEqualTo(Status.BROKEN);
        assertThat(result.violations().getFirst().steps()).isEqualTo(5);
        assertThat(result.violations().getFirst().failure().violation()).matches("At Most: n. counts 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, SearchBounds.ANY})
    void aMessageThatArrivesAgainIsDuplicatedInTheScript(int duplicates) {
        Exploration result = Explorer.of(Counters.with(() -> List.of(Counters.atMost(1))))
                .with(BOUNDS.with(Bound.TIMEOUTS, 1).with(Bound.DUPLICATES, duplicates))
                .run();
        assertThat(result.violations().getFirst().failure().commands())
                .containsExactly(
                        "start", "timeout n1 add", "duplicate-one n1 n2", "deliver-one n1 n2", "deliver-one n1 n2");
    }

    @Test
    void anExceptionIsAViolation() {
        Exploration result = Explorer.of(
                        stepping((state, effects) -> List.of(state, state).get(state.value())))
                .run();
        assertThat(result.status()).isEqualTo(Status.BROKEN);
        assertThat(result.violations().getFirst().failure().law()).isEqualTo("IndexOutOfBoundsException");
    }

    @Test
    void aViolationWithStandingClocksIsUndecided() {
        Protocol<Count, Added> reads = new Counters.Plain() {
            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                if (input instanceof Input.Timeout<Added>) {
                    effects.readClock();
                }
                return super.step(state, input, effects);
            }
        };
        Exploration result = Explorer.of(new Counters(reads, SAFE.laws())).run();
        assertThat(result.violations()).hasSize(1);
        assertThat(result.status()).isEqualTo(Status.UNDECIDED);
    }

    @Test
    void aSearchThatIsNotCompleteHoldsNothing() {
        Exploration shallow =
                Explorer.of(SAFE).with(BOUNDS.with(Bound.DEPTH, 2)).run();
        Exploration stopped = Explorer.of(SAFE).run(progress -> progress.depth() < 2);
        Exploration full = Explorer.of(SAFE).run(progress -> {
            if (progress.depth() == 2) {
                throw new OutOfMemoryError();
            }
            return true;
        });
        assertThat(List.of(shallow, stopped, full))
                .allSatisfy(result -> {
                    assertThat(result.status()).isEqualTo(Status.UNDECIDED);
                    assertThat(result.progress()).isEqualTo(shallow.progress());
                    assertThat(result.laws()).allMatch(law -> law.status() == Status.UNDECIDED);
                })
                .extracting(Exploration::end)
                .containsExactly(Exploration.End.DEPTH, Exploration.End.STOPPED, Exploration.End.MEMORY);
    }

    @Test
    void aWorldInWhichNothingHappensHoldsNothing() {
        assertThat(Explorer.of(SAFE).with(BOUNDS.with(Bound.TIMEOUTS, 0)).run().status())
                .isEqualTo(Status.UNDECIDED);
        assertThat(Explorer.of(Counters.with(List::of)).run().gaps())
                .containsExactly("no invariant has anything to check within these bounds");
        SearchBounds clients = BOUNDS.with(Bound.WRITES, 1).with(Bound.READS, 1).with(Switch.PROGRESS, false);
        assertThat(Explorer.of(SAFE).with(clients).run().gaps())
                .containsExactly(
                        "no write is acknowledged within these bounds", "no read is answered within these bounds");
    }

    @Test
    void aProtocolThatServesNoClientIsStuckAtTheStart() {
        Exploration result =
                Explorer.of(SAFE).with(BOUNDS.with(Bound.WRITES, 1)).run();
        assertThat(result.status()).isEqualTo(Status.BROKEN);
        assertThat(result.violations().getFirst().steps()).isZero();
        assertThat(result.violations().getFirst().failure().script("counters", List.of()))
                .contains("# regression: Progress")
                .endsWith("$ expect progress");
    }

    /** One node, which acknowledges every write at once, stores nothing, and throws an exception at this write. */
    private static Counters serving(int last) {
        Protocol<Count, Added> protocol = new Counters.Plain() {
            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                if (!(input instanceof Input.Request<Added>(ClientRequest request))) {
                    return state;
                } else if (state.value() + 1 == last) {
                    throw new AssertionError("too many");
                }
                effects.applyAndReply(state.value() + 1L, request);
                return state.plus();
            }
        };
        return new Counters(protocol, SAFE.laws());
    }

    private static final SearchBounds ONE_WRITE = BOUNDS.with(Bound.MEMBERS, 1).with(Bound.WRITES, 1);

    @Test
    void aLostWriteIsFoundAlthoughTheBoundsAllowNoLaterRequest() {
        SearchBounds crash = ONE_WRITE.with(Bound.CRASHES, 1);
        assertThat(Explorer.of(serving(9)).with(ONE_WRITE).run().status()).isEqualTo(Status.HELD);
        assertThat(Explorer.of(serving(9))
                        .with(crash.with(Switch.PROGRESS, false))
                        .run()
                        .violations())
                .isEmpty();

        Exploration result = Explorer.of(serving(9)).with(crash).run();
        assertThat(result.status()).isEqualTo(Status.BROKEN);
        assertThat(result.violations().getFirst().inEnding()).isTrue();
        assertThat(result.violations().getFirst().failure().commands())
                .containsExactly("start", "write n1 a", "crash n1", "start n1", "write n1 b");
    }

    @Test
    void anExceptionInAnEndingHasItsStepsAndGivesWayToOneWithinTheBounds() {
        Exploration.Violation beyond =
                Explorer.of(serving(2)).with(ONE_WRITE).run().violations().getFirst();
        assertThat(beyond.failure().violation()).isEqualTo("AssertionError: too many");
        assertThat(beyond.failure().commands()).containsExactly("start", "write n1 a", "write n1 b");

        Exploration within =
                Explorer.of(serving(2)).with(ONE_WRITE.with(Bound.WRITES, 2)).run();
        assertThat(within.violations())
                .extracting(Exploration.Violation::inEnding)
                .containsExactly(false);
    }

    @Test
    void aNodeThatHaltsWithoutAFaultDoesNotPass() {
        Counters halting = stepping((state, effects) -> {
            if (state.value() == 2) {
                effects.halt("impossible");
            }
            return state;
        });
        assertThat(Explorer.of(halting).run().gaps()).containsExactly("a node halts although its journal is intact");
    }

    @Test
    void aStoryHasNoStepThatOnlySendsAMessageAgain() {
        Protocol<Count, Added> repeating = new Counters.Plain() {
            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                effects.setTimer(Counters.Timer.ADD, 1, 1);
                Count next = super.step(state, input, effects);
                return input instanceof Input.Timeout<Added> ? state : next;
            }
        };
        Action timeout = new Action.Timeout(1, Counters.Timer.ADD);
        List<Action> twice =
                List.of(new Action.StartAll(), timeout, timeout, new Action.OneMessage(Action.Fate.DELIVER, 1, 2, 2));
        Reducer reducer = new Reducer(
                (members, spares) ->
                        PlainGroups.open(2, 0, repeating, List.of(Counters.atMost(0)), ClientStyle.LOG_OF_WORDS),
                "At Most");
        assertThat(reducer.reduce(2, 0, twice).failure().commands()).containsOnlyOnce("timeout n1 add");
    }

    @Test
    void anEndingWaitsForSlowTimers() {
        Protocol<Count, Added> slow = new Counters.Plain() {
            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                if (input instanceof Input.Request<Added>(ClientRequest request) && state.value() > 2) {
                    effects.applyAndReply(1, request);
                } else if (input instanceof Input.Timeout<Added>) {
                    effects.setTimer(Counters.Timer.ADD, 30_000_000_000L, 30_000_000_000L);
                }
                return super.step(state, input, effects);
            }
        };
        assertThat(FairEnding.acknowledgesWrite(PlainGroups.open(1, 0, slow, List.of(), ClientStyle.LOG_OF_WORDS)))
                .isTrue();
    }

    @Test
    void aGoalAboutOneNodeIsReachedAlthoughNodesAreFolded() {
        Exploration result = Explorer.of(SAFE)
                .withGoal(new SearchGoal<>(
                        "only n3 counts",
                        (states, roles) -> states.stream()
                                .map(state -> state.orElseThrow().value())
                                .toList()
                                .equals(List.of(0, 0, 1))))
                .withGoal(SearchGoal.any("four", state -> state.value() == 4))
                .run();
        assertThat(result.goals().getFirst().way().orElseThrow().events()).hasToString("[start, timeout n3 add]");
        assertThat(result.missedGoals()).extracting(Exploration.Goal::name).containsExactly("four");
        assertThat(result.status()).isEqualTo(Status.BROKEN);
    }

    @Test
    void aNodeThatActsDifferentlyOnlyLateEndsTheFolding() {
        Counters odd =
                stepping((state, effects) -> state.self().number() == 3 && state.value() == 3 ? state.plus() : state);
        Exploration result = Explorer.of(odd).run();
        assertThat(result.renamings()).isEqualTo(1);
        assertThat(result.violations().getFirst().failure().violation()).isEqualTo("At Most: n3 counts 4");
    }

    @Test
    void aMessageThatIsIgnoredNowIsKeptIfItMattersLater() {
        Protocol<Count, Added> deafAtFirst = new Counters.Plain() {
            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                boolean ignores = state.value() == 0 && input instanceof Input.Receive<Added>;
                return ignores ? state : super.step(state, input, effects);
            }
        };
        // Both nodes count 2 only if the first message waits for its receiver's timeout.
        Exploration result = Explorer.of(new Counters(deafAtFirst, SAFE.laws()))
                .with(BOUNDS.with(Bound.MEMBERS, 2))
                .withGoal(SearchGoal.all("two", state -> state.value() == 2))
                .run();
        assertThat(result.goals().getFirst().way().orElseThrow().steps()).isEqualTo(4);
    }

    @Test
    void refusesAStepThatChangesItsState() {
        Protocol<Count, Added> changing = new Counters.Plain() {
            @Override
            Object extra() {
                return new BitSet();
            }

            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                ((BitSet) state.extra()).set(state.value());
                return super.step(state, input, effects);
            }
        };
        assertThatThrownBy(Explorer.of(new Counters(changing, SAFE.laws()))::run)
                .isInstanceOf(InputException.class)
                .hasMessageContaining("must not change the state");
    }

    @Test
    void refusesAProtocolThatRemembersInAField() {
        Protocol<Count, Added> counting = new Counters.Plain() {
            private int steps;

            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                return ++steps < 0 ? state : super.step(state, input, effects);
            }
        };
        assertThatThrownBy(Explorer.of(new Counters(counting, SAFE.laws()))::run)
                .hasMessageContaining("must not change a field of the protocol");
    }

    @Test
    void refusesStatesThatAreNoValues() {
        assertThatThrownBy(Explorer.of(stepping((state, effects) -> extra(state, new int[1])))::run)
                .hasMessageContaining("values with equals");
        int[] calls = {0};
        assertThatThrownBy(Explorer.of(stepping((state, effects) -> extra(state, calls[0]++)))::run)
                .hasMessageContaining("must give the same result");
    }

    @Test
    void refusesAStateWhoseEqualsIgnoresAField() {
        record Careless(int timeouts) {
            @Override
            public boolean equals(Object other) {
                return other instanceof Careless;
            }

            @Override
            public int hashCode() {
                return 0;
            }
        }
        Protocol<Count, Added> careless = new Counters.Plain() {
            @Override
            public Count step(Count state, Input<Added> input, Effects<Added> effects) {
                Careless own = new Careless(input instanceof Input.Timeout<Added> ? 1 : 0);
                return ExplorerTest.extra(super.step(state, input, effects), own);
            }
        };
        assertThatThrownBy(Explorer.of(new Counters(careless, SAFE.laws()))::run)
                .isInstanceOf(InputException.class)
                .hasMessageContaining("equals");
    }

    private static Count extra(Count state, Object extra) {
        return new Count(state.self(), state.members(), state.value(), extra);
    }
}
