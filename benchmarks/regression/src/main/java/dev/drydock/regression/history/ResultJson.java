package dev.drydock.regression.history;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.Nulls;
import dev.drydock.record.Json;
import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts results to and from lines of JSON. Unknown keys are ignored, and only the benchmark, the verdict and the
 * builds are mandatory, so that later versions can add keys and older files remain readable.
 */
public final class ResultJson {
    static final String INTERVAL = "Lower and upper end.";
    static final String CLOCK = "CPU time, or wall time.";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .changeDefaultNullHandling(usual -> usual.withContentNulls(Nulls.SKIP))
            .build();

    private ResultJson() {}

    /** A line of a result file, and of the output. Jackson writes and reads it, and leaves out what is null. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Json(
            name = "benchmark",
            value = "A benchmark in two builds, one line of output each. Changes are shares: 0.11 is 11 % slower.")
    public record Line(
            String benchmark,
            @Json("JMH's mode.") String mode,
            SortedMap<String, String> params,

            @Json(
                    value = "Of the score and its parts together; see drydock bench --help.",
                    oneOf = {"slower", "faster", "no difference", "unclear", "other work", "not checked"})
            String verdict,

            @Json(omitEmpty = true) Double change,
            @Json(value = INTERVAL, omitEmpty = true) List<Double> interval,

            @Json(value = "Level of the interval.", omitEmpty = true)
            Double level,

            @Json(value = "Smaller differences are ignored.", omitEmpty = true)
            Double margin,

            @Json(
                    value = CLOCK,
                    oneOf = {"cpu", "wall"},
                    omitEmpty = true)
            String clock,

            @Json(value = "Pairs of processes.", omitEmpty = true)
            Integer pairs,

            @Json(value = "Change in each pair.", omitEmpty = true)
            List<Double> pairValues,

            @Json(value = "Further pairs that would probably decide; 0 once decided.", omitEmpty = true)
            Integer morePairs,

            @Json(value = "The result by the other clock, if it differs.", omitEmpty = true)
            Other otherClock,

            @Json(
                    value = "The result of a typical turn, if change is that of the totals of all turns.",
                    omitEmpty = true)
            Other typical,

            @Json(value = "The verdict about change alone, with parts or other work.", omitEmpty = true)
            String scoreVerdict,

            @Json(value = "The methods of a group, and p99 of sampled times.", omitEmpty = true)
            SortedMap<String, Other> parts,

            @Json("How long it took.") Double seconds,

            @Json(value = "Allocated bytes of an operation.", omitEmpty = true)
            Sides bytes,

            @Json(value = "Other exact counts of an operation.", omitEmpty = true)
            SortedMap<String, Sides> counts,

            @Json(value = "Counts that are exact in the newer build alone.", omitEmpty = true)
            SortedMap<String, Double> onlyNew,

            @Json("The older build.") String old,

            @Json(name = "new", value = "The newer build.") @JsonProperty("new")
            String newer,

            @Json("When, in UTC.") String at,
            String machine,

            @Json(value = "Checksum of the files in the newer build, by which a retry recognises it.", omitEmpty = true)
            String newFiles,

            @Json(value = "JMH's flags that change what is measured.", omitEmpty = true)
            String flags) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Json(name = "further", value = "Another result of the same pairs.")
    record Other(
            @Json(
                    value = CLOCK,
                    oneOf = {"cpu", "wall"})
            String clock,

            String verdict,
            double change,
            @Json(INTERVAL) List<Double> interval,
            double level,
            List<Double> pairValues,
            int morePairs,
            @Json(omitEmpty = true) Double margin) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Json(name = "sides", value = "A count in both builds.")
    record Sides(
            double old,
            @Json(name = "new") @JsonProperty("new") double newer,

            @Json(value = "True if bytes vary between turns or forks, so that these are means.", omitEmpty = true)
            Boolean mean,

            @Json(value = "Share by which forks differ.", omitEmpty = true)
            Double scatter,

            @Json(value = "True if the forks do not confirm the difference.", omitEmpty = true)
            Boolean chance,

            @Json(value = "Bytes of the new build's forks, if they differ.", omitEmpty = true)
            List<Double> forks,

            @Json(value = "True for bytes since 0.6.0; earlier ones include JMH's own.", omitEmpty = true)
            Boolean withoutJmh) {
        Count count(boolean bytes) {
            return new Count(
                    old,
                    newer,
                    Boolean.TRUE.equals(mean),
                    orZero(scatter),
                    Boolean.TRUE.equals(chance),
                    forks == null
                            ? List.of()
                            : forks.stream().filter(Objects::nonNull).toList(),
                    bytes && !Boolean.TRUE.equals(withoutJmh));
        }
    }

    /** Returns the line, without a line break. */
    public static String write(ComparedBenchmark result) {
        Optional<Change> time = result.time();
        SortedMap<String, Sides> counts = new TreeMap<>();
        result.counts()
                .forEach((name, count) -> counts.put(
                        name,
                        new Sides(
                                count.before(),
                                count.after(),
                                count.mean() ? true : null,
                                count.scatter() > 0 ? rounded(count.scatter()) : null,
                                count.chance() ? true : null,
                                count.forks().isEmpty()
                                        ? null
                                        : count.forks().stream()
                                                .map(bytes -> Math.rint(bytes * 100) / 100)
                                                .toList(),
                                (name.equals(AllocatedBytes.NAME) && !count.withJmh()) ? true : null)));
        Sides bytes = counts.remove(AllocatedBytes.NAME);
        SortedMap<String, Other> parts = new TreeMap<>();
        result.parts().forEach((name, change) -> parts.put(name, other(change, change.margin())));
        return MAPPER.writeValueAsString(new Line(
                result.benchmark().name(),
                result.benchmark().mode(),
                result.benchmark().params(),
                word(result.verdict()),
                time.map(change -> rounded(change.value())).orElse(null),
                time.map(ResultJson::interval).orElse(null),
                time.map(Change::level).orElse(null),
                time.map(Change::margin).orElse(null),
                time.map(Change::clock).orElse(null),
                time.isPresent() || result.pairs() > 0 ? result.pairs() : null,
                time.map(ResultJson::pairs).orElse(null),
                time.map(Change::morePairs).orElse(null),
                result.otherClock().map(ResultJson::other).orElse(null),
                result.typical().map(ResultJson::other).orElse(null),
                time.filter(change -> !parts.isEmpty() || change.verdict() != result.verdict())
                        .map(change -> word(change.verdict()))
                        .orElse(null),
                parts.isEmpty() ? null : parts,
                Math.rint(result.seconds() * 10) / 10,
                bytes,
                counts.isEmpty() ? null : counts,
                result.onlyNew().isEmpty() ? null : result.onlyNew(),
                result.oldBuild(),
                result.newBuild(),
                result.at(),
                result.machine(),
                result.newFiles().isEmpty() ? null : result.newFiles(),
                result.flags().isEmpty() ? null : result.flags()));
    }

