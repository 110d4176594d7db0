package dev.drydock.record;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The measures of the clients at one place: {@code from.dallas.write.p99} is {@code write.p99} of those at {@code dallas}.
 * Trials have them if clients are at 2 to {@value #MOST_PLACES} places.
 */
public final class PlaceMeasures {
    /** Ends a clause about lost operations. Their place goes before it. */
    public static final String GIVEN_UP = " were abandoned";

    /** The largest number of places that get measures. */
    public static final int MOST_PLACES = 32;

    /** The kinds of operations; {@code all} includes compare-and-sets. */
    public static final List<String> KINDS = List.of("all", "read", "write");

    /** The statistics of each kind. */
    public static final List<String> FIGURES = List.of("mean", "p50", "p90", "p99", "p999");

    public static final String FROM = "from.";
    private static final List<String> LOSSES = List.of(Measures.LOST_OPERATIONS, "lost.reads", "lost.writes");
    private static final List<String> PLAIN = Stream.concat(
                    KINDS.stream().flatMap(kind -> FIGURES.stream().map(figure -> kind + "." + figure)),
                    LOSSES.stream())
            .toList();

    private PlaceMeasures() {}

    /** Returns the names of the measures that each place has, such as {@code write.p99}. */
    public static List<String> plainNames() {
        return PLAIN;
    }

    /** Returns the name of the share of a kind of operations that were given up. */
    public static String lostOf(String kind) {
        return LOSSES.get(KINDS.indexOf(kind));
    }

    /** Returns the name of a measure for one place. */
    public static String name(String place, String plainName) {
        return FROM + place + "." + plainName;
    }

    /** Returns the place to which a measure belongs; empty for all other measures. */
    public static Optional<String> placeOf(String name) {
        if (!name.startsWith(FROM)) {
            return Optional.empty();
        }
        // Every plain name has two words.
        int dot = name.lastIndexOf('.', name.lastIndexOf('.') - 1);
        return dot > FROM.length() && PLAIN.contains(name.substring(dot + 1))
                ? Optional.of(name.substring(FROM.length(), dot))
                : Optional.empty();
    }

    /** Returns a name without its place, if it has one. */
    public static String plainName(String name) {
        return placeOf(name)
                .map(place -> name.substring(name(place, "").length()))
                .orElse(name);
    }

    /** Declares a measure for one place. */
    static Measure of(String place, Measure plain) {
        Traits all = plain.traits();
        String from = " from " + place;
        return new Measure(
                name(place, plain.name()),
                plain.unit(),
                plain.better(),
                "Clients at " + place + ": " + plain.about(),
                "",
                TraitsBuilder.builder(all)
                        .title(all.title() + "," + from)
                        .phrase(all.phrase() + from)
                        .clause(all.clause().replace(GIVEN_UP, from + GIVEN_UP))
                        .ifZero(all.ifZero().replace(GIVEN_UP, from + GIVEN_UP))
                        .leavesOut(all.leavesOut().isEmpty() ? "" : name(place, all.leavesOut()))
                        .group("Latency by place")
                        .rank(0)
                        .answerRank(0)
                        .tolerance(0)
                        .build());
    }
}
