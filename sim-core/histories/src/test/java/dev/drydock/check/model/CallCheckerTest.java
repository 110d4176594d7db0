package dev.drydock.check.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.OperationText;
import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import dev.drydock.testing.FixedSeeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CallCheckerTest {
    @ParameterizedTest
    @EnumSource
    void agreesWithTryingEveryOrder(PlainObject object) {
        compare(object, FixedSeeds.ofCostlySearch(3_000));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void agreesOnAHundredThousandHistories(PlainObject object) {
        compare(object, FixedSeeds.ofLongSearch(100_000));
    }

    private static void compare(PlainObject object, int histories) {
        SplittableRandom random = new SplittableRandom(histories);
        int wrong = 0;
        for (int i = 0; i < histories; i++) {
            List<Call> calls = object.history(random, random.nextInt(3, 9), 3, 3 * (i % 2), 12, 0.2);
            boolean linearizable = object.hasOrder(calls, List.of());
            CallChecker<?> checker = checker(object.spec(), calls);
            if (checker.verdict(() -> false) instanceof HistoryVerdict.Linearizable != linearizable) {
                throw new AssertionError("linearizable must be " + linearizable + " for " + calls);
            }
            if (!linearizable && wrong++ < 2_000) {
                Violation violation = checker.violation(() -> false);
                assertThat(violation.isSpecific()).isTrue();
                assertThat(violation.sentence(OperationText::of)).endsWith(".").doesNotContain(". ", "null");
                assertThat(violation.calls().getFirst().isAnswered()).isTrue();
            }
        }
        assertThat(wrong).as("both verdicts occur").isBetween(histories / 20, histories * 19 / 20);
    }

    /** The questions of the stop condition count the steps. */
    @ParameterizedTest
    @EnumSource
    void aLongValidHistoryNeedsFewStepsForEachCall(PlainObject object) {
        // This seed gives no drain without an answer, after which the search knows little.
        List<Call> calls = object.history(new SplittableRandom(2), 2_000, 8, 0, 0, 0.03);
        int[] questions = {0};

        assertThat(checker(object.spec(), calls).verdict(() -> questions[0]++ > 3_000))
                .isInstanceOf(HistoryVerdict.Linearizable.class);
    }

    /** The guide for strings has rules that only longer histories need. */
    @Test
    void theGuideForStringsChangesNoVerdict() {
        SplittableRandom random = new SplittableRandom(1);
        StringSpec spec = new StringSpec();
        int wrong = 0;
        for (int i = 0; i < 2_000; i++) {
            List<Call> calls = PlainObject.STRING.history(random, 18, 4, i % 3 == 0 ? 12 : 0, i % 4, 0.1);
            boolean ordered =
                    new CallSearch<>(spec, spec.initial(), calls, new Guide<>() {}).run(Long.MAX_VALUE, () -> false)
                            == CallSearch.Result.ORDERED;
            if (checker(spec, calls).verdict(() -> false) instanceof HistoryVerdict.Linearizable != ordered) {
                throw new AssertionError("linearizable must be " + ordered + " for " + calls);
            }
            wrong += ordered ? 0 : 1;
        }
        assertThat(wrong).as("both verdicts occur").isBetween(200, 1_800);
    }

    @Test
    void aViolationAmongRepeatedAppendsIsExplainedInFewSteps() {
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            calls.add(new Call(i, "", "append", i / 2 + ",", null, i, 20 + i, Outcome.OK));
        }
        calls.add(new Call(0, "", "get", null, "0,1,2,3,4,5,0,1,2,3,4,", 40, 41, Outcome.OK));
        CallChecker<?> checker = checker(Specs.string(), calls);
        int[] questions = {0};

        assertThat(checker.verdict(() -> false)).isInstanceOf(HistoryVerdict.NotLinearizable.class);
        assertThat(checker.violation(() -> questions[0]++ > 1_000).isSpecific()).isTrue();
    }

    @Test
    void manyClientsOfOneStringNeedFewStepsForEachCall() {
        List<Call> calls = PlainObject.STRING.history(new SplittableRandom(3), 3_000, 40, 0, 0, 0.03);
        int[] questions = {0};

        assertThat(checker(Specs.string(), calls).verdict(() -> questions[0]++ > 3_000))
                .isInstanceOf(HistoryVerdict.Linearizable.class);
    }

    @Test
    void aSearchThatIsStoppedIsUndecided() {
        List<Call> calls = PlainObject.MUTEX.history(new SplittableRandom(1), 20, 3, 0, 0, 0);

        assertThat(checker(new MutexSpec(), calls).verdict(() -> true)).isInstanceOf(HistoryVerdict.Undecided.class);
    }

    @Test
    void mistakesOfAModelAreNoVerdict() {
        List<Call> calls = List.of(new Call(0, "", "push", 1L, 1L, 0, 1, Outcome.OK));

        assertThatThrownBy(() ->
                        checker(spec((state, call) -> Optional.of(state).filter(same -> same.add(1))), calls))
                .hasMessageContaining("must not change the state");
        assertThatThrownBy(() -> checker(spec((state, call) -> Optional.of(List.of(new Object()))), calls))
                .hasMessageContaining("must return equal states");
        assertThatThrownBy(() -> checker(
                        spec((state, call) -> Optional.ofNullable(call.output()).map(List::of)), calls))
                .hasMessageContaining("must also accept this call without an answer");
        assertThatThrownBy(() -> checker(spec((state, call) -> Optional.of(List.of(state.getFirst()))), calls))
                .isInstanceOf(CallException.class)
                .hasMessageContaining("the model own threw java.util.NoSuchElementException in the state []");
    }

    @Test
    void equalMapsAreEqualTreesWhateverTheirHistory() {
        SplittableRandom random = new SplittableRandom(1);
        List<Object> keys = Arrays.asList(null, 0L, 1L, -1L, 1L << 32, "Aa", "BB", ":x", List.of(1L), 2.0, true);
        Map<Object, Object> map = new HashMap<>();
        Tree tree = Tree.EMPTY;
        for (int i = 0; i < 2_000; i++) {
            Object key = keys.get(random.nextInt(keys.size()));
            if (random.nextBoolean()) {
                map.put(key, i % 3);
                tree = tree.with(key, i % 3);
            } else {
                map.remove(key);
                tree = tree.without(key);
            }
            Tree fresh = Tree.EMPTY;
            for (Map.Entry<Object, Object> entry : map.entrySet()) {
                fresh = fresh.with(entry.getKey(), entry.getValue());
            }
            assertThat(tree).isEqualTo(fresh).hasSameHashCodeAs(fresh);
            assertThat(tree.get(key, "none")).isEqualTo(map.getOrDefault(key, "none"));
            assertThat(tree.size()).isEqualTo(map.size());
        }
    }

    private static <S> CallChecker<S> checker(Spec<S> spec, List<Call> calls) {
        return new CallChecker<>(spec, spec.initial(), calls);
    }

    private static Spec<List<Object>> spec(BiFunction<List<Object>, Call, Optional<List<Object>>> step) {
        return new Spec<>() {
            @Override
            public String name() {
                return "own";
            }

            @Override
            public List<String> functions() {
                return List.of("push");
            }

            @Override
            public List<Object> initial() {
                return new ArrayList<>();
            }

            @Override
            public Optional<List<Object>> step(List<Object> state, Call call) {
                return step.apply(state, call);
            }
        };
    }
}
