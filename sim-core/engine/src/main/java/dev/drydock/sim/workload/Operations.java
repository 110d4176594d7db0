package dev.drydock.sim.workload;

/** A sequence of operations drawn beforehand. */
public final class Operations {
    /** In place of a key: the process's own key, whose number is one above the process's. */
    public static final int OWN = KeyPicker.OWN;

    private final OperationKind[] kinds;
    private final int[] keys;

    private Operations(int size) {
        kinds = new OperationKind[size];
        keys = new int[size];
    }

    static Operations draw(OperationDraws draws, int size) {
        Operations operations = new Operations(size);
        for (int i = 0; i < size; i++) {
            draws.next();
            operations.kinds[i] = draws.kind();
            operations.keys[i] = draws.key();
        }
        return operations;
    }

    /** Returns the number of operations. */
    public int size() {
        return kinds.length;
    }

    /** Returns the kind of an operation. */
    public OperationKind kind(int index) {
        return kinds[index];
    }

    /** Returns the number of the key of an operation, or {@link #OWN}; key 3 is called {@code k3}. */
    public int key(int index) {
        return keys[index];
    }
}
