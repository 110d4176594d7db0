package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The seccomp filter: a program in classic BPF that lets harmless calls pass, and stops a thread at all others. */
final class Filter {
    private static final int LOAD = 0x20;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;
    private static final int JUMP_IF_AT_LEAST = 0x35;
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int FIRST_ARGUMENT = 16;
    private static final int X86_64 = 0xc000003e;
    private static final int ALLOW = 0x7fff0000;
    private static final int TRACE = 0x7ff00000;
    private static final int FAIL = 0x00050000;

    private Filter() {}

    static byte[] instructions() {
        int left = OtherCalls.harmless().size() + 4;
        ByteBuffer code = ByteBuffer.allocate(8 * (left + 6)).order(ByteOrder.LITTLE_ENDIAN);
        add(code, LOAD, 0, ARCHITECTURE);
        add(code, JUMP_IF_EQUAL, 1, X86_64);
        add(code, RETURN, 0, FAIL | Errno.ENOSYS);
        add(code, LOAD, 0, NUMBER);
        for (long number : OtherCalls.harmless()) {
            add(code, JUMP_IF_EQUAL, left--, (int) number);
        }
        // Closing is harmless too, except for the standard streams.
        add(code, JUMP_IF_EQUAL, 1, Call.CLOSE.number);
        add(code, RETURN, 0, TRACE);
        add(code, LOAD, 0, FIRST_ARGUMENT);
        add(code, JUMP_IF_AT_LEAST, 1, Streams.COUNT);
        add(code, RETURN, 0, TRACE);
        add(code, RETURN, 0, ALLOW);
        return code.array();
    }

    private static void add(ByteBuffer code, int operation, int skipIfTrue, int value) {
        code.putShort((short) operation).put((byte) skipIfTrue).put((byte) 0).putInt(value);
    }
}
