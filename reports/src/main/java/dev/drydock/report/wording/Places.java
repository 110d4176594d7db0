package dev.drydock.report.wording;

import dev.drydock.record.Circumstance;
import dev.drydock.record.FaultBand;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.RunRecord;
import dev.drydock.record.RunSetup;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds where the nodes of a group are, so that reports can name places. */
public final class Places {

    private static final Pattern NODE = Pattern.compile("\\bn\\d+\\b");

    private Places() {}

    /** Returns the place of each node by the node's name; empty if they are all in one place. */
    public static SortedMap<String, String> of(RunRecord run) {
        return of(run.setup());
    }

    /** Like the other method, before there is a record. */
    public static SortedMap<String, String> of(RunSetup setup) {
        SortedMap<String, String> places = new TreeMap<>();
        if (setup.group() != null) {
            List<String> names =
                    setup.group().places().stream().map(Places::readable).toList();
            if (names.stream().distinct().count() > 1) {
                for (int i = 0; i < names.size(); i++) {
                    places.put("n" + (i + 1), names.get(i));
                }
                if (setup.circumstances().containsKey(Circumstance.NODE_ZERO)) {
                    places.put(NodeNaming.N0, names.getLast());
                }
            }
        }
        return places;
    }

    /** Returns the run with places in the results of its expectations and checks. */
    public static RunRecord in(RunRecord run) {
        SortedMap<String, String> places = of(run);
        return places.isEmpty()
                ? run
                : run.withVariants(run.variants().stream()
                        .map(variant -> variant.reworded(detail -> named(places, detail)))
                        .toList());
    }

    /** Adds its place to each node in a text: {@code n3} becomes {@code n3 London}. */
    public static String named(SortedMap<String, String> places, String text) {
        return places.isEmpty()
                ? text
                : NODE.matcher(text)
                        .replaceAll(node -> Matcher.quoteReplacement(
                                places.containsKey(node.group())
                                        ? node.group() + " " + places.get(node.group())
                                        : node.group()));
    }

    /** Adds places to what faults hit: {@code crash n3} becomes {@code crash n3 London}. */
    public static List<FaultBand> named(SortedMap<String, String> places, List<FaultBand> faults) {
        return faults.stream()
                .map(fault -> new FaultBand(
                        named(places, fault.what()), fault.fromNanos(), fault.untilNanos(), fault.disruption()))
                .toList();
    }

    /** Capitalises plain words, such as the names of cities; names such as {@code us-east/a} stay as they are. */
    private static String readable(String name) {
        return name.matches("[a-z]+") ? Character.toUpperCase(name.charAt(0)) + name.substring(1) : name;
    }
}
