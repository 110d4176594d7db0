package dev.drydock.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.HistoryForm;
import dev.drydock.testing.FixedSeeds;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the verdicts on the texts of random histories, with Maelstrom's errors, with those of trying every order. */
class RecordedCheckerTest {
    private static final int HISTORIES = FixedSeeds.ofCostlySearch(1500);
    private static final int OPERATIONS = 6;

    private enum Answer {
        OK,
        NO_KEY,
        OTHER_VALUE,
        REFUSED,
        UNKNOWN
    }

    /** @param value what was read or written; null for nil */
    private record Step(String function, Integer expected, Integer value, Answer answer, int start, int end) {}

    /** @param written false while the key has its initial value, for which the store may keep no key */
    private record State(Integer value, boolean written) {}

    @ParameterizedTest
    @CsvSource({"false,", "true,", "false,0"})
    void verdictsAreThoseOfTheDefinition(boolean json, Integer initial) throws Exception {
        Random random = new Random(20);
        CheckOptions options = CheckOptions.of(Model.KV)
                .withFailedCas(FailedCas.UNCERTAIN)
                .withInitial(Optional.ofNullable(initial).map(String::valueOf));
        int held = 0;
        int foundByErrors = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Step> steps = steps(random, initial);
            String text = text(steps, json);
            State start = new State(initial, false);
            boolean expected = hasOrder(steps, start);
            HistoryVerdict verdict = new RecordedChecker(
                            EdnHistory.recorded(new StringReader(text), Optional.of(HistoryForm.KV)), options, true)
                    .verdict(() -> false);

            // Only successes count as proof that the initial value is gone, so a failed precondition may be too little.
            boolean exact = initial == null || steps.stream().noneMatch(step -> step.answer() == Answer.OTHER_VALUE);
            if (expected || exact) {
                assertThat(verdict)
                        .as(text)
                        .isInstanceOf(
                                expected ? HistoryVerdict.Linearizable.class : HistoryVerdict.NotLinearizable.class);
            }
            List<Step> withoutErrors = steps.stream()
                    .filter(step -> step.answer() == Answer.OK || step.answer() == Answer.UNKNOWN)
                    .toList();
            held += expected ? 1 : 0;
            foundByErrors += !expected && hasOrder(withoutErrors, start) ? 1 : 0;
        }
        assertThat(held).isGreaterThan(HISTORIES / 4);
        assertThat(foundByErrors).isGreaterThan(HISTORIES / 50);
    }

    /** Runs a store that sometimes loses its key or answers wrongly, with operations that overlap. */
    private static List<Step> steps(Random random, Integer initial) {
        List<Step> steps = new ArrayList<>();
        State state = new State(initial, false);
        for (int i = 0; i < OPERATIONS; i++) {
            state = random.nextInt(6) == 0 ? new State(null, true) : state;
            String function = List.of("read", "read", "write", "write", "cas", "cas", "delete")
                    .get(random.nextInt(7));
            Integer expected = random.nextInt(3);
            Integer value = switch (function) {
                case "read" -> state.value();
                case "delete" -> null;
                default -> Integer.valueOf(random.nextInt(3));
            };
            boolean missing = state.value() == null || (!state.written() && random.nextBoolean());
            Answer answer = Answer.OK;
            if (random.nextInt(5) == 0) {
                answer = random.nextBoolean() ? Answer.UNKNOWN : Answer.REFUSED;
            } else if (missing && !function.equals("write")) {
                answer = Answer.NO_KEY;
            } else if (function.equals("cas") && (!expected.equals(state.value()) || random.nextInt(4) == 0)) {
                answer = Answer.OTHER_VALUE;
            }
            // All times differ, by their last digit.
            int start = 10 * (100 + 4 * i - random.nextInt(5)) + i;
            int end = 10 * (101 + 4 * i + random.nextInt(5)) + i;
            Step step = new Step(function, expected, value, answer, start, end);
            steps.add(step);
            State next = after(step, state);
            state = next == null || (answer == Answer.UNKNOWN && random.nextBoolean()) ? state : next;
        }
        return steps;
    }

    /** Returns null if the step is impossible. */
    private static State after(Step step, State state) {
        boolean matches = step.expected().equals(state.value());
        return switch (step.answer()) {
            case REFUSED -> state;
            case NO_KEY -> state.value() == null || !state.written() ? state : null;
            case OTHER_VALUE -> matches ? null : state;
            case OK, UNKNOWN ->
                switch (step.function()) {
                    case "read" -> Objects.equals(step.value(), state.value()) ? state : null;
                    case "cas" -> matches ? new State(step.value(), true) : null;
                    default -> new State(step.value(), true);
                };
        };
    }

    private static boolean hasOrder(List<Step> left, State state) {
        if (left.stream().allMatch(step -> step.answer() == Answer.UNKNOWN)) {
            return true;
        }
        for (Step step : left) {
            State next = after(step, state);
            if (next != null
                    && left.stream().noneMatch(other -> other.answer() != Answer.UNKNOWN && other.end() < step.start())
                    && hasOrder(
                            left.stream().filter(other -> !other.equals(step)).toList(), next)) {
                return true;
            }
        }
        return false;
    }

    private static String text(List<Step> steps, boolean json) {
        record Line(int time, String text) {}
        return IntStream.range(0, 2 * steps.size())
                .mapToObj(i -> new Line(
                        i % 2 == 0 ? steps.get(i / 2).start() : steps.get(i / 2).end(),
                        line(i / 2, steps.get(i / 2), i % 2 == 1, json)))
                .sorted(Comparator.comparingInt(Line::time))
                .map(Line::text)
                .collect(Collectors.joining("\n"));
    }

    private static String line(int process, Step step, boolean completion, boolean json) {
        boolean known = !step.function().equals("read") || (completion && step.answer() == Answer.OK);
        String value = known && step.value() != null ? step.value().toString() : json ? "null" : "nil";
        String asked = step.function().equals("cas") ? "[" + step.expected() + ", " + value + "]" : value;
        String type = switch (step.answer()) {
            case OK -> "ok";
            case UNKNOWN -> "info";
            default -> "fail";
        };
        String error = switch (completion ? step.answer() : Answer.OK) {
            case OK -> json ? "null" : "nil";
            case NO_KEY -> json ? "{\"code\": 20}" : "[:key-does-not-exist nil]";
            case OTHER_VALUE -> json ? "{\"code\": 22}" : "[:precondition-failed \"no\"]";
            case REFUSED -> json ? "{\"code\": 11}" : "[:node-not-found \"not found\"]";
            case UNKNOWN -> json ? "{\"code\": 13}" : "[:crash \"no such key\"]";
        };
        String form = json
                ? "{\"process\": %s, \"type\": \"%s\", \"f\": \"%s\", \"value\": [7, %s], \"error\": %s}"
                : "{:process %s, :type :%s, :f :%s, :value [7 %s], :error %s}";
        return form.formatted(process, completion ? type : "invoke", step.function(), asked, error);
    }
}
