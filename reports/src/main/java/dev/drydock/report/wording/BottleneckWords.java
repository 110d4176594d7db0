package dev.drydock.report.wording;

import dev.drydock.record.NodeResource;
import dev.drydock.verdict.Bottleneck;
import dev.drydock.verdict.Peak;
import java.util.Optional;

/** Names what limits a group. */
public final class BottleneckWords {
    private BottleneckWords() {}

    /** Returns words such as {@code the leader's CPU, 98 %} or {@code too few clients}. */
    public static String label(Bottleneck limit) {
        return name(limit) + (limit.isSaturated() ? ", " + Math.round(100 * limit.utilisation()) + " %" : "");
    }

    /** Returns those words without the utilisation. */
    public static String name(Bottleneck limit) {
        return switch (limit.kind()) {
            case SHARED_CORES -> "the shared cores";
            case PROCESSOR -> owned(limit.who(), "CPU");
            case CARD -> owned(limit.who(), "network interface");
            case LINK -> limit.who().equals(NodeResource.LEADER) ? "one of the leader's links" : "a link";
            case DISK -> owned(limit.who(), "disk");
            case WINDOW -> "the leader's window";
            case CLIENTS -> "too few clients";
            case LOAD -> "the offered load";
            case OTHER -> "no node saturated";
        };
    }

    private static String owned(String who, String resource) {
        return switch (who) {
            case NodeResource.LEADER -> "the leader's " + resource;
            case NodeResource.FOLLOWER -> "a follower's " + resource;
            case NodeResource.CRITICAL -> "a node's " + resource;
            case Bottleneck.SEVERAL -> "the " + resource + " on several nodes";
            default -> who + "'s " + resource;
        };
    }

    /** Names what limits a curve; empty if the run has not recorded that. */
    public static Optional<String> ofCurve(Peak peak) {
        return Bottleneck.of(peak.limited()).map(BottleneckWords::label);
    }
}
