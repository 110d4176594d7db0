package dev.drydock.program.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.program.child.Launch;
import dev.drydock.program.child.Turn;
import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@Timeout(600)
class EndsTest {
    @TempDir
    Path folder;

    @Test
    void anExitKeepsTheLastWords() {
        Session session = Session.shell(folder, "echo one; printf 'no line break' >&2; exit 2");

        assertThat(session.end()).isEqualTo(new Turn.End(Turn.Kind.EXITED, "exited with status 2"));
        assertThat(session.output).containsExactly("one");
        assertThat(session.errors).containsExactly("no line break");
    }

    @Test
    void aCrashInAnyThreadNamesItsSignal() {
        assertThat(Session.python(folder, """
                import ctypes, resource, threading, time
                resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
                threading.Timer(1, ctypes.string_at, [8]).start()
                time.sleep(9)
                """).end())
                .isEqualTo(new Turn.End(Turn.Kind.EXITED, "was killed by signal 11 (SIGSEGV)"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"while :; do :; done", "while :; do read line </dev/null; done"})
    void aLoopEndsAtTheLimitOfProcessorTime(String loop) {
        Session session = impatient("echo before; " + loop);

        assertThat(session.end())
                .isEqualTo(
                        new Turn.End(
                                Turn.Kind.LOOPED,
                                "used 1 s of CPU time without waiting. Virtual time passes only while all threads wait, so a loop must sleep or block"));
        assertThat(session.output).containsExactly("before");
    }

    @Test
    void aWaitInTheKernelIsNamed() {
        Turn.End end = impatient("mkfifo pipe; read line <pipe").end();

        assertThat(end.kind()).isEqualTo(Turn.Kind.REFUSED);
        assertThat(end.what()).startsWith("waited for 1 s in the system call open");
    }

    private Session impatient(String script) {
        return new Session(
                SupervisedChild.start(new Launch(List.of("/bin/sh", "-c", script), folder, 1), Duration.ofSeconds(1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            yes;                               100,000 lines to standard output without waiting
            yes $(printf %0999d 0) >&2;        16 MiB to standard error without waiting
            cat /dev/zero;                     16 MiB to standard output without a line break
            """)
    void aFloodEnds(String script, String what) {
        assertThat(Session.shell(folder, script).end())
                .isEqualTo(new Turn.End(Turn.Kind.FLOODED, "wrote more than " + what));
    }

    @Test
    void inputThatIsNeverReadEnds() {
        try (Session session = Session.shell(folder, "sleep 1000")) {
            String line = "x".repeat(1 << 20);
            IntStream.range(0, 16)
                    .forEach(i -> assertThat(session.give(line).last.end()).isEmpty());

            assertThat(session.give(line).give(line).last.end().orElseThrow().what())
                    .startsWith("has stopped reading its standard input");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            import _socket as s; s.socket().bind(("127.0.0.1", 9))                | a network socket (bind)
            import _socket as s; t = s.socket(); t.bind(("127.0.0.1", 0)); t.listen() | a network socket (listen)
            import _socket as s; s.socket(s.AF_UNIX).connect("nothing-here")      | a network socket (connect)
            import signal; signal.alarm(0); signal.alarm(5)                       | a timer signal (alarm)
            import signal; signal.setitimer(signal.ITIMER_REAL, 0.5)              | a timer signal (setitimer)
            import ctypes; ctypes.CDLL(None).inotify_init1(0)                     | the system call inotify_init1
            import ctypes as c; c.CDLL(None).syscall(202, c.byref(c.c_int()), 6, 0, 0) | futex operation 6
            import multiprocessing as m; m.get_context("fork").Semaphore(0).acquire() | a lock in memory that processes share (futex)
            """)
    void whatIsNotControlledIsRefusedByName(String script, String thing) {
        assertThat(Session.python(folder, script).end())
                .isEqualTo(
                        new Turn.End(
                                Turn.Kind.REFUSED,
                                "used " + thing
                                        + ", which virtual time does not control. Do without it,"
                                        + " or use real time: --real-time for a Maelstrom test, or nodes.program.time in a scenario"));
    }

    @Test
    void whatRuntimesTryAtTheirStartOnlyFails() {
        assertThat(Session.python(folder, """
                import ctypes, errno, pwd, _socket
                libc = ctypes.CDLL(None, use_errno=True)
                print(libc.syscall(425, 0, 0), errno.errorcode[ctypes.get_errno()])  # io_uring_setup
                print(errno.errorcode[_socket.socket(type=_socket.SOCK_DGRAM).connect_ex(("127.0.0.1", 0))])
                print(libc.syscall(222, 1, (ctypes.c_int * 16)(0, 0, 26), (ctypes.c_int * 1)()))  # Ruby's timer
                print(pwd.getpwuid(0).pw_name)
                """).finish()).containsExactly("-1 ENOSYS", "ENETUNREACH", "-1", "root");
    }

    @Test
    void aProgramThatCannotStartSaysWhy() throws IOException {
        assertCannotStart("there is no such file");
        Path file = Files.writeString(folder.resolve("node"), "#!/bin/sh\r\n");
        assertCannotStart("it must be an executable file");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        assertCannotStart("its interpreter is missing");
        Files.write(file, new byte[] {(byte) 0xcf, (byte) 0xfa, (byte) 0xed, (byte) 0xfe, 12, 0, 0, 1});
        assertCannotStart("it is not built for Linux on x86-64");
    }

    private void assertCannotStart(String reason) {
        assertThatThrownBy(() -> Supervisor.start(new Launch(List.of("./node"), folder, 1)))
                .isInstanceOf(InputException.class)
                .hasMessageStartingWith("cannot start ./node: " + reason);
    }
}
