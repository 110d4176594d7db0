package dev.drydock.program.supervisor;

import static dev.drydock.program.supervisor.Session.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.program.child.Turn;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
@Timeout(600)
class VirtualTimeTest {
    @TempDir
    Path folder;

    @Test
    void worksHere() {
        assertThat(Supervisor.whyUnavailable()).isEmpty();
    }

    @Test
    void clocksShowTheSimulatorsTime() {
        Session session = Session.python(folder, """
                import ctypes, sys, time
                start = time.monotonic()
                libc = ctypes.CDLL(None)
                day = (ctypes.c_long * 2)()
                for line in sys.stdin:
                    libc.gettimeofday(day, None)
                    print(round(time.monotonic() - start, 2), round(time.time(), 2), libc.time(None), day[0], day[1] // 1000)
                """);
        try (session) {
            session.settle().at(86_400_250 * MILLI, Optional.of("now"));
            assertThat(session.output).containsExactly("86400.25 1700086400.25 1700086400 1700086400 250");

            Turn jumped = session.child.advance(session.now, 5_000 * MILLI, Optional.of("now"));
            assertThat(jumped.output()).containsExactly("86400.25 5.0 5 5 0");
        }
    }

    @Test
    void everyKindOfWaitEndsAtItsDeadline() {
        Session session = Session.python(folder, """
                import select, signal, threading, time
                poll, epoll = select.poll(), select.epoll()
                poll.register(0)
                epoll.register(0)
                time.sleep(60); print("sleep")
                print(select.select([0], [], [], 60))
                print(poll.poll(60_000))
                print(epoll.poll(60))
                print(threading.Event().wait(60))
                print(signal.sigtimedwait([signal.SIGUSR1], 60))
                """);

        assertThat(session.finish()).containsExactly("sleep", "([], [], [])", "[]", "[]", "False", "None");
        assertThat(session.times.stream().map(time -> time / MILLI))
                .containsExactly(60_000L, 120_000L, 180_000L, 240_000L, 300_000L, 360_000L);
    }

