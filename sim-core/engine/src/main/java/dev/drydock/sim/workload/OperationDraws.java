package dev.drydock.sim.workload;

import dev.drydock.sim.random.RandomStream;
import java.util.function.Function;

/**
 * Draws the operations of clients: the kind from one stream and the key from another, so that the draws do not depend
 * on the outcomes.
 */
final class OperationDraws {
    private final OperationMix mix;
    private final KeyPicker keys;
    private final RandomStream kinds;
    private final RandomStream choices;
    private int key;
    private OperationKind kind;

    OperationDraws(OperationMix mix, KeyPicker keys, RandomStream kinds, RandomStream choices) {
        this.mix = mix;
        this.keys = keys;
        this.kinds = kinds;
        this.choices = choices;
    }

    /** Returns the draws of a workload for these processes; see {@link Streams}. */
    static OperationDraws of(WorkloadSpec spec, KeyPicker keys, String whose, Function<String, RandomStream> streams) {
        return new OperationDraws(
                spec.operations(), keys, streams.apply(Streams.KINDS + whose), streams.apply(Streams.KEYS + whose));
    }

    /** Draws the next operation. */
    void next() {
        key = keys.pick(choices);
        double which = kinds.nextDouble();
        if (which < mix.read()) {
            kind = OperationKind.READ;
        } else if (which < mix.read() + mix.write() || mix.cas() == 0) {
            kind = OperationKind.WRITE;
        } else {
            kind = OperationKind.CAS;
        }
    }

    /** Returns the key of the operation drawn last, or {@link KeyPicker#OWN}. */
    int key() {
        return key;
    }

    OperationKind kind() {
        return kind;
    }
}
