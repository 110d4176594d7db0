package dev.drydock.sim.workload;

import dev.drydock.record.Action;
import java.util.Optional;

/** Turns draws into operations, with the last known values for compare-and-set. */
final class OperationSource {
    private final OperationDraws draws;
    private final KeyPicker keys;
    private final RegisterValues values;
    /** The last values that clients saw; compare-and-set operations expect them. */
    private final KeyTexts known;

    OperationSource(OperationDraws draws, KeyPicker keys, KeyTexts known, RegisterValues values) {
        this.draws = draws;
        this.keys = keys;
        this.values = values;
        this.known = known;
    }

    /** Draws the next operation of a process. */
    void draw(ClientProcess process) {
        draws.next();
        give(process, draws.kind(), draws.key());
    }

    /** Sets the next operation of a process. */
    void give(ClientProcess process, OperationKind kind, int picked) {
        int key = KeyPicker.resolve(picked, process.number());
        String name = keys.name(key);
        process.key = key;
        process.action = switch (kind) {
            case READ -> new Action.Read(name, Optional.empty());
            case WRITE -> new Action.Write(name, values.written(process));
            case CAS -> new Action.Cas(name, values.expected(known.get(key)), values.written(process));
        };
    }

    /** Draws whether the next operation is a read, for a workload without keys. */
    boolean drawsRead() {
        draws.next();
        return draws.kind() == OperationKind.READ;
    }

    /** Records the last known value of a key. */
    void learn(int key, String value) {
        known.put(key, value);
    }
}
