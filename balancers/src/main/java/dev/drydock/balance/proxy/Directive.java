package dev.drydock.balance.proxy;

import java.util.Optional;

/**
 * One setting of a proxy.
 *
 * @param name what the proxy calls it; in YAML, its path with dots
 * @param key its path in a service, such as {@code caller.timeout}
 * @param byDefault what applies if the file leaves it out, as a scenario writes it
 * @param example a value for hints, as a scenario writes it
 * @param form how it is written in the proxy's file, with {@code %s} for the value, or else only for the example;
 *     {@code +} separates lines; empty if it is never written
 * @param note what a hint adds; may be empty
 */
public record Directive(
        String name, String key, Unit unit, Optional<String> byDefault, String example, String form, String note) {
    /** Returns a proxy's value as a scenario writes it; empty if it is no value of the unit. */
    public Optional<String> read(String theirs) {
        return unit.read(theirs);
    }

    /** Returns the line that gives the key this value; empty if there is none. */
    public Optional<String> line(String ours) {
        if (!form.contains("%s")) {
            return Optional.of(form).filter(any -> !form.isEmpty() && ours.equals(example));
        }
        return unit.write(ours).map(value -> form.replace("%s", value));
    }
}
