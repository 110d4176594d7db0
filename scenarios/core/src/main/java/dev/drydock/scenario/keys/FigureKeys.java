package dev.drydock.scenario.keys;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Amount;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.FigureOptions.Axis;
import dev.drydock.record.FigureOptions.End;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.form.ScalarForm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The keys under {@code figures}. */
public final class FigureKeys {
    /** The key of the block. */
    public static final String KEY = "figures";

    private static final String WIDTH = "a width such as 8.5cm, 85mm, 3.3in or 241pt";
    private static final Pattern LENGTH = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(cm|mm|in|pt)");
    private static final Map<String, Double> MILLIMETRES = Map.of("cm", 10.0, "mm", 1.0, "in", 25.4, "pt", 25.4 / 72);
    private static final int LONGEST_LABEL = 80;

    private static final Form<String> LABEL = Forms.TEXT.as(FigureKeys::label, text -> text);
    private static final Form<End> END =
            new ScalarForm<>("a value such as 5ms, 90% or 3", "string", "", FigureKeys::end, End::text);

    private static final RecordForm<Axis> AXIS = RecordForm.<Axis>of(
                    "an axis, a map with the keys label, from, to and scale")
            .optional("label", LABEL, "Its name; the unit is added.", "Write latency", Axis::label)
            .optional("from", END, "Its lower end. Default: one that shows the values.", "0ms", Axis::from)
            .optional("to", END, "Its upper end. Default: one that shows the values.", "20ms", Axis::to)
            .optional(
                    "scale",
                    Forms.word("a scale", List.of("linear", "log")).as("log"::equals, log -> log ? "log" : "linear"),
                    "linear or log. Default: log if the values are far apart.",
                    "linear",
                    Axis::log)
            .build(map -> new Axis(map.maybe("label"), map.maybe("from"), map.maybe("to"), map.maybe("scale")));

    public static final RecordForm<FigureOptions> FORM = RecordForm.<FigureOptions>of(
                    "how figures look, a map with keys such as width and axes")
            .key(
                    "width",
                    new ScalarForm<Double>(WIDTH, "string", "", FigureKeys::width, width -> Forms.plain(width) + "mm"),
                    FigureOptions.DEFAULTS.millimetres(),
                    "Width of each figure, from 6cm to 40cm; texts keep their size.",
                    FigureOptions::millimetres)
            .key(
                    "axes",
                    new MapForm<>("names of axes", AXIS),
                    Map.of(),
                    "Axes by what they show: a measure, a swept key, or one of "
                            + String.join(", ", FigureOptions.OTHER_AXES)
                            + ". Example: { latency: { label: Delay, from: 1ms, to: 1s, scale: log } }.",
                    FigureOptions::axes)
            .key(
                    "names",
                    new MapForm<>("swept values", LABEL),
                    Map.of(),
                    "What legends call swept values, such as { jsq: Shortest queue }.",
                    FigureOptions::names)
            .build(map -> new FigureOptions(map.the("width"), map.the("axes"), map.the("names"), Map.of()));

    private FigureKeys() {}

    /** Returns options whose axes have the names that the run gives its measures. */
    public static FigureOptions renamed(FigureOptions options, UnaryOperator<String> name) {
        Map<String, Axis> axes = new LinkedHashMap<>();
        options.axes().forEach((written, axis) -> axes.put(name.apply(written), axis));
        return new FigureOptions(options.millimetres(), axes, options.names(), options.declared());
    }

    private static double width(String text) {
        Matcher length = LENGTH.matcher(text);
        if (!length.matches()) {
            throw new InputException("expected " + WIDTH + ", found '" + text + "'");
        }
        double millimetres =
                Math.rint(10 * Double.parseDouble(length.group(1)) * MILLIMETRES.get(length.group(2))) / 10;
        if (millimetres < 60 || millimetres > 400) {
            throw new InputException("must be from 6cm to 40cm, not " + text);
        }
        return millimetres;
    }

    private static String label(String text) {
        if (text.isEmpty() || text.length() > LONGEST_LABEL || text.contains("\n")) {
            throw new InputException("must be one line of 1 to " + LONGEST_LABEL + " characters, not " + text.length()
                    + (text.contains("\n") ? " in several lines" : ""));
        }
        return text;
    }

    private static End end(String text) {
        return new End(
                text,
                Amount.parse(text)
                        .orElseThrow(() ->
                                new InputException("expected a value such as 5ms, 90% or 3, found '" + text + "'"))
                        .value());
    }
}
