package dev.drydock.sim.workload;

import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.Zipf;

/** Picks keys; key 0 is the most popular, or the one that all clients share. */
final class KeyPicker {
    /** Means the key that only the requesting process uses. */
    static final int OWN = -1;

    private final KeySpec spec;
    private final Zipf zipf;
    private final KeyTexts names = new KeyTexts();

    KeyPicker(KeySpec spec) {
        this.spec = spec;
        this.zipf = spec instanceof KeySpec.Zipf law ? new Zipf(law.count(), law.exponent()) : null;
    }

    /** Returns the key of the next operation, or {@link #OWN}. */
    int pick(RandomStream random) {
        return switch (spec) {
            case KeySpec.Uniform uniform -> random.nextInt(uniform.count());
            case KeySpec.Zipf law -> zipf.sample(random);
            case KeySpec.Conflicts conflicts -> random.nextDouble() < conflicts.share() ? 0 : OWN;
        };
    }

    /** Returns the number of a picked key for a process. */
    static int resolve(int picked, int process) {
        return picked == OWN ? process + 1 : picked;
    }

    String name(int key) {
        String name = names.get(key);
        if (name == null) {
            name = "k" + key;
            names.put(key, name);
        }
        return name;
    }
}
