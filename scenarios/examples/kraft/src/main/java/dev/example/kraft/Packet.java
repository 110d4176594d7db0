package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.FetchSnapshotResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;

/**
 * A request or a response, in the newest version of Kafka's own encoding.
 *
 * @param connection identifies the boot of the node that asked
 * @param call the number of the request in that boot
 */
record Packet(boolean isRequest, long connection, int call, ApiMessageType type, Bytes body) {
    private static final int HEADER_BYTES = 16;

    static Packet request(long connection, int call, ApiMessage data) {
        return new Packet(true, connection, call, ApiMessageType.fromApiKey(data.apiKey()), encode(data));
    }

    Packet response(ApiMessage data) {
        return new Packet(false, connection, call, type, encode(data));
    }

    ApiMessage decode() {
        ApiMessage data = isRequest ? type.newRequest() : type.newResponse();
        data.read(new ByteBufferAccessor(ByteBuffer.wrap(body.toArray())), data.highestSupportedVersion());
        return data;
    }

    private static Bytes encode(ApiMessage data) {
        if (data instanceof FetchSnapshotResponseData snapshot) {
            // ByteBufferAccessor writes only MemoryRecords. The bytes are the same.
            snapshot.topics()
                    .forEach(topic -> topic.partitions().forEach(part -> {
                        if (part.unalignedRecords() instanceof UnalignedMemoryRecords slice) {
                            part.setUnalignedRecords(MemoryRecords.readableRecords(slice.buffer()));
                        }
                    }));
        }
        var cache = new ObjectSerializationCache();
        ByteBuffer buffer = ByteBuffer.allocate(data.size(cache, data.highestSupportedVersion()));
        data.write(new ByteBufferAccessor(buffer), cache, data.highestSupportedVersion());
        return Bytes.of(buffer.array());
    }

    int bytes() {
        return HEADER_BYTES + body.size();
    }

    String title() {
        return type.name + (isRequest ? " #" : "Response #") + call;
    }

    /**
     * Shows all fields, because trials are compared by this text. Of the records it shows only the size: the first
     * one of an epoch lists the leader's voters in an order that differs between JVMs.
     */
    @Override
    public String toString() {
        return title() + " " + decode();
    }
}
