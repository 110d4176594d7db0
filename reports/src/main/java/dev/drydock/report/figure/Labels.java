package dev.drydock.report.figure;

import dev.drydock.record.FigureOptions;
import dev.drydock.record.FigureOptions.Axis;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.VariantWords;
import dev.drydock.verdict.Ranking;
import dev.drydock.verdict.SweepMatrix;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The words of a run's figures, which are read without the scenario. What the user has set comes first, then what the code
 * declares, and last the name of a key in plain words.
 */
public final class Labels {
    /** The end of the keys whose values are policies. */
    public static final String POLICY = ".balancer.policy";

    private final RunRecord run;
    private final FigureOptions options;
    private final List<String> keys;
    private final List<String> owners;

    public Labels(RunRecord run) {
        this.run = run;
        this.options = run.figures() == null ? FigureOptions.DEFAULTS : run.figures();
        this.keys = VariantNames.keys(run);
        this.owners = run.variants().stream()
                .limit(1)
                .flatMap(variant -> variant.summary().stream())
                .map(summary -> summary.measure().owner())
                .distinct()
                .toList();
    }

    /** Returns a figure of the run. */
    public PaperFigure figure(String name, String title, String details, Chart chart) {
        return new PaperFigure(
                name,
                run.title() + (run.title().matches(".*[.?!]") ? " " : ". ") + title,
                details,
                chart,
                options.millimetres());
    }

    /** Returns what is set for an axis, with a label. */
    public Axis axis(String name, String usualLabel) {
        return options.axes().getOrDefault(name, Axis.FREE).orLabelled(usualLabel);
    }

    /** Returns the axis of a measure: {@code Mean write latency} for the title {@code Write latency, mean}. */
    public Axis axis(Measure measure) {
        String title = measure.traits().title();
        if (title.matches(".*, ([a-z]+|p50)")) {
            title = RunOutcome.capital(measure.traits().phrase());
        }
        return axis(measure.name(), (measure.owner().isEmpty() ? "" : measure.owner() + ": ") + title);
    }

    /**
     * Returns the axis of a swept number.
     *
     * @param inner the name of the number in the key's map; empty if the key's values are numbers
     */
    public Axis ofKey(String key, String inner) {
        return ofKey(key, inner, true);
    }

    private Axis ofKey(String key, String inner, boolean withParent) {
        String label = label(key, inner, withParent);
        boolean twin =
                keys.stream().anyMatch(other -> !other.equals(key) && label.equals(label(other, "", withParent)));
        return axis(key, twin ? label + " (" + key + ")" : label);
    }

    /** As with measures, the keys of all services but the first begin with its name. */
    private String label(String key, String inner, boolean withParent) {
        String[] parts = key.split("\\.", -1);
        String owner = parts.length > 3 && owners.contains(parts[1]) ? parts[1] + ": " : "";
        return owner
                + declared(key).orElseGet(() -> KeyWords.of(key + (inner.isEmpty() ? "" : "." + inner), withParent));
    }

    private Optional<String> declared(String what) {
        return Optional.ofNullable(options.declared().get(what));
    }

    /** Returns the name of variants with these settings, such as {@code Raft, cores: 4}; empty if there are none. */
    public String of(Map<String, String> settings) {
        List<String> implied = settings.containsKey(VariantNames.POINT) ? VariantNames.impliedByPoint(run) : List.of();
        return settings.keySet().stream()
                .filter(key -> !implied.contains(key))
                .sorted(Comparator.comparing((String key) -> !leads(key, settings.get(key)))
                        .thenComparing(Comparator.naturalOrder()))
                .map(key -> ownName(key, settings.get(key), options.names())
                        .orElseGet(() -> withKey(key, settings.get(key), settings.size() > 1)))
                .collect(Collectors.joining(", "));
    }

    /** Returns the names of all variants. Their short names stay if a ranking shows those, or if two would be alike. */
    public List<String> variants() {
        List<String> brief = VariantNames.labels(run);
        List<String> names = IntStream.range(0, brief.size())
                .mapToObj(i -> run.variants().get(i).settings().isEmpty()
                        ? brief.get(i)
                        : of(run.variants().get(i).settings()))
                .toList();
        boolean ranked = run.comparing() != null && keys.size() == 1;
        return ranked || names.stream().distinct().count() < names.size() ? brief : names;
    }

    /** Returns the name of the ranking of these variants; empty if the run has no other. */
    public String ofRanking(List<VariantRecord> variants) {
        return of(Ranking.sharedSettings(run.comparing(), variants.getFirst()));
    }

    /** Returns a matrix with its keys and values in words. */
    public SweepMatrix worded(SweepMatrix matrix) {
        int first = VariantNames.shortKey(run, keys.getFirst()).equals(matrix.rowKey()) ? 0 : 1;
        String down = keys.get(first);
        String across = keys.get(1 - first);
        return new SweepMatrix(
                ofKey(down, "", isNumber(matrix.rows().getFirst())).label().orElseThrow(),
                ofKey(across, "", isNumber(matrix.columns().getFirst())).label().orElseThrow(),
                values(down, matrix.rows()),
                values(across, matrix.columns()),
                matrix.cells());
    }

    private List<String> values(String key, List<String> values) {
        return values.stream()
                .map(value -> ownName(key, value, options.names()).orElseGet(() -> plain(value)))
                .toList();
    }

    /** Returns a sentence that names settings, with a space after it; empty if there are none. */
    public String with(Map<String, String> settings) {
        return settings.isEmpty() ? "" : of(settings) + ". ";
    }

    /** Returns true if a value has a name by default, and so comes first. Names from the user change no order. */
    private boolean leads(String key, String value) {
        return ownName(key, value, FigureOptions.DEFAULTS.names()).isPresent();
    }

    /** Returns the name of a value that needs no key. */
    private Optional<String> ownName(String key, String value, Map<String, String> names) {
        boolean alone = key.equals(VariantNames.POINT) || VariantNames.isPolicy(key);
        return VariantWords.title(options, names, key, value)
                .or(() -> Optional.of(VariantNames.shown(value)).filter(some -> alone));
    }

    /** Among several settings a word has no key, to keep names short: {@code Raft, lease}. */
    private String withKey(String key, String value, boolean several) {
        if (several && value.matches("(?!true$|false$|none$)[a-zA-Z][\\w ,-]*|\\d[\\d %]* [a-z]{4,}")) {
            return value;
        } else if (several && key.equals("nodes.group.count") && !options.axes().containsKey(key)) {
            return value + (value.equals("1") ? " node" : " nodes");
        }
        return ofKey(key, "", isNumber(value)).label().orElseThrow() + ": " + plain(value);
    }

    private static boolean isNumber(String value) {
        return value.matches("[-+.]?\\d.*");
    }

    /** Returns a value as a sentence would have it: {@code 100 µs} for {@code 100us}. */
    public static String plain(String value) {
        if (isNumber(value)) {
            return value.replaceAll("(\\d)us\\b", "$1µs")
                    .replaceAll("(\\d)([%µa-df-zA-DF-Z])", "$1 $2")
                    .replaceFirst("^([\\d.]+) ([^. ]+)\\.\\.([\\d.]+ \\2)$", "$1–$3")
                    .replace("..", " to ");
        }
        return value.equals("true") ? "on" : value.equals("false") ? "off" : VariantNames.shown(value);
    }
}
