package dev.drydock.course.grade;

import dev.drydock.check.schedule.guided.Fault;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.OneOrMoreForm;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The keys of {@code search}, {@code random} and {@code stress} in a rubric. */
final class SearchKeys {
    private static final int STATES = 1_000_000;

    /** A search that its depth ends is not complete. */
    private static final Set<Bound> BOUNDS = EnumSet.complementOf(EnumSet.of(Bound.MEMBERS, Bound.DEPTH));

    private static final Map<Switch, String> SWITCHES = new EnumMap<>(
            Map.of(Switch.SLOW_DISKS, "slowDisks", Switch.PROGRESS, "progress", Switch.ONE_CLIENT, "oneClient"));

    static final Form<List<Integer>> MEMBERS = new OneOrMoreForm<>(bound(Bound.MEMBERS));
    static final Form<Method.Complete> COMPLETE = complete();

    private SearchKeys() {}

    private static Form<Integer> bound(Bound bound) {
        return Forms.TEXT.as(
                text -> {
                    if (!text.matches("any|-?[0-9]{1,9}")) {
                        throw new InputException("must be a whole number, not '" + text + "'");
                    }
                    int value = text.equals("any") ? SearchBounds.ANY : Integer.parseInt(text);
                    return SearchBounds.DEFAULTS.with(bound, value).get(bound);
                },
                String::valueOf);
    }

    private static Form<Method.Complete> complete() {
        Keys<Method.Complete> keys = new Keys<>("a map of bounds, such as { writes: 1, timeouts: 2 }");
        keys.key("members", MEMBERS, List.of()).key("states", Forms.count(1), STATES);
        BOUNDS.forEach(bound -> keys.optional(bound.word(), bound(bound)));
        SWITCHES.values().forEach(name -> keys.optional(name, Forms.FLAG));
        return keys.build(map -> new Method.Complete(map.the("members"), usual -> over(usual, map), map.the("states")));
    }

    private static SearchBounds over(SearchBounds usual, MapOf given) {
        SearchBounds bounds = usual;
        for (Bound bound : BOUNDS) {
            bounds = bounds.with(bound, given.<Integer>maybe(bound.word()).orElse(usual.get(bound)));
        }
        for (Switch which : SWITCHES.keySet()) {
            bounds =
                    bounds.with(which, given.<Boolean>maybe(SWITCHES.get(which)).orElse(usual.has(which)));
        }
        return bounds;
    }

    static Form<Method.Sampled> sampled(boolean isStress) {
        return new Keys<Method.Sampled>("a map such as { schedules: 500 }")
                .required("schedules", Forms.count(1), "The number of schedules for each size of group.")
                .key("members", MEMBERS, List.of())
                .key("without", new ListForm<>(Forms.constant("a fault", Fault.class), true), List.of())
                .key("progress", Forms.FLAG, false)
                .key("keys", Forms.count(1), Limits.FITTING_KEYS)
                .key("cas", Forms.FLAG, true)
                .build(map -> new Method.Sampled(
                        isStress,
                        map.the("members"),
                        map.the("schedules"),
                        map.the("without"),
                        map.the("progress"),
                        map.the("keys"),
                        map.the("cas")));
    }
}
