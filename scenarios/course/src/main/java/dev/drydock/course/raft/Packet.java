package dev.drydock.course.raft;

import dev.drydock.protocol.Message;
import java.util.List;

/**
 * An RPC in the network.
 *
 * @param extra true for a heartbeat that the lab has added; the leader has not sent it, and gets no reply
 */
record Packet(Rpc rpc, boolean extra) implements Message {

    /** A reply does not count its request, which a real client of an RPC remembers. */
    @Override
    public int bytes() {
        return 24 + (rpc instanceof AppendEntries request ? bytes(request.entries()) : 0);
    }

    @Override
    public int carriedEntries() {
        return rpc instanceof AppendEntries request ? request.entries().size() : 0;
    }

    static int bytes(List<Entry> entries) {
        int bytes = 0;
        for (Entry entry : entries) {
            bytes += 4
                    + (entry.command().isNone() ? 0 : entry.command().request().bytes());
        }
        return bytes;
    }
}
