package dev.drydock.program.supervisor;

import java.util.Arrays;

/** One thread of the program, with the system call at which it has stopped. */
final class Task {
    private static final int[] ARGUMENTS = {14, 13, 12, 7, 9, 8};
    private static final int RESULT = 10;
    private static final int RCX = 11;
    private static final int RDX = 12;
    private static final int NUMBER = 15;
    private static final int INSTRUCTION = 16;
    private static final int CODE_SEGMENT = 17;
    private static final int STACK = 19;
    static final int SYSCALL_LENGTH = 2;

    /** The kernel's id; it becomes that of the process if the thread calls {@code exec}. */
    int tid;

    /** The thread id that the program sees. */
    int id;

    final TracedProcess process;

    /** 0 for the first thread of its process, 1 for the next, and so on. */
    final int ordinal;

    final BusyLoop busyLoop = new BusyLoop();

    /** What it waits for; null if it can run. */
    Wait waiting;

    /** The signal that it gets when it continues, or 0. */
    int signal;

    /** True once it has asked to end without the rest of its process. */
    boolean exiting;

    /** True if it has stopped at a call that the supervisor has yet to handle. */
    boolean postponed;

    boolean hasSlept;
    boolean isGoMonitor;

    /** As they were at the last {@link #load}. They stay in native memory, because most stops need only a few. */
    private final Scratch registers = new Scratch(8 * Ptrace.REGISTERS);

    private final Scratch atExit = new Scratch(8 * Ptrace.REGISTERS);

    Task(int tid, int id, TracedProcess process, int ordinal) {
        this.tid = tid;
        this.id = id;
        this.process = process;
        this.ordinal = ordinal;
    }

    Memory memory() {
        return process.memory;
    }

    /** Reads the registers at a stop. */
    void load() {
        Ptrace.readRegisters(tid, registers);
    }

    long number() {
        return get(NUMBER);
    }

    long argument(int index) {
        return get(ARGUMENTS[index]);
    }

    /** Returns an argument of C's type {@code int}, whose upper half means nothing. */
    int intArgument(int index) {
        return (int) argument(index);
    }

    boolean is64Bit() {
        return get(CODE_SEGMENT) == 0x33;
    }

    long stack() {
        return get(STACK);
    }

    long instruction() {
        return get(INSTRUCTION);
    }

    /** Gives the call this result. If the kernel has not made the call yet, it will not. */
    void answer(long result) {
        write(NUMBER, -1, RESULT, result);
    }

    /** Completes the instruction {@code rdtsc}, or {@code rdtscp}, at which it has stopped. */
    void answerCycles(long cycles, boolean withProcessor) {
        write(
                RESULT,
                cycles & 0xffffffffL,
                RDX,
                cycles >>> 32,
                RCX,
                withProcessor ? 0 : get(RCX),
                INSTRUCTION,
                instruction() + (withProcessor ? 3 : 2));
    }

    /** At the exit of the call, gives it a result that the kernel may turn into a new attempt after a signal. */
    void answerInterrupted(long result) {
        write(RESULT, result);
    }

    /** At the exit of the call, lets the thread make it again. */
    void repeat() {
        write(RESULT, number(), NUMBER, -1, INSTRUCTION, instruction() - SYSCALL_LENGTH);
    }

    /** At the entry of the call, puts another in its place. Arguments that are left out stay as they are. */
    void replace(long number, long... arguments) {
        write(with(arguments, NUMBER, number));
    }

    /** At the exit of a call, lets the thread make another one with the {@code syscall} instruction at an address. */
    void jumpToCall(long instruction, long number, long... arguments) {
        write(with(arguments, NUMBER, -1, RESULT, number, INSTRUCTION, instruction));
    }

    private static long[] with(long[] arguments, long... changes) {
        long[] all = Arrays.copyOf(changes, changes.length + 2 * arguments.length);
        for (int i = 0; i < arguments.length; i++) {
            all[changes.length + 2 * i] = ARGUMENTS[i];
            all[changes.length + 2 * i + 1] = arguments[i];
        }
        return all;
    }

    private long get(int register) {
        return registers.bytes.getLong(8 * register);
    }

    /** Gives the thread the loaded registers with changes: pairs of a register and its value. */
    private void write(long... changes) {
        swap(changes);
        Ptrace.writeRegisters(tid, registers);
        swap(changes);
    }

    private void swap(long[] changes) {
        for (int i = 0; i < changes.length; i += 2) {
            int register = (int) changes[i];
            long before = get(register);
            registers.bytes.putLong(8 * register, changes[i + 1]);
            changes[i + 1] = before;
        }
    }

    /** At the exit of a call, returns the kernel's result. */
    long result() {
        Ptrace.readRegisters(tid, atExit);
        return atExit.bytes.getLong(8 * RESULT);
    }

    /** Keeps it stopped. */
    void await(Wait wait) {
        waiting = wait;
    }
}
