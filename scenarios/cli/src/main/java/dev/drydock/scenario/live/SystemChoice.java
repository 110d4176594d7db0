package dev.drydock.scenario.live;

import dev.drydock.live.fleet.Installation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The real system that takes the place of Drydock's nodes or balancers in a live run.
 *
 * @param name such as {@code etcd}
 * @param image that has its program; empty for the program that is installed on this machine
 * @param options of the system that a scenario has no keys for
 */
public record SystemChoice(String name, Optional<String> image, Map<String, String> options) {
    public SystemChoice {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /** Returns the names of all systems. */
    public static List<String> names() {
        return List.of();
    }

    /** Returns the files of the system: those in the image if one is named, else those on this machine. */
    Installation installation(Supplier<Installation> onThisMachine) {
        return image.map(reference -> Installation.inImage(name, reference)).orElseGet(onThisMachine);
    }
}
