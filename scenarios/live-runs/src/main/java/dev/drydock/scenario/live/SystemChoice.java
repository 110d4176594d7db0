package dev.drydock.scenario.live;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.proxy.Proxies;
import dev.drydock.live.proxy.ProxySystem;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.live.system.Systems;
import dev.drydock.protocol.InputException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The real system that takes the place of Drydock's nodes or balancers in a live run.
 *
 * @param name such as {@code etcd}
 * @param image that has its program; empty for the program that is installed on this machine
 * @param options of the system that a scenario has no keys for
 * @param plugins finds further systems
 * @param ownNetworks true if each process has a network of its own, as in containers
 */
public record SystemChoice(
        String name, Optional<String> image, Map<String, String> options, ClassLoader plugins, boolean ownNetworks) {
    public SystemChoice {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /** Returns the names of all systems. */
    public List<String> names() {
        return Stream.concat(Systems.stores(plugins).keySet().stream(), Proxies.all(plugins).keySet().stream())
                .toList();
    }

    /** Returns the system if it is a store, which takes the place of a group. */
    public Optional<StoreSystem> store() {
        return Optional.ofNullable(Systems.stores(plugins).get(name));
    }

    /**
     * Returns a value for each option of a system.
     *
     * @param possible the values of each of its options, the default first
     * @throws InputException if another option or value was given
     */
    SortedMap<String, String> optionsOf(Map<String, List<String>> possible) {
        SortedMap<String, String> all = new TreeMap<>();
        possible.forEach((key, values) -> all.put(key, values.getFirst()));
        options.forEach((key, value) -> {
            if (!possible.containsKey(key)) {
                throw new InputException(name + " has no option '" + key + "': "
                        + (all.isEmpty()
                                ? "remove --system-option"
                                : "its options are " + String.join(", ", all.keySet())));
            } else if (!possible.get(key).contains(value)) {
                throw new InputException("the option " + key + " of " + name + " must be "
                        + String.join(" or ", possible.get(key)) + ", not '" + value + "'");
            }
            all.put(key, value);
        });
        return all;
    }

    /** Returns the system if it is a proxy. */
    Optional<ProxySystem> proxy() {
        return Optional.ofNullable(Proxies.all(plugins).get(name));
    }

    /** Returns a sentence with the image and the options; empty if neither was given. */
    Optional<String> note() {
        Stream<String> given = options.entrySet().stream().map(each -> "with " + each.getKey() + "=" + each.getValue());
        return Stream.concat(image.map(each -> "from the image " + each).stream(), given)
                .reduce((first, second) -> first + ", " + second)
                .map(details -> name + " ran " + details + ".");
    }

    /** Returns the files of the system: those in the image if one is named, else those on this machine. */
    Installation installation(Supplier<Installation> onThisMachine) {
        return image.map(reference -> Installation.inImage(name, reference)).orElseGet(onThisMachine);
    }
}
