package dev.drydock.report.wording;

import dev.drydock.record.NodeResource;
import dev.drydock.verdict.Bottleneck;
import dev.drydock.verdict.Peak;
import java.util.Optional;

/** Names what limits a group. */
public final class BottleneckWords {
    private BottleneckWords() {}

    /** Returns words such as {@code the leader's processor, 98 %} or {@code too few clients}. */
    public static String label(Bottleneck limit) {
        return name(limit) + (limit.isSaturated() ? ", " + Math.round(100 * limit.utilisation()) + " %" : "");
    }

    /** Returns those words without the utilisation. */
    public static String name(Bottleneck limit) {
        return switch (limit.kind()) {
            case SHARED_CORES -> "the shared cores";
            case PROCESSOR -> owned(limit.who(), "processor");
            case CARD -> owned(limit.who(), "network card");
            case LINK -> limit.who().equals(NodeResource.LEADER) ? "a link of the leader" : "a link";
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
            case Bottleneck.SEVERAL -> "several nodes' " + resource + "s";
            default -> who + "'s " + resource;
        };
    }

    /** Names what limits a curve; empty if the run has not recorded that. */
    public static Optional<String> ofCurve(Peak peak) {
        return Bottleneck.of(peak.limited()).map(BottleneckWords::label);
    }
}
