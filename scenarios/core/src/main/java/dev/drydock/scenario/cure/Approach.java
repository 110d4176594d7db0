package dev.drydock.scenario.cure;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** How a change deals with a failure, the best first. */
enum Approach {
    /** It removes the mechanism, so it does not depend on how long something takes. */
    REMOVES("budget", "caller.retries", "retries.elsewhere", "retries.on", "connections.idleTimeout"),
    TUNES,
    /** No configuration has it: the program must change. */
    REWRITES("holdsCore", "callOrder", "fanOut.cancel");

    private final String keys;

    Approach(String... ends) {
        this.keys = ".*\\.(" + String.join("|", ends) + ")";
    }

    static Approach of(String key) {
        return Stream.of(values())
                .filter(each -> key.matches(each.keys))
                .findFirst()
                .orElse(TUNES);
    }

    /** Returns the worst among arguments for {@code --set}. */
    static Approach of(List<String> set) {
        return set.stream()
                .map(setting -> of(setting.split("=", 2)[0]))
                .max(Comparator.naturalOrder())
                .orElse(TUNES);
    }
}
