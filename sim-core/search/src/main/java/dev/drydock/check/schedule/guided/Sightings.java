package dev.drydock.check.schedule.guided;

import dev.drydock.protocol.Display;
import dev.drydock.protocol.Message;
import java.util.ArrayList;
import java.util.List;

/** The signatures that the new events of a guided schedule reach. */
final class Sightings {
    /** How much of a state a signature keeps; each level has its own {@link Archive}. */
    enum Level {
        STEP,
        COARSE,
        FINE
    }

    /**
     * A signature that was reached after some events.
     *
     * @param length the number of these events
     * @param price their number plus the milliseconds that have passed, since the closest races are the quickest ones
     */
    record Sighting(Level level, long signature, int length, long price) {}

    final List<Sighting> all = new ArrayList<>();

    private final Driver<?, ?> driver;
    private final Signatures<?, ?> signatures;
    private boolean stepped;

    <S, M extends Message> Sightings(Driver<S, M> driver, Display<S, M> display) {
        this.driver = driver;
        signatures = new Signatures<>(driver.group, driver.observer, display);
    }

    /** Records the signature of the latest event, in which a node took a step. */
    void step(long signature) {
        stepped = true;
        add(Level.STEP, signature);
    }

    /** Records the signatures of the present state. */
    void look() {
        if (stepped) {
            stepped = false;
            signatures.update();
            add(Level.COARSE, signatures.coarse());
            add(Level.FINE, signatures.fine());
        }
    }

    private void add(Level level, long signature) {
        int length = driver.events.size();
        all.add(new Sighting(level, signature, length, length + driver.group.nowNanos() / 1_000_000));
    }
}
