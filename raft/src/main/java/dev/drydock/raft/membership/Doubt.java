package dev.drydock.raft.membership;

import dev.drydock.protocol.NodeId;
import java.util.OptionalLong;

/**
 * Indicates that a node's journal was corrupt, so that it may have forgotten votes and entries that others rely on.
 *
 * @param mark the node's own mark for this corruption, different for each: a nonce, drawn at the start that found
 *     the corruption; empty until the nonce has arrived
 */
public record Doubt(OptionalLong mark) {
    /** A doubt that has no mark yet. */
    public static final Doubt UNMARKED = new Doubt(OptionalLong.empty());

    /** Returns a doubt with this mark. */
    public static Doubt marked(long mark) {
        return new Doubt(OptionalLong.of(mark));
    }

    /** Whether the configuration records that the node was demoted because of this corruption. */
    public boolean isAnsweredBy(Configuration configuration, NodeId node) {
        return mark.isPresent() && mark.equals(configuration.mark(node));
    }
}
