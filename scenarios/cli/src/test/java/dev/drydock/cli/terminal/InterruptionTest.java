package dev.drydock.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real signals, sent to this very process. */
@DisabledOnOs(OS.WINDOWS)
@Tag("process")
class InterruptionTest {
    private final StringWriter err = new StringWriter();

    private static void signal(String name) throws IOException, InterruptedException {
        String self = Long.toString(ProcessHandle.current().pid());
        // The shell has a kill of its own where there is no program of that name.
        int status = new ProcessBuilder("sh", "-c", "kill -" + name + " " + self)
                .inheritIO()
                .start()
                .waitFor();
        assertThat(status).isZero();
    }

    /** Whether this process was started deaf to a signal, as by nohup or as a background job: Java never hears it then. */
    private static boolean isIgnored(int signal) throws IOException {
        Path status = Path.of("/proc/self/status");
        if (!Files.exists(status)) {
            return false;
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("SigIgn:"))
                .anyMatch(line -> (Long.parseUnsignedLong(line.substring(7).trim(), 16) >> (signal - 1) & 1) == 1);
    }

    @ParameterizedTest
    @CsvSource({"INT, 130", "TERM, 143", "HUP, 129"})
    void aSignalIsAnsweredAndStopsTheCommandWhichEndsWithItsStatus(String signal, int status) throws Exception {
        assumeFalse(isIgnored(status - 128), "this process was started deaf to SIG" + signal);
        CountDownLatch stopped = new CountDownLatch(1);
        try (Interruption interruption = new Interruption(new PrintWriter(err), "Stopped.")) {
            interruption.stopping("Stopping: writing.", stopped::countDown);
            assertThat(interruption.exitStatus(Exit.FAILED)).isEqualTo(Exit.FAILED);
            signal(signal);
            stopped.await();

            assertThat(interruption.isAsked()).isTrue();
            assertThat(interruption.exitStatus(Exit.OK)).isEqualTo(status);
            assertThat(err.toString()).isEqualToIgnoringNewLines("Stopping: writing.");
        }
    }

    /** As {@code timeout} does. Here the clock stands still; after a while a second signal would end this very process. */
    @Test
    void aSecondSignalRightAfterTheFirstIsItsEcho() throws Exception {
        CountDownLatch stopped = new CountDownLatch(1);
        CountDownLatch echo = new CountDownLatch(4);
        LongSupplier clock = () -> {
            echo.countDown();
            return 0;
        };
        try (Interruption interruption = new Interruption(new PrintWriter(err), "Stopped.", clock)) {
            interruption.stopping("Stopping: writing.", stopped::countDown);
            while (echo.getCount() > 0) {
                long before = echo.getCount();
                signal("TERM");
                while (echo.getCount() == before) {
                    Thread.onSpinWait();
                }
            }
            stopped.await();

            assertThat(interruption.exitStatus(Exit.OK)).isEqualTo(143);
            assertThat(err.toString()).isEqualToIgnoringNewLines("Stopping: writing.");
        }
    }

    @Test
    void aSignalBetweenTwoStagesStopsTheSecondToo() throws Exception {
        CountDownLatch first = new CountDownLatch(1);
        CountDownLatch second = new CountDownLatch(1);
        try (Interruption interruption = new Interruption(new PrintWriter(err), "Stopped.")) {
            interruption.stopping("One.", first::countDown);
            signal("TERM");
            first.await();
            interruption.stopping("Two.", second::countDown);
            second.await();

            assertThat(interruption.exitStatus(Exit.OK)).isEqualTo(143);
            assertThat(err.toString()).isEqualToIgnoringNewLines("One.");
        }
    }
}
