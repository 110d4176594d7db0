package dev.drydock.live.conduct;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.local.TestPorts;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.process.LiveEvent;
import java.io.IOException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailingProcessesTest {
    private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();
    private final Control control = new Control("token");
    private final Processes processes = new Processes(new ProcessOutput(), control, new RunLog(), failures::add);
    private final Mortal process = new Mortal();

    private static final class Mortal extends IdleProcess {
        private Consumer<String> out;
        private OptionalInt status = OptionalInt.empty();
        private List<String> errors = List.of();
        private Runnable whileStarting = () -> {};

        Mortal() {
            super("s1");
        }

        @Override
        public void start() {
            whileStarting.run();
            status = OptionalInt.empty();
        }

        @Override
        public void kill() {
            status = OptionalInt.of(status.orElse(137));
        }

        @Override
        public void follow(Consumer<String> to) {
            out = to;
        }

        @Override
        public OptionalInt exitCode() {
            return status;
        }

        @Override
        public List<String> lastErrors() {
            return errors;
        }
    }

    FailingProcessesTest() throws IOException {
        processes.add(process, TestPorts.next(), 0);
        processes.start("s1");
    }

    @AfterEach
    void close() {
        control.close();
    }

    @Test
    void anInternalErrorCountsEvenIfItIsReadAfterARestart() {
        String detail = "java.lang.NoClassDefFoundError: FastMath\n\tat Server.work";
        LiveEvent event = new LiveEvent(System.nanoTime(), "s1", LiveEvent.What.INTERNAL_ERROR, detail, 0);
        processes.kill("s1", "");
        processes.start("s1");

        process.out.accept(Plans.json().writeValueAsString(event));

        assertThat(failures).singleElement().isInstanceOfSatisfying(ProcessErrorException.class, error -> {
            assertThat(error.process()).isEqualTo("s1");
            assertThat(error).hasMessage("java.lang.NoClassDefFoundError: FastMath");
            assertThat(error.getCause()).hasMessageContaining("at Server.work");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1   | Caused by: java.lang.NoClassDefFoundError: X    | true  | NoClassDefFoundError: X
        134 | A fatal error has been detected                 | true  | it ended with status 134
        3   | Terminating due to java.lang.OutOfMemoryError   | false | --memory
        3   | drydock: cannot listen on 127.0.0.1:7000        | false | cannot listen
        137 | ''                                              | false | killed from outside
        """)
    void aDeathThatNoFaultPlannedFailsTheRun(int status, String output, boolean internal, String message) {
        process.status = OptionalInt.of(status);
        process.errors = List.of(output);

        processes.health().checkAllAlive();

        assertThat(failures.getFirst())
                .isInstanceOf(internal ? ProcessErrorException.class : FleetException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aPlannedKillDoesNotHideAnEarlierDeath() {
        process.status = OptionalInt.of(70);
        processes.kill("s1", "");
        assertThat(failures).singleElement().isInstanceOf(ProcessErrorException.class);
    }

    @Test
    void aPlannedKillAndRestartIsNoFailure() {
        processes.kill("s1", "");
        processes.health().checkAllAlive();
        process.whileStarting = processes.health()::checkAllAlive;
        processes.start("s1");
        processes.health().checkAllAlive();
        assertThat(failures).isEmpty();
    }

    @Test
    void aFaultThatCannotBeInjectedFailsTheRun() {
        FleetException refusal = new FleetException("cannot be limited");
        processes.inParallel(List.of("s1"), name -> {
            throw refusal;
        });
        assertThat(failures).containsExactly(refusal);
    }

    @Test
    void theFirstFailureInterruptsTheRunAndOutranksAStop() {
        EarlyEnd end = new EarlyEnd();
        RuntimeException first = new ProcessErrorException("s1", "first");
        assertThatThrownBy(() -> end.goThrough(() -> {
                    end.fail(first);
                    end.fail(new FleetException("its consequence"));
                    end.stop();
                    new CountDownLatch(1).await();
                }))
                .isSameAs(first);
        assertThatThrownBy(() -> end.collect(() -> {})).isSameAs(first);
    }
}
