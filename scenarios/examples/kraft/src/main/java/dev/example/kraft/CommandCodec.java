package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.Packer;
import dev.drydock.protocol.Unpacker;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Readable;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.server.common.serialization.RecordSerde;

/** Turns commands into the records of the log. To KRaft, they and the snapshots' records are only bytes. */
final class CommandCodec implements RecordSerde<Bytes> {
    static Bytes encode(KeyValueCommand command) {
        Packer packer = switch (command) {
            case KeyValueCommand.Get get -> new Packer().text("get").text(get.key());
            case KeyValueCommand.Put put ->
                new Packer().text("put").text(put.key()).text(put.value());
            case KeyValueCommand.Cas cas ->
                new Packer().text("cas").text(cas.key()).text(cas.expected()).text(cas.value());
        };
        return packer.packed();
    }

    static KeyValueCommand decode(Bytes record) {
        var in = new Unpacker(record);
        return switch (in.text()) {
            case "get" -> new KeyValueCommand.Get(in.text());
            case "put" -> new KeyValueCommand.Put(in.text(), in.text());
            default -> new KeyValueCommand.Cas(in.text(), in.text(), in.text());
        };
    }

    @Override
    public int recordSize(Bytes record, ObjectSerializationCache cache) {
        return record.size();
    }

    @Override
    public void write(Bytes record, ObjectSerializationCache cache, Writable out) {
        out.writeByteArray(record.toArray());
    }

    @Override
    public Bytes read(Readable in, int size) {
        return Bytes.of(in.readArray(size));
    }
}
