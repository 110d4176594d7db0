package dev.drydock.program.supervisor;

import java.util.Locale;
import java.util.Optional;

/** The system calls that the supervisor answers or watches, with their numbers on x86-64. */
enum Call {
    READ(0),
    READV(19),
    RECVFROM(45),
    RECVMSG(47),
    WRITE(1),
    WRITEV(20),
    SENDTO(44),
    SENDMSG(46),
    CLOSE(3),
    CLOSE_RANGE(436),
    DUP2(33),
    DUP3(292),
    POLL(7),
    PPOLL(271),
    SELECT(23),
    PSELECT6(270),
    EPOLL_WAIT(232),
    EPOLL_PWAIT(281),
    EPOLL_PWAIT2(441),
    CLOCK_GETTIME(228),
    CLOCK_GETRES(229),
    GETTIMEOFDAY(96),
    TIME(201),
    TIMES(100),
    GETRUSAGE(98),
    NANOSLEEP(35),
    CLOCK_NANOSLEEP(230),
    SCHED_YIELD(24),
    FUTEX(202),
    GETRANDOM(318),
    SCHED_GETAFFINITY(204),
    SCHED_SETAFFINITY(203),
    GETCPU(309),
    SYSINFO(99),
    OPEN(2),
    OPENAT(257),
    MKDIR(83),
    MKDIRAT(258),
    SOCKET(41),
    CONNECT(42),
    BIND(49),
    LISTEN(50),
    CLONE(56),
    FORK(57),
    VFORK(58),
    EXIT(60),
    WAIT4(61),
    WAITID(247),
    GETPID(39),
    GETPPID(110),
    GETTID(186),
    GETPGRP(111),
    GETPGID(121),
    GETSID(124),
    SETPGID(109),
    SETSID(112),
    KILL(62),
    TKILL(200),
    TGKILL(234),
    PAUSE(34),
    RT_SIGSUSPEND(130),
    RT_SIGTIMEDWAIT(128),
    ALARM(37),
    SETITIMER(38),
    TIMER_CREATE(222),
    TIMER_SETTIME(223),
    TIMERFD_CREATE(283),
    TIMERFD_SETTIME(286),
    TIMERFD_GETTIME(287),
    EVENTFD(284),
    EVENTFD2(290);

    private static final Call[] BY_NUMBER = new Call[512];

    static {
        for (Call call : values()) {
            BY_NUMBER[call.number] = call;
        }
    }

    final int number;

    Call(int number) {
        this.number = number;
    }

    static Optional<Call> of(long number) {
        return number >= 0 && number < BY_NUMBER.length
                ? Optional.ofNullable(BY_NUMBER[(int) number])
                : Optional.empty();
    }

    /** Returns the name of its manual page. */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