    private static Other other(Change change) {
        return other(change, null);
    }

    /** @param margin null for that of the score */
    private static Other other(Change change, Double margin) {
        return new Other(
                change.clock(),
                word(change.verdict()),
                rounded(change.value()),
                interval(change),
                change.level(),
                pairs(change),
                change.morePairs(),
                margin);
    }

    private static List<Double> interval(Change change) {
        return List.of(rounded(change.low()), rounded(change.high()));
    }

    private static List<Double> pairs(Change change) {
        return change.pairs().stream().map(ResultJson::rounded).toList();
    }

    /** Rounds far below the accuracy of a measurement: to a millionth, or to six digits of a far shorter time. */
    private static double rounded(double share) {
        double scale = 1e6;
        while (scale < 1e15 && (1 + share) * scale < 1e5) {
            scale *= 10;
        }
        return Math.rint(share * scale) / scale;
    }

    /**
     * Parses a line.
     *
     * @throws IllegalArgumentException if it is not a result
     */
    public static ComparedBenchmark read(String text) {
        Line line;
        try {
            line = MAPPER.readValue(text, Line.class);
        } catch (JacksonException damaged) {
            throw new IllegalArgumentException("not a complete line of JSON", damaged);
        }
        if (line == null || line.benchmark == null || line.old == null || line.newer == null) {
            throw new IllegalArgumentException("a result must have the keys benchmark, verdict, old and new");
        }
        BuildVerdict verdict = verdict(line.verdict);
        Optional<Change> time = Optional.ofNullable(line.change)
                .map(change -> change(
                        line.scoreVerdict == null ? verdict : verdict(line.scoreVerdict),
                        line.clock,
                        change,
                        line.interval,
                        orZero(line.level),
                        orZero(line.margin),
                        line.pairValues,
                        line.morePairs == null ? 0 : line.morePairs));
        Optional<Change> other = Optional.ofNullable(line.otherClock).map(each -> change(each, line));
        SortedMap<String, Change> parts = new TreeMap<>();
        orNone(line.parts).forEach((name, each) -> parts.put(name, change(each, line)));
        return new ComparedBenchmark(
                new Benchmark(line.benchmark, orEmpty(line.mode), orNone(line.params)),
                verdict,
                time,
                other,
                counts(line),
                line.old,
                line.newer,
                orZero(line.seconds),
                orEmpty(line.at),
                orEmpty(line.machine),
                Optional.ofNullable(line.typical).map(each -> change(each, line)),
                parts,
                orEmpty(line.newFiles),
                time.isPresent() || line.pairs == null ? 0 : line.pairs,
                orNone(line.onlyNew),
                orEmpty(line.flags));
    }

    private static Change change(Other other, Line line) {
        return change(
                verdict(other.verdict),
                other.clock,
                other.change,
                other.interval,
                other.level,
                orZero(other.margin == null ? line.margin : other.margin),
                other.pairValues,
                other.morePairs);
    }

    private static Change change(
            BuildVerdict verdict,
            String clock,
            double value,
            List<Double> interval,
            double level,
            double margin,
            List<Double> pairs,
            int morePairs) {
        boolean whole = interval != null && interval.size() == 2;
        return new Change(
                verdict,
                orEmpty(clock),
                value,
                whole ? interval.getFirst() : value,
                whole ? interval.getLast() : value,
                level,
                margin,
                pairs == null ? List.of() : pairs,
                morePairs);
    }

    private static SortedMap<String, Count> counts(Line line) {
        SortedMap<String, Count> counts = new TreeMap<>();
        orNone(line.counts).forEach((name, sides) -> counts.put(name, sides.count(false)));
        if (line.bytes != null) {
            counts.put(AllocatedBytes.NAME, line.bytes.count(true));
        }
        return counts;
    }

    /** Text of a verdict in results, such as {@code no difference}. */
    public static String word(BuildVerdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static BuildVerdict verdict(String word) {
        for (BuildVerdict verdict : BuildVerdict.values()) {
            if (word(verdict).equals(word)) {
                return verdict;
            }
        }
        throw new IllegalArgumentException("there is no verdict " + word);
    }

    private static double orZero(Double number) {
        return number == null ? 0 : number;
    }

    private static String orEmpty(String text) {
        return text == null ? "" : text;
    }

    private static <V> SortedMap<String, V> orNone(SortedMap<String, V> map) {
        return map == null ? Collections.emptySortedMap() : map;
    }
}
