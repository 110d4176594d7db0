package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;

/** Prepares a process that has just called {@code exec}, before its first instruction. */
final class Images {
    private static final long AT_IGNORE = 1;
    private static final long AT_RANDOM = 25;
    private static final long AT_SYSINFO_EHDR = 33;
    private static final long SYSCALL_INSTRUCTION = 0x050f;
    private static final int READ_WRITE_EXECUTE = 7;
    private static final ByteBuffer LIBRARY = ClockLibrary.image();

    private final Tasks tasks;
    private final Noise noise;
    private final ClockPage page;

    Images(Tasks tasks, Noise noise, ClockPage page) {
        this.page = page;
        this.tasks = tasks;
        this.noise = noise;
    }

    /** Seeds the random bytes on its stack, and replaces the kernel's vDSO, which shows the real time. */
    void prepare(Task task) {
        tasks.finishCall(task);
        task.load();
        if (!task.is64Bit()) {
            throw Ending.refused("a 32-bit program");
        }
        long library = mapLibrary(task);
        Memory memory = task.memory();
        long at = task.stack() + 8 * (memory.readLong(task.stack()) + 2);
        while (memory.readLong(at) != 0) {
            at += 8;
        }
        for (at += 8; memory.readLong(at) != 0; at += 16) {
            long type = memory.readLong(at);
            if (type == AT_SYSINFO_EHDR) {
                memory.writeLongs(at, library < 0 ? AT_IGNORE : type, library);
            } else if (type == AT_RANDOM) {
                memory.write(memory.readLong(at + 8), noise.bytes(16));
            }
        }
    }

    /** Returns its address, or an error if the machine forbids such memory; then every reading is a system call. */
    private long mapLibrary(Task task) {
        long entry = task.instruction();
        long code = task.memory().readLong(entry);
        Ptrace.poke(task.tid, entry, SYSCALL_INSTRUCTION);
        long address = tasks.injectMmap(task, entry, ClockLibrary.DATA + Kernel.PAGE, READ_WRITE_EXECUTE);
        if (address >= 0 && !page.attach(tasks, task, entry, address + ClockLibrary.DATA)) {
            address = -Errno.EACCES;
        }
        Ptrace.poke(task.tid, entry, code);
        task.answer(0);
        if (address >= 0) {
            task.memory().write(address, LIBRARY);
        }
        return address;
    }
}
