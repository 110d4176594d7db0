package dev.drydock.cli.explore;

import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says what a search covers, and what it does not.
 *
 * @param administrable whether the protocol could change its members
 * @param hasTerms whether its nodes have reported terms or ballots
 */
record BoundsText(SearchBounds bounds, boolean administrable, boolean hasTerms) {
    private static final List<Bound> EVENTS = List.of(
            Bound.WRITES,
            Bound.READS,
            Bound.TIMEOUTS,
            Bound.CRASHES,
            Bound.CORRUPTIONS,
            Bound.DUPLICATES,
            Bound.RETRIES,
            Bound.CHANGES);

    String within() {
        List<String> parts = new ArrayList<>(List.of(counted(Bound.MEMBERS)));
        Stream.concat(Stream.of(Bound.SPARES), EVENTS.stream())
                .filter(bound -> bounds.get(bound) > 0)
                .forEach(bound -> parts.add(counted(bound)));
        if (bounds.get(Bound.TERMS) != SearchBounds.ANY) {
            parts.add("terms up to " + bounds.get(Bound.TERMS) + (hasTerms ? "" : " (no effect: none is reported)"));
        }
        if (bounds.has(Switch.SLOW_DISKS)) {
            parts.add("slow disks");
        }
        return String.join(", ", parts) + "; any loss, delay and order of messages";
    }

    private String counted(Bound bound) {
        String one = switch (bound) {
            case CRASHES -> "crash";
            case RETRIES -> "retry";
            default -> bound.word().substring(0, bound.word().length() - 1);
        };
        int count = bounds.get(bound);
        return count == SearchBounds.ANY ? "any " + bound.word() : CountText.grouped(count, one, bound.word());
    }

    /** Returns the kinds of events that the search does not have, by the names of their options. */
    List<String> leftOut() {
        List<String> parts = new ArrayList<>();
        EVENTS.stream()
                .filter(bound -> bounds.get(bound) == 0 && (administrable || bound != Bound.CHANGES))
                .forEach(bound -> parts.add(bound.word()));
        if (!bounds.has(Switch.SLOW_DISKS)) {
            parts.add("slow disks");
        }
        parts.add("clocks");
        if (bounds.get(Bound.WRITES) > 0 && !bounds.has(Switch.PROGRESS)) {
            parts.add("durability (a lost write shows only in a later read or write)");
        }
        return parts;
    }
}
