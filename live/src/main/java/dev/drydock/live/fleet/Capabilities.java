package dev.drydock.live.fleet;

import java.util.List;

/**
 * Features of the engine and the kernel that live runs need.
 *
 * @param engine name and version, such as {@code Docker 20.10.24}
 * @param features tested features
 */
public record Capabilities(String engine, List<Feature> features) {
    public Capabilities {
        features = List.copyOf(features);
    }

    /** The features that are tested. */
    public enum Kind {
        PAUSE,
        DISCONNECT,
        PROCESSOR_LIMIT,
        MEMORY_LIMIT,
        DISK_THROTTLE,
        INTERNAL_NETWORK,
        SWARM
    }

    /**
     * The result of testing one feature.
     *
     * @param works true if it was tried and worked
     * @param detail what was observed
     */
    public record Feature(Kind kind, boolean works, String detail) {}
}
