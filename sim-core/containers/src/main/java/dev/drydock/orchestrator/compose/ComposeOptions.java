package dev.drydock.orchestrator.compose;

import dev.drydock.protocol.About;
import dev.drydock.protocol.Bounds;
import dev.drydock.protocol.Range;
import java.time.Duration;

/** Options of Compose. */
public record ComposeOptions(
        @About("Interval at which it checks whether the dependencies of a service are healthy or completed.")
        @Range(above = 0)
        Duration asksEvery) {
    public static final ComposeOptions DEFAULT = new ComposeOptions(Duration.ofMillis(500));

    /**
     * Requires a positive interval, because checks would otherwise repeat at the same instant.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public ComposeOptions {
        Bounds.check(ComposeOptions.class, asksEvery);
    }
}
