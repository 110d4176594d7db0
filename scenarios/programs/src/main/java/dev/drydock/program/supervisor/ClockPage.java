package dev.drydock.program.supervisor;

import com.sun.jna.Pointer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The data of the {@link ClockLibrary}. The supervisor shares this memory with all processes of a program, so it needs no
 * system call to set or read their time.
 */
final class ClockPage {
    private static final int SHMGET = 29;
    private static final int SHMAT = 30;
    private static final int SHMCTL = 31;
    private static final int SHMDT = 67;
    private static final int OWNER_ONLY = 0x180;
    private static final int IPC_RMID = 0;
    private static final int SHM_REMAP = 0x4000;

    private final long id = Kernel.call(SHMGET, 0, Kernel.PAGE, OWNER_ONLY, 0);

    /** Below zero if the machine has no such memory, or after {@link #close}. */
    private long address = Kernel.call(SHMAT, id, 0, 0, 0);

    private ByteBuffer words = Memory.buffer(Kernel.PAGE);

    ClockPage() {
        // Linux frees it when its last user has ended, and lets others attach until then.
        Kernel.call(SHMCTL, id, IPC_RMID, 0, 0);
        if (address >= 0) {
            words = new Pointer(address).getByteBuffer(0, Kernel.PAGE).order(ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Replaces a page of a process with this one, see {@link Tasks#inject}; returns false if that is refused. */
    boolean attach(Tasks tasks, Task task, long instruction, long page) {
        return address >= 0 && tasks.inject(task, instruction, SHMAT, id, page, SHM_REMAP) == page;
    }

    long time() {
        return words.getLong(0);
    }

    /** Sets the time, and the time from which a reading must stop. */
    void setTime(long now, long limit) {
        words.putLong(0, now).putLong(8, limit);
    }

    void setOffset(int clock, long atBoot) {
        words.putLong(16 + 8 * clock, atBoot);
    }

    void close() {
        if (address >= 0) {
            words = Memory.buffer(Kernel.PAGE);
            Kernel.call(SHMDT, address, 0, 0, 0);
            address = -1;
        }
    }
}
