package dev.drydock.scenario;

import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;

/**
 * When a container is ready. Empty parts keep the value of the revision before, or the default.
 *
 * @param after time from the start of its process until it can serve requests
 * @param needs as in {@link dev.drydock.sim.container.Behaviour}
 */
public record ReadyValues(Optional<Distribution> after, Optional<List<String>> needs) {}
