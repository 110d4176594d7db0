package dev.drydock.scenario.load;

import dev.drydock.record.Amount;
import dev.drydock.record.Amount.Kind;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.FigureOptions.End;
import dev.drydock.record.Measure;
import dev.drydock.record.VariantNames;
import dev.drydock.scenario.keys.FigureKeys;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks what is set under {@code figures} against what the figures of a run can show.
 *
 * @param measures names to suggest
 * @param named finds a measure by its name
 * @param variants the settings of each
 */
public record FigureCheck(
        List<String> measures,
        Function<String, Optional<Measure>> named,
        List<? extends Map<String, String>> variants) {
    private static final Map<String, Kind> OTHER_AXES = Map.of(
            FigureOptions.LATENCY, Kind.NANOSECONDS,
            FigureOptions.PERCENTILE, Kind.SHARE,
            FigureOptions.RATE, Kind.PER_SECOND,
            FigureOptions.SHARE, Kind.SHARE,
            FigureOptions.TIME, Kind.NANOSECONDS);

    /**
     * Notes the errors in the document.
     *
     * @param otherAxis accepts names that are on no axis of this run, but need no correction
     * @param otherValue the same for the values that legends name
     */
    public void check(
            FigureOptions options, Document document, Predicate<String> otherAxis, Predicate<String> otherValue) {
        List<String> keys = all(Map::keySet);
        options.axes().forEach((name, axis) -> {
            Optional<Kind> measured = Optional.ofNullable(OTHER_AXES.get(name))
                    .or(() -> named.apply(name).map(FigureCheck::kind));
            if (measured.isPresent() || keys.contains(name) || otherAxis.test(name)) {
                problem(name, axis, measured.or(() -> swept(name)), measured.isPresent())
                        .ifPresent(document.at(FigureKeys.KEY + ".axes." + name)::mistake);
            } else {
                under(document, "axes").mistakeAtKey(name, unknownAxis(name, keys));
            }
        });
        // A policy with options goes by its name too.
        List<String> values = all(Map::values).stream()
                .map(VariantNames::shown)
                .flatMap(shown -> Stream.of(shown.split(" \\{", -1)[0], shown))
                .distinct()
                .toList();
        for (String value : options.names().keySet()) {
            if (!values.contains(VariantNames.shown(value)) && !otherValue.test(value)) {
                String hint = values.isEmpty() ? ", and nothing is swept; remove it" : Nearest.hint(value, values);
                under(document, "names").mistakeAtKey(value, "must be a swept value" + hint);
            }
        }
    }

    private static Kind kind(Measure measure) {
        return switch (measure.unit()) {
            case NANOSECONDS -> Kind.NANOSECONDS;
            case PER_SECOND -> Kind.PER_SECOND;
            case COUNT -> Kind.COUNT;
            case BYTES -> Kind.BYTES;
            case SHARE -> Kind.SHARE;
        };
    }

    private static YamlValue under(Document document, String key) {
        return document.at(FigureKeys.KEY + "." + key);
    }

    private List<String> all(Function<Map<String, String>, Collection<String>> part) {
        List<String> all = new ArrayList<>();
        variants.forEach(variant -> all.addAll(part.apply(variant)));
        return all.stream().distinct().toList();
    }

    private String unknownAxis(String name, List<String> keys) {
        List<String> all = new ArrayList<>(keys);
        all.addAll(FigureOptions.OTHER_AXES);
        all.addAll(measures);
        return "must be a measure, a swept key, or " + Nearest.oneOf(FigureOptions.OTHER_AXES)
                + all.stream()
                        .filter(each -> ("." + each).endsWith("." + name) || name.endsWith("." + each))
                        .findFirst()
                        .or(() -> Nearest.to(name, all))
                        .map(near -> "; did you mean '" + near + "'?")
                        .orElse("; drydock list measures shows the measures");
    }

    /** Returns the kind of a swept key's values; empty if they do not tell. */
    private Optional<Kind> swept(String key) {
        return variants.stream()
                .flatMap(variant -> Amount.parse(Amount.unambiguous(key, variant.getOrDefault(key, ""))).stream())
                .filter(amount -> amount.value() != 0)
                .map(Amount::kind)
                .reduce((one, other) -> one == Kind.COUNT ? other : one);
    }

    private static Optional<String> problem(
            String name, FigureOptions.Axis axis, Optional<Kind> kind, boolean measured) {
        boolean percentile = name.equals(FigureOptions.PERCENTILE);
        for (End end : Stream.concat(axis.from().stream(), axis.to().stream()).toList()) {
            boolean isFrom = axis.from().filter(end::equals).isPresent();
            String must = (isFrom ? "from" : "to") + " must be ";
            Kind written = Amount.parse(end.text()).orElseThrow().kind();
            // Without its sign, 99 for a share would be 9,900 %.
            boolean fraction = written == Kind.COUNT && end.value() <= 1 && !measured;
            if (kind.isPresent()
                    && written != kind.get()
                    && end.value() != 0
                    && !(fraction && kind.get() == Kind.SHARE)
                    && !(written == Kind.SHARE && kind.get() == Kind.COUNT && !measured)) {
                return Optional.of(must + example(kind.get()) + ", not " + end.text());
            } else if (axis.log().orElse(false) && !percentile && end.value() <= 0) {
                return Optional.of(must + "above 0 on a logarithmic axis, not " + end.text());
            } else if (measured && (isFrom ? end.value() < 0 : end.value() <= 0)) {
                return Optional.of(must + (isFrom ? "at least" : "above") + " 0, not " + end.text());
            } else if (percentile && end.value() >= 1 && (isFrom || axis.log().orElse(true))) {
                return Optional.of(must + "below 100%, such as 99.9%, not " + end.text());
            }
        }
        return axis.from()
                .flatMap(from -> axis.to()
                        .filter(to -> to.value() <= from.value())
                        .map(to -> "to must be above from (" + from.text() + "), not " + to.text()));
    }

    private static String example(Kind kind) {
        return switch (kind) {
            case NANOSECONDS -> "a time such as 20ms";
            case PER_SECOND -> "a rate such as 500/s";
            case COUNT -> "a number without a unit";
            case BYTES -> "a size such as 4KiB";
            case SHARE -> "a share such as 90%";
            case BYTES_PER_SECOND -> "a bandwidth such as 100Mb/s";
        };
    }
}
