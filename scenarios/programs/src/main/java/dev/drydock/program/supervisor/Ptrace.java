package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The requests of {@code ptrace(2)}. Linux takes them only from the thread that attached. */
final class Ptrace {
    static final int EVENT_FORK = 1;
    static final int EVENT_VFORK = 2;
    static final int EVENT_CLONE = 3;
    static final int EVENT_EXEC = 4;
    static final int EVENT_SECCOMP = 7;

    /** The signal in the report of a stop at the entry or the exit of a system call. */
    static final int CALL_STOP = 0x85;

    static final int REGISTERS = 27;

    private static final int SIGINFO_BYTES = 128;
    private static final int NUMBER = 101;
    private static final int MARK_CALL_STOPS = 1;
    private static final int KILL_WITH_TRACER = 1 << 20;
    private static final int EVENTS =
            1 << EVENT_FORK | 1 << EVENT_VFORK | 1 << EVENT_CLONE | 1 << EVENT_EXEC | 1 << EVENT_SECCOMP;

    private final Scratch scratch = new Scratch(SIGINFO_BYTES);

    /** Attaches to a process and stops it. From now on the kernel kills it when the calling thread ends in any way. */
    static void seize(int pid) {
        Kernel.must("ptrace", Kernel.call(NUMBER, 0x4206, pid, 0, MARK_CALL_STOPS | KILL_WITH_TRACER));
        Kernel.must("ptrace", Kernel.call(NUMBER, 0x4207, pid, 0, 0));
    }

    /** Traces also the threads and processes that a process starts, and the calls that its filter stops. */
    static void follow(int pid) {
        Kernel.must("ptrace", Kernel.call(NUMBER, 0x4200, pid, 0, MARK_CALL_STOPS | KILL_WITH_TRACER | EVENTS));
    }

    static void resume(int tid, int signal, boolean stopAtCalls) {
        Kernel.call(NUMBER, stopAtCalls ? 24 : 7, tid, 0, signal);
    }

    /** Writes eight bytes, also to memory that the process itself cannot write. */
    static void poke(int tid, long address, long word) {
        Kernel.call(NUMBER, 5, tid, address, word);
    }

    static void readRegisters(int tid, Scratch registers) {
        Kernel.call(NUMBER, 12, tid, 0, registers.address);
    }

    static void writeRegisters(int tid, Scratch registers) {
        Kernel.call(NUMBER, 13, tid, 0, registers.address);
    }

    /** Returns the id of the new thread, or after {@code exec} the id that the thread had before. */
    int eventMessage(int tid) {
        Kernel.call(NUMBER, 0x4201, tid, 0, scratch.address);
        return scratch.bytes.getInt(0);
    }

    /** Returns the {@code si_code} of the signal that a thread is about to get. */
    int signalCode(int tid) {
        Kernel.call(NUMBER, 0x4202, tid, 0, scratch.address);
        return scratch.bytes.getInt(8);
    }

    /** Lets a function change the {@code siginfo_t} of the signal that a thread is about to get. */
    void editSignal(int tid, Consumer<ByteBuffer> edit) {
        Kernel.call(NUMBER, 0x4202, tid, 0, scratch.address);
        edit.accept(scratch.bytes);
        Kernel.call(NUMBER, 0x4203, tid, 0, scratch.address);
    }
}
