package dev.drydock.scenario.search;

import dev.drydock.protocol.InputException;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.SearchRecord;
import dev.drydock.scenario.EntryMeasures;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.scenario.Scenario;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a search looks for.
 *
 * @param conditions each as in {@code expect}; at least one
 * @param range such as {@code 10%..90%}; empty to take it from the scenario
 */
public record Goal(List<String> conditions, String key, String range) {
    public Goal {
        conditions = conditions.stream().map(String::strip).distinct().toList();
    }

    /**
     * Reads the values of {@code --find} and {@code --over}.
     *
     * @param over {@code KEY} or {@code KEY=FROM..TO}
     */
    public static Goal of(List<String> conditions, String over) {
        String[] parts = over.split("=", 2);
        Goal goal = new Goal(conditions, parts[0].strip(), parts.length > 1 ? parts[1].strip() : "");
        if (goal.key().isEmpty()
                || (parts.length > 1 && (goal.ends().size() != 2 || goal.ends().contains("")))) {
            throw new InputException("--over must be a key, with or without a range, such as"
                    + " workload.arrivals.poisson=100/s..5000/s, not '" + over + "'");
        }
        return goal;
    }

    /** Returns what a recorded search looked for. */
    public static Goal of(SearchRecord search) {
        return new Goal(search.conditions(), search.key(), search.range());
    }

    /** Returns the ends of the range as they are written; none without one. */
    List<String> ends() {
        return range.isEmpty()
                ? List.of()
                : Stream.of(range.split("\\.\\.", -1)).map(String::strip).toList();
    }

    /** Returns the value of {@code --over}. */
    public String over() {
        return range.isEmpty() ? key : key + "=" + range;
    }

    /**
     * Parses the conditions for a scenario.
     *
     * @throws InputException if one is invalid, or cannot be searched for
     */
    List<Expect> expects(Scenario scenario, MeasureCatalogue measures) {
        EntryMeasures entry = new EntryMeasures(scenario.services(), measures);
        return conditions.stream()
                .map(text -> entry.plain(parse(text, measures)))
                .toList();
    }

    private static Expect parse(String text, MeasureCatalogue measures) {
        Expect expect;
        try {
            expect = ExpectParser.parse(text, measures);
        } catch (IllegalArgumentException wrong) {
            throw new InputException("--find: " + wrong.getMessage(), wrong);
        }
        if (expect instanceof Expect.With with) {
            throw new InputException("--find must apply to all variants: remove 'with " + with.settings()
                    + "', and choose the variants with --set");
        }
        if (expect instanceof Expect.Either either) {
            throw new InputException("--find needs a condition that can be broken, but '" + text
                    + "' always holds; write '" + either.check() + "'");
        }
        return expect;
    }
}
