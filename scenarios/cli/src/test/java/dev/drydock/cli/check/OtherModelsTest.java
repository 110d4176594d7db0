package dev.drydock.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.model.Spec;
import dev.drydock.cli.Done;
import dev.drydock.cli.PrintedJson;
import dev.drydock.record.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories of other objects than registers. */
class OtherModelsTest {
    @TempDir
    Path folder;

    private Done check(String operations, Object... options) {
        return new Checking(folder).of(Checking.sequence(operations), options);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "mutex | 0 acquire nil > ok nil; 1 acquire nil > ok nil | Lock held twice: acquire (process 1, line 4)"
                        + " succeeded at a time when the mutex could only be held, after acquire (process 0, line 2).",
                "mutex | 0 release nil > ok nil | Free lock released: release (process 0, line 2) succeeded at a"
                        + " time when the mutex could only be free.",
                "queue | 0 enqueue 1 > ok 1; 0 enqueue 2 > ok 2; 1 dequeue nil > ok 2; 1 dequeue nil > ok 1 | Out of"
                        + " order: dequeue -> 2 (process 1, line 6) passed over 1: enqueue 1 (process 0, line 2) had"
                        + " completed before enqueue 2 (process 0, line 4) began, and dequeue -> 1 (process 1, line 8)"
                        + " came later.",
                "queue | 0 enqueue 1 > ok 1; 1 drain nil > ok [] | Lost value: drain -> [] (process 1, line 4) passed"
                        + " over 1:",
                "queue | 0 enqueue 1 > ok 1; 1 dequeue nil > ok 1; 2 dequeue nil > ok 1 | Duplicate: dequeue -> 1"
                        + " (process 2, line 6) took 1, as did dequeue -> 1 (process 1, line 4), but it was enqueued only"
                        + " once.",
                "queue | 0 enqueue 1 > fail 1; 1 dequeue nil > ok 1 | saw 1, but enqueue 1, failed (process 0, line 2)"
                        + " is recorded as failed.",
                "set | 0 add 1 > ok 1; 0 add 2 > ok 2; 1 read nil > ok #{2} | Lost element: read -> #{2} (process 1,"
                        + " line 6) missed 1, but add 1 (process 0, line 2) had completed before it began.",
                "set | 0 add 1 > ok 1; 0 remove 1 > ok 1; 1 contains 1 > ok true | could only be one without 1,"
                        + " after remove 1 (process 0, line 4).",
                "counter | 0 add 2 > ok 2; 0 add 3 > info 3; 1 read nil > ok 6 | Count too high: read -> 6 (process 1,"
                        + " line 6) found 6, but the calls that had begun make at most 5.",
                "counter | 0 add 2 > ok 2; 0 add 3 > info 3; 1 read nil > ok 4 | the counter could only be 2 or 5.",
                "multi-register | 0 txn [[:w :x 1] [:w :y 1]] > info nil; 1 txn [[:r :x nil] [:r :y nil]] > ok [[:r :x"
                        + " 1] [:r :y nil]] | could only be {:x nil, :y nil} or {:x 1, :y 1}.",
                "multi-register | 1 read {:x nil, :y nil} > ok {:x 0, :y 0} | With --initial 0, the history would be linearizable."
            })
    void aWrongHistoryIsExplainedInOneSentence(String model, String operations, String sentence) {
        Path page = folder.resolve("why.html");

        Done done = check(operations, "--model", model, "--html", page);

        assertThat(done.status()).as(done.err()).isEqualTo(1);
        assertThat(done.out()).contains(sentence);
        assertThat(page).content().contains("Not linearizable", "fits nowhere");
        PrintedJson.assertMatchesSchema(
                "check", check(operations, "--model", model, "--json").out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mutex | 0 acquire nil > ok nil; 1 try-lock nil > ok false; 0 release nil > info nil; 1 acquire nil >"
                        + " ok nil | 1 object",
                "mutex | 0 acquire [:a nil] > ok [:a nil]; 1 acquire [:b nil] > ok [:b nil] | 2 objects",
                "mutex | 0 acquire :a > ok :a; 0 release :b > ok :b | only a key names a lock",
                "queue | 0 enqueue [1 2] > ok [1 2]; 1 dequeue nil > ok [1 2]; 1 dequeue nil > ok nil | 1 object",
                "set | 0 add 1 > ok 1; 0 add 2 > info 2; 1 read nil > ok [2 1] | 1 object",
                "counter | 0 incr nil > ok 7 | name the function add-and-get",
                "counter | 0 incrementAndGet nil > ok 1; 0 dec 3 > ok 3; 0 get nil > ok -2 | 1 object",
                "multi-register | 0 write [1 [[:w 0 5]]] > ok [1 [[:w 0 5]]]; 0 read [2 [[:r 0 nil]]] > ok [2 [[:r 0"
                        + " nil]]] | 2 objects"
            })
    void aRightHistoryPasses(String model, String operations, String words) {
        Done done = check(operations, "--model", model);

        assertThat(done.status()).as(done.out() + done.err()).isZero();
        assertThat(done.out()).contains(words);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mutex | \"ann\" acquire nil > ok nil; \"bo\" acquire nil > ok nil",
                "register | \"ann\" write 1 > ok 1; \"bo\" read nil > ok nil"
            })
    void clientsKeepTheirNames(String model, String operations) {
        Path page = folder.resolve("why.html");

        assertThat(check(operations, "--model", model, "--html", page).out())
                .contains("process ann", "process bo")
                .doesNotContain(" -1", " -2");
        assertThat(page).content().contains("-1 is ann, -2 is bo");
        String json = check(operations, "--model", model, "--json").out();
        assertThat(json).containsPattern("\"processName\" ?: \"bo\"");
        PrintedJson.assertMatchesSchema("check", json);
    }

    @Test
    void initialValuesCanBeGiven() {
        String read = "1 txn [[:read :x nil] [:read :y nil]] > ok [[:read :x 0] [:read :y 1]]";

        assertThat(check(read, "--model", "multi-register", "--initial", "{:x 0 :y 1}")
                        .status())
                .isZero();
        assertThat(check(read, "--model", "multi-register", "--initial", "0").status())
                .isEqualTo(1);
        assertThat(check("0 read nil > ok 5", "--model", "counter", "--initial", "5")
                        .status())
                .isZero();
        assertThat(check("0 read nil > ok [1]", "--model", "set", "--initial", "#{1}")
                        .status())
                .isZero();
    }

    @Test
    void wrongValuesAndOptionsAreRefused() {
        assertThat(check("0 add 1 > ok 1; 0 add \"x\" > fail nil", "--model", "counter")
                        .err())
                .contains("h.edn: line 3: a counter has whole numbers, not \"x\"");
        assertThat(check("0 acquire nil > ok nil", "--model", "mutex", "--initial", "1")
                        .err())
                .contains("--initial: the model mutex");
        assertThat(check("0 acquire nil > ok nil", "--model", "mutex", "--failed-cas", "ignored")
                        .err())
                .contains("is for registers");
        assertThat(check("0 acquire nil > ok nil").err()).contains("this needs --model mutex");
        assertThat(check("0 read nil > ok 1", "--plugin", folder).err()).contains("contains no model");
    }

    @Test
    void aPlugInAddsAModel() throws IOException {
        Path plugin = plugin(Stack.class);

        assertThat(check("0 push 1 > ok 1; 0 push 2 > ok 2; 1 pop nil > info nil; 2 pop nil > ok 1", "--plugin", plugin)
                        .out())
                .contains("linearizable (4 operations on 1 object, model stack)");
        assertThat(check("0 push 1 > ok 1; 0 push 2 > ok 2; 2 pop nil > ok 1", "--plugin", plugin)
                        .out())
                .contains("pop -> 1 (process 2, line 6) succeeded at a time when the stack could only be [2 1]");
    }

    @Test
    @Tag("simulation")
    void theTimeLimitHoldsEvenIfAModelHangs() throws IOException {
        try {
            Done done = check("0 push 1 > ok 1", "--plugin", plugin(Hanging.class), "--timeout", "1ms");

            assertThat(done.status()).isEqualTo(3);
            assertThat(done.out()).contains("the time limit was reached");
        } finally {
            Hanging.RELEASED.countDown();
        }
    }

    private Path plugin(Class<?> model) throws IOException {
        Path services = Files.createDirectories(folder.resolve("plugin/META-INF/services"));
        Files.writeString(services.resolve(Spec.class.getName()), model.getName());
        return folder.resolve("plugin");
    }

    public static class Stack implements Spec<List<Object>> {
        @Override
        public String name() {
            return "stack";
        }

        @Override
        public List<String> functions() {
            return List.of("push", "pop");
        }

        @Override
        public List<Object> initial() {
            return List.of();
        }

        @Override
        public Optional<List<Object>> step(List<Object> stack, Call call) {
            if (call.function().equals("push")) {
                return Optional.of(
                        Stream.concat(Stream.of(call.input()), stack.stream()).toList());
            }
            return call.mayReturn(stack.isEmpty() ? null : stack.getFirst())
                    ? Optional.of(stack.stream().skip(1).toList())
                    : Optional.empty();
        }
    }

    public static final class Hanging extends Stack {
        static final CountDownLatch RELEASED = new CountDownLatch(1);

        @Override
        public Optional<List<Object>> step(List<Object> stack, Call call) {
            try {
                RELEASED.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return Optional.of(stack);
        }
    }
}
