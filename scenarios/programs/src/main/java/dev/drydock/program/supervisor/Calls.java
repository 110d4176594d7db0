package dev.drydock.program.supervisor;

import java.util.Optional;

/** Hands each system call that the filter stops to its handler. Unless that answers or waits, the kernel makes the call. */
final class Calls {
    private final TimeCalls time;
    private final TimerFiles timers;
    private final Futexes futexes;
    private final Polls polls;
    private final Transfers transfers;
    private final Signals signals;
    private final ChildCalls children;
    private final Hardware hardware;
    private final SystemFiles files;
    private final Leftovers leftovers;

    Calls(
            TimeCalls time,
            TimerFiles timers,
            Futexes futexes,
            Polls polls,
            Transfers transfers,
            Signals signals,
            ChildCalls children,
            Hardware hardware,
            SystemFiles files,
            Leftovers leftovers) {
        this.time = time;
        this.timers = timers;
        this.futexes = futexes;
        this.polls = polls;
        this.transfers = transfers;
        this.signals = signals;
        this.children = children;
        this.hardware = hardware;
        this.files = files;
        this.leftovers = leftovers;
    }

    void handle(Task task) {
        task.load();
        Optional<Call> call = Call.of(task.number());
        if (call.isEmpty()) {
            OtherCalls.handle(task);
            return;
        }
        try {
            handle(task, call.get());
        } catch (Memory.Fault fault) {
            task.answer(-Errno.EFAULT);
        }
    }

    private void handle(Task task, Call call) {
        switch (call) {
            case READ, READV, RECVFROM, RECVMSG -> transfers.read(task, call);
            case WRITE, WRITEV, SENDTO, SENDMSG -> transfers.write(task, call);
            case CLOSE, CLOSE_RANGE, DUP2, DUP3 -> task.process.forgetStandardFiles();
            case POLL -> polls.poll(task);
            case PPOLL -> polls.ppoll(task);
            case SELECT, PSELECT6 -> polls.select(task, call);
            case EPOLL_WAIT, EPOLL_PWAIT, EPOLL_PWAIT2 -> polls.epollWait(task, call);
            case CLOCK_GETTIME -> time.clockGettime(task);
            case CLOCK_GETRES -> time.clockGetres(task);
            case GETTIMEOFDAY -> time.gettimeofday(task);
            case TIME -> time.time(task);
            case TIMES -> time.times(task);
            case GETRUSAGE -> time.getrusage(task);
            case NANOSLEEP -> time.nanosleep(task);
            case CLOCK_NANOSLEEP -> time.clockNanosleep(task);
            case SCHED_YIELD -> time.schedYield(task);
            case ALARM, SETITIMER, TIMER_SETTIME -> TimeCalls.timer(task, call);
            case TIMER_CREATE -> TimeCalls.timerCreate(task);
            case TIMERFD_CREATE -> timers.create(task);
            case TIMERFD_SETTIME -> timers.settime(task);
            case TIMERFD_GETTIME -> timers.gettime(task);
            case EVENTFD, EVENTFD2 -> timers.eventfd(task);
            case FUTEX -> futexes.futex(task);
            case GETRANDOM -> hardware.getrandom(task);
            case SCHED_GETAFFINITY -> hardware.affinity(task);
            case SCHED_SETAFFINITY -> task.answer(0);
            case GETCPU -> hardware.getcpu(task);
            case SYSINFO -> hardware.sysinfo(task);
            case OPEN, MKDIR -> files.open(task, 0);
            case OPENAT -> files.open(task, 1);
            case MKDIRAT -> leftovers.mkdirat(task);
            case SOCKET -> Sockets.socket(task);
            case CONNECT -> Sockets.connect(task);
            case BIND -> Sockets.bind(task);
            case LISTEN -> throw Sockets.refusal(call);
            case CLONE, FORK, VFORK -> children.start(task, call);
            case EXIT -> children.exit(task);
            case WAIT4 -> children.wait4(task);
            case WAITID -> children.waitid(task);
            case GETPID -> task.answer(task.process.id);
            case GETTID -> task.answer(task.id);
            case GETPPID, GETPGRP, GETPGID, GETSID, SETPGID, SETSID -> children.relatives(task, call);
            case KILL, TKILL, TGKILL -> signals.send(task, call);
            case PAUSE -> signals.suspend(task, 0);
            case RT_SIGSUSPEND -> signals.suspend(task, task.argument(0));
            case RT_SIGTIMEDWAIT -> signals.timedWait(task);
        }
    }
}
