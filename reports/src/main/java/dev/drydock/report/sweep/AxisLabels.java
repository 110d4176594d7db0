package dev.drydock.report.sweep;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.figure.Labels;
import dev.drydock.report.figure.Scale;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.SweptAxis;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The labels and the unit of a swept axis in figures, tables and sentences. */
public record AxisLabels(SweptAxis axis) {
    /** Returns its label and what else is set for it. */
    FigureOptions.Axis options(Labels labels) {
        return labels.ofKey(axis.key().key(), axis.key().inner());
    }

    /** Returns it as the axis of a chart. */
    public Scale scale(Labels labels) {
        return Scale.swept(options(labels), unit(), axis.values());
    }

    /** Returns what a legend calls a variant's number, such as {@code Traffic load: 50 %}. */
    public String named(Labels labels, VariantRecord variant) {
        return axis.key().inner().isEmpty()
                ? labels.of(Map.of(axis.key().key(), axis.written(variant)))
                : options(labels).label().orElseThrow() + ": " + Labels.plain(axis.written(variant));
    }

    /** Returns the heading of a column with the names of lines, such as {@code count, protocol}. */
    public String lineHeading(RunRecord run) {
        return axis.rest().isEmpty()
                ? axis.name()
                : axis.rest().stream()
                        .map(other -> VariantNames.shortKey(run, other))
                        .collect(Collectors.joining(", "));
    }

    /** Returns the name of a variant's line in that column, such as {@code 3, raft}; its number if there is only one line. */
    public String lineName(VariantRecord variant) {
        return axis.rest().isEmpty()
                ? axis.written(variant)
                : axis.rest().stream()
                        .map(other -> VariantNames.shown(variant.settings().getOrDefault(other, "–")))
                        .collect(Collectors.joining(", "));
    }

    /** Returns the unit in which a figure shows the values. */
    Quantities.Scale unit() {
        double least =
                axis.values().stream().map(Math::abs).filter(size -> size > 0).reduce(Double.MAX_VALUE, Math::min);
        double middle = Math.sqrt(
                least * Math.max(-axis.values().getFirst(), axis.values().getLast()));
        String written = String.join(" ", axis.key().written().values());
        return switch (axis.key().kind()) {
            case BYTES_PER_SECOND ->
                written.contains("b/s") ? new Quantities.Scale(125e3, " Mb/s") : new Quantities.Scale(1e6, " MB/s");
            case SHARE ->
                written.contains("ppm")
                        ? new Quantities.Scale(1e-6, " ppm")
                        : Quantities.scale(middle, Measure.Unit.SHARE);
            case BYTES ->
                written.matches(".*\\d ?[KMGT]B.*")
                        ? new Quantities.Scale(middle < 1e6 ? 1e3 : 1e6, middle < 1e6 ? " KB" : " MB")
                        : Quantities.scale(middle, Measure.Unit.BYTES);
            case NANOSECONDS -> Quantities.scale(middle, Measure.Unit.NANOSECONDS);
            case PER_SECOND -> Quantities.scale(middle, Measure.Unit.PER_SECOND);
            case COUNT -> Quantities.scale(middle, Measure.Unit.COUNT);
        };
    }

    /** Returns a clause that names the keys which change with this one; empty if there are none. */
    public Optional<String> together(RunRecord run) {
        List<String> names = axis.along().stream()
                .map(other -> Words.code(VariantNames.shortKey(run, other)))
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(ListText.of(names, "and") + " " + CountText.form(names.size(), "changes", "change")
                        + " along with " + Words.code(axis.name()));
    }
}
