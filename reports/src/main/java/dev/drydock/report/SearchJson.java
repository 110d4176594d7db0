package dev.drydock.report;

import dev.drydock.record.Json;
import dev.drydock.record.SearchRecord;
import java.util.List;
import java.util.Map;

/** A search for a boundary as JSON. */
@Json(name = "search", value = "The search for a boundary; the variants are the points that it tried.")
record SearchJson(
        @Json("As given with --find; all must hold.") List<String> conditions,
        @Json("The key that was searched.") String key,

        @Json("With which the interval of a boundary contains it, unless a condition is a check.")
        double confidence,

        @Json("Trials after which a point stays undecided.") int maxTrials,

        @Json("One for each combination of the other swept keys.")
        List<Series> series) {

    record Series(
            @Json("Values of the other swept keys.") Map<String, String> settings,
            SearchRecord.Result result,

            @Json("Ascending; exactly one if the result is boundary.")
            List<SearchRecord.Boundary> boundaries,

            @Json("Ascending.") List<SearchRecord.Point> points) {}

    static SearchJson of(SearchRecord search) {
        return new SearchJson(
                search.conditions(),
                search.key(),
                search.confidence(),
                search.maxTrials(),
                search.series().stream()
                        .map(each -> new Series(each.settings(), each.result(), each.boundaries(), each.points()))
                        .toList());
    }
}
