package dev.drydock.program.supervisor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** The memory of a traced process. */
final class Memory {
    private final Kernel kernel;
    private final int pid;

    /** The program gave an address that is not valid, so its call fails with {@code EFAULT}. */
    static final class Fault extends RuntimeException {
        private static final long serialVersionUID = 1;

        Fault() {
            super("a bad address in a traced process", null, false, false);
        }
    }

    Memory(Kernel kernel, int pid) {
        this.kernel = kernel;
        this.pid = pid;
    }

    static ByteBuffer buffer(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    byte[] readBytes(long address, int length) {
        byte[] bytes = kernel.read(pid, address, length);
        if (bytes.length < length) {
            throw new Fault();
        }
        return bytes;
    }

    ByteBuffer read(long address, int length) {
        return ByteBuffer.wrap(readBytes(address, length)).order(ByteOrder.LITTLE_ENDIAN);
    }

    int readInt(long address) {
        return read(address, 4).getInt();
    }

    long readLong(long address) {
        return read(address, 8).getLong();
    }

    /** Reads at most 256 bytes of a C string. */
    String readText(long address) {
        byte[] bytes = kernel.read(pid, address, 256);
        int length = 0;
        while (length < bytes.length && bytes[length] != 0) {
            length++;
        }
        return new String(bytes, 0, length, StandardCharsets.ISO_8859_1);
    }

    void write(long address, byte[] bytes) {
        if (!kernel.write(pid, address, bytes)) {
            throw new Fault();
        }
    }

    void write(long address, ByteBuffer whole) {
        byte[] bytes = new byte[whole.capacity()];
        whole.get(0, bytes);
        write(address, bytes);
    }

    void writeInt(long address, int value) {
        write(address, buffer(4).putInt(value).array());
    }

    void writeLongs(long address, long... values) {
        ByteBuffer bytes = buffer(8 * values.length);
        for (long value : values) {
            bytes.putLong(value);
        }
        write(address, bytes);
    }
}
