package dev.drydock.protocol;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The state machine that scenarios replicate: a map from keys to values, iterated in the order of its keys. */
public final class KeyValueStore implements StateMachine {
    private static final Result STORED = new KeyValueResult.Stored();

    /** Leaves room for keys and sessions within the 2 GiB that {@link Bytes} can have. */
    private static final long LARGEST_SNAPSHOT = 3L << 29;

    private final Map<String, String> values = new HashMap<>();

    /** {@inheritDoc} The command must be a {@link KeyValueCommand}. */
    @Override
    public Result apply(Command command) {
        return switch ((KeyValueCommand) command) {
            case KeyValueCommand.Get get -> read(get);
            case KeyValueCommand.Put put -> {
                values.put(put.key(), put.value());
                yield STORED;
            }
            case KeyValueCommand.Cas cas ->
                new KeyValueResult.Compared(values.replace(cas.key(), cas.expected(), cas.value()));
        };
    }

    @Override
    public Result read(Command command) {
        return new KeyValueResult.Found(Optional.ofNullable(values.get(((KeyValueCommand) command).key())));
    }

    /** {@inheritDoc} It is as large as with every {@link LargeValue} in full: zeros at its end make up the difference. */
    @Override
    public Bytes snapshot() {
        Packer packer = new Packer().number(values.size());
        long omitted = 0;
        for (Map.Entry<String, String> entry : new TreeMap<>(values).entrySet()) {
            String value = entry.getValue();
            packer.text(entry.getKey()).text(value);
            omitted += Packer.sizeOfText(LargeValue.size(value)) - Packer.sizeOfText(value.length());
        }
        if (omitted > LARGEST_SNAPSHOT) {
            throw new InputException("the values in a snapshot must add up to at most 1.5 GiB, but " + values.size()
                    + " keys hold more; lower workload.valueSize or the number of workload.keys");
        }
        return packer.packed().plusZeros((int) omitted);
    }

    @Override
    public void restore(Bytes snapshot) {
        Unpacker unpacker = new Unpacker(snapshot);
        values.clear();
        for (int left = unpacker.count(); left > 0; left--) {
            values.put(unpacker.text(), unpacker.text());
        }
    }

    @Override
    public void pack(Result result, Packer packer) {
        switch ((KeyValueResult) result) {
            case KeyValueResult.Stored stored -> packer.number(0);
            case KeyValueResult.Compared compared -> packer.number(compared.swapped() ? 2 : 1);
            case KeyValueResult.Found found -> {
                packer.number(found.value().isPresent() ? 4 : 3);
                found.value().ifPresent(packer::text);
            }
        }
    }

    @Override
    public Result unpack(Unpacker unpacker) {
        int kind = (int) unpacker.number();
        return switch (kind) {
            case 0 -> STORED;
            case 1, 2 -> new KeyValueResult.Compared(kind == 2);
            case 3 -> new KeyValueResult.Found(Optional.empty());
            case 4 -> new KeyValueResult.Found(Optional.of(unpacker.text()));
            default -> throw new IllegalArgumentException("unknown kind of key-value result: " + kind);
        };
    }
}
