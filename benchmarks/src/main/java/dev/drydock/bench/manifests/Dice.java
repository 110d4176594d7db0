package dev.drydock.bench.manifests;

import dev.drydock.sim.random.RandomStream;
import java.util.List;

/** The random choices of one generated case. */
final class Dice {
    private final RandomStream random;

    /** Seeds the choices with the name of the case. */
    Dice(String name) {
        this.random = new RandomStream(name.hashCode());
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Returns a number of this range, which includes both ends. */
    int between(int least, int most) {
        return least + random.nextInt(most - least + 1);
    }

    String pick(String... choices) {
        return pick(List.of(choices));
    }

    <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
