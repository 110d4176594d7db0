package dev.drydock.sim.service.queue;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings of a real broker under the names that its users know, so that an error can lead from such a name to a key.
 *
 * @param comparedWith the {@linkplain dev.drydock.sim.service.spec.BrokerSpec#system system} to which the counterparts apply
 */
public record Vocabulary(String comparedWith, List<Setting> settings) {
    /** The key of a setting that is not modelled. */
    public static final String NO_KEY = "";

    /** For a broker whose settings are only known by their keys. */
    public static final Vocabulary EMPTY = new Vocabulary("", List.of());

    /**
     * One setting.
     *
     * @param key in scenario files, or {@link #NO_KEY}
     * @param example a value of the key, or why it is not modelled
     * @param counterpart what to do in the other system
     * @param spellings further names, separated by spaces
     */
    public record Setting(String key, String example, String counterpart, String spellings) {
        public boolean isModelled() {
            return !key.equals(NO_KEY);
        }

        private boolean isNamed(String name) {
            return Stream.concat(Stream.of(key), Stream.of(spellings.split(" ", -1)))
                    .anyMatch(each -> !each.isEmpty() && plain(each).equals(plain(name)));
        }
    }

    /** Finds a setting by any of its names, without regard to case, dots, hyphens and underscores. */
    public Optional<Setting> find(String name) {
        return settings.stream().filter(setting -> setting.isNamed(name)).findFirst();
    }

    /** Returns what takes the place of a setting in another system; empty if that is not known. */
    public Optional<String> counterpart(String name, String system) {
        return find(name).filter(any -> comparedWith.equals(system)).map(Setting::counterpart);
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[._-]", "");
    }
}