    @Test
    void afterAPauseTimersFireInTheirOrder() {
        try (Session session = Session.python(folder, """
                import threading
                for seconds in 3, 1, 4, 2:
                    threading.Timer(seconds, print, [seconds]).start()
                input()
                """)) {
            session.at(0, Optional.empty()).at(100 * MILLI, Optional.empty()).at(9_000 * MILLI, Optional.empty());
            assertThat(session.output).containsExactly("1", "2", "3", "4");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pass", "select.select([0], [], [], 0)", "os.sched_yield()", "time.sleep(1e-6)"})
    void timePassesInABusyLoop(String body) {
        Session session = Session.python(
                folder,
                "import os, select, time\nend = time.time() + 0.1\nwhile time.time() < end: " + body + "\nprint()");

        assertThat(session.finish()).hasSize(1);
        assertThat(session.times.getFirst()).isBetween(99 * MILLI, 111 * MILLI);
    }

    @Test
    void anIdleLoopGetsFewTurnsButSeesInputAndShortTimersSoon() {
        try (Session session = Session.python(folder, """
                import _thread, os, time
                lines = []
                _thread.start_new_thread(lambda: lines.append(input()), ())
                while not lines: os.sched_yield()
                print("seen")
                end = time.time() + 0.008
                while time.time() < end: os.sched_yield()
                print("timer")
                """)) {
            session.at(0, Optional.empty());
            for (int turns = 0; turns < 100; turns++) {
                session.at(session.last.deadline().orElseThrow(), Optional.empty());
            }
            long given = session.now;
            assertThat(given).isBetween(700 * MILLI, 1_000 * MILLI);

            assertThat(session.give("go").finish()).containsExactly("seen", "timer");
            assertThat(session.times.getFirst() - given).isLessThan(2 * MILLI);
            assertThat(session.times.getLast() - session.times.getFirst()).isBetween(8 * MILLI, 10 * MILLI);
        }
    }

    @Test
    void timerFilesFollowTheSimulatorsTime() {
        Session session = Session.python(folder, """
                import ctypes, os, select, time
                libc, Setting = ctypes.CDLL(None), ctypes.c_long * 4
                def arm(timer, first, every=0, flags=0):
                    return libc.timerfd_settime(timer, flags, Setting(every, 0, first, 0), None)
                def count(timer): return os.read(timer, 8)[0]
                timer, left, epoll = libc.timerfd_create(0, 0), Setting(), select.epoll()
                arm(timer, 5, 2); print("first", count(timer))
                time.sleep(6.5); libc.timerfd_gettime(timer, left); print("missed", count(timer), left[0], left[2])
                time.sleep(2.5); arm(timer, 0); print("stopped", select.select([timer], [], [], 6)[0])
                arm(timer, int(time.time()) + 10, flags=1); print("absolute", count(timer))
                arm(timer, 1, flags=1); print("past", count(timer))
                arm(timer, 1, 1); copy = os.dup(timer); os.close(timer)
                epoll.register(copy, select.EPOLLIN); print("copied", len(epoll.poll()), arm(copy, -1))
                os.close(copy); other = libc.eventfd(0, 0); epoll.register(other, select.EPOLLIN)
                print("closed", epoll.poll(9), arm(other, 1), libc.timerfd_create(2, 0))
                """);

        assertThat(session.finish())
                .containsExactly(
                        "first 1",
                        "missed 3 2 1",
                        "stopped []",
                        "absolute 1",
                        "past 1",
                        "copied 1 -1",
                        "closed [] -1 -1");
        assertThat(session.times.stream().map(time -> Math.round(time / 1e8)))
                .containsExactly(50L, 115L, 200L, 300L, 300L, 310L, 400L);
    }

    @Test
    void standardStreamsMayBeReplacedAfterTheirFirstUse() {
        Session session = Session.python(folder, """
                import os, select
                print(select.select([0], [], [], 0)[0])
                output, (near, far) = os.dup(1), os.pipe()
                os.close(1); os.dup(far); os.write(1, b"inner")
                select.select([0], [], [], 0)
                os.dup2(near, 0); os.dup2(output, 1); print(os.read(0, 9))
                """);

        assertThat(session.finish()).containsExactly("[]", "b'inner'");
    }

    @Test
    void aThreadThatNeverWaitsLetsOthersRun() {
        assertThat(Session.python(folder, """
                import _thread, os
                done = []
                zeros = os.open("/dev/zero", os.O_RDONLY)
                _thread.start_new_thread(lambda: (os.sched_yield(), done.append(1)), ())
                while not done: os.read(zeros, 1)
                print("done")
                """).finish()).containsExactly("done");
    }

    @Test
    void aChainOfCallbacksIsNoBusyLoop() {
        Session session =
                Session.python(folder, "import select\nfor i in range(300): select.select([0], [], [], 0)\nprint()");

        session.finish();
        assertThat(session.times).containsExactly(0L);
    }

    @Test
    void theSeedDecidesAllThatDiffersBetweenStarts() {
        String script = """
                import os, threading, time
                print(os.urandom(8).hex())
                print(open("/dev/urandom", "rb").read(8).hex())
                print(open("/proc/sys/kernel/random/uuid").read().strip())
                print(hash("text"))
                print(os.getpid(), os.getppid(), os.getpgrp(), threading.get_native_id())
                print(time.time_ns())
                print(time.monotonic_ns())
                """;
        List<String> first = Session.python(folder, script, 1).finish();

        assertThat(Session.python(folder, script, 1).finish()).hasSize(7).isEqualTo(first);
        assertThat(Session.python(folder, script, 2).finish()).doesNotContainAnyElementsOf(first);
    }

    @Test
    void theCycleCounterIsVirtual() {
        assertThat(Session.python(folder, """
                import ctypes, mmap, time
                page = mmap.mmap(-1, 4096, mmap.MAP_PRIVATE, 7)
                page.write(bytes.fromhex("0f31 48c1e220 4809d0 c3"))  # rdtsc; shl rdx, 32; or rax, rdx; ret
                cycles = ctypes.CFUNCTYPE(ctypes.c_long)(ctypes.addressof(ctypes.c_char.from_buffer(page)))
                start = cycles()
                time.sleep(100)
                print((cycles() - start) // 10**6)
                """).finish()).containsExactly("100000");
    }

    @Test
    void theMachineIsHidden() {
        assertThat(Session.python(folder, """
                import os
                print(os.cpu_count(), os.sched_getaffinity(0), os.sysconf("SC_PHYS_PAGES") * 4096 >> 20)
                for path in "/proc/loadavg", "/proc/uptime", "/proc/self/cgroup", "/proc/self/status", "/sys/fs/cgroup/":
                    try:
                        os.open(path, os.O_RDONLY)
                        print(path)
                    except FileNotFoundError:
                        pass
                """).finish()).containsExactly("2 {0, 1} 1700");
    }

    @Test
    void linesMayBeLongerThanAPipe() {
        String line = "é".repeat(1_000_000);
        try (Session session = Session.shell(folder, "cat | cat")) {
            assertThat(session.give(line).give("next").output).containsExactly(line, "next");
        }
    }
}
