package dev.drydock.live.discovery;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Queries for SRV records and their answers, in the format of DNS. */
final class SrvMessages {
    private static final int HEADER_BYTES = 12;
    private static final short SRV = 33;
    private static final short INTERNET = 1;
    private static final int NO_SUCH_NAME = 3;

    /** The bits of a length that make it a pointer to a name elsewhere in the message. */
    private static final int POINTER = 0xc0;

    /** Priority, weight and port. */
    private static final int BEFORE_TARGET = 6;

    private SrvMessages() {}

    /** Returns the query for a name. */
    static byte[] query(String name) {
        ByteBuffer query = ByteBuffer.allocate(HEADER_BYTES + name.length() + 2 + 2 * Short.BYTES);
        query.putShort(4, (short) 1).position(HEADER_BYTES);
        for (String label : name.split("\\.", -1)) {
            query.put((byte) label.length()).put(label.getBytes(StandardCharsets.US_ASCII));
        }
        return query.put((byte) 0).putShort(SRV).putShort(INTERNET).array();
    }

    /**
     * Returns the first label of each target in an answer: in Consul, the name of a machine.
     *
     * @throws IOException if the answer is an error or is damaged
     */
    static List<String> hosts(byte[] answer) throws IOException {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(answer);
            int code = bytes.get(3) & 0xf;
            if (code != 0 && code != NO_SUCH_NAME) {
                throw new IOException("the name server answered with the error code " + code);
            }
            int at = HEADER_BYTES;
            for (int questions = unsigned(bytes, 4); questions > 0; questions--) {
                at = afterName(bytes, at) + 2 * Short.BYTES;
            }
            List<String> hosts = new ArrayList<>();
            for (int records = unsigned(bytes, 6); records > 0; records--) {
                // After the name come type, class, TTL, and the length of the data.
                int type = afterName(bytes, at);
                int data = type + 10;
                if (bytes.getShort(type) == SRV) {
                    hosts.add(firstLabel(bytes, data + BEFORE_TARGET));
                }
                at = data + unsigned(bytes, data - Short.BYTES);
            }
            return hosts;
        } catch (IndexOutOfBoundsException e) {
            throw new IOException("the answer of the name server is damaged", e);
        }
    }

    private static int unsigned(ByteBuffer bytes, int at) {
        return Short.toUnsignedInt(bytes.getShort(at));
    }

    private static int afterName(ByteBuffer bytes, int name) {
        int at = name;
        while (bytes.get(at) != 0 && !isPointer(bytes, at)) {
            at += 1 + Byte.toUnsignedInt(bytes.get(at));
        }
        return at + (bytes.get(at) == 0 ? 1 : 2);
    }

    private static boolean isPointer(ByteBuffer bytes, int at) {
        return (bytes.get(at) & POINTER) == POINTER;
    }

    private static String firstLabel(ByteBuffer bytes, int name) {
        int at = isPointer(bytes, name) ? unsigned(bytes, name) & ~(POINTER << Byte.SIZE) : name;
        byte[] label = new byte[Byte.toUnsignedInt(bytes.get(at))];
        bytes.get(at + 1, label);
        return new String(label, StandardCharsets.US_ASCII);
    }
}
