package dev.drydock.report.answer;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.sweep.LoadCurves;
import dev.drydock.report.wording.BottleneckWords;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottleneck;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.Margin;
import dev.drydock.verdict.Peak;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which variant of a group carries most, and what limits it. Only a curve that has levelled off has a capacity. */
record PeakAnswer(RunRecord run, LoadCurves curves) {
    String of(Finding finding) {
        List<Peak> best = finding.variants().stream().map(curves::peak).toList();
        Peak first = best.getFirst();
        String rate = MeasureWords.value(first.throughput());
        boolean level = first.shape() == Peak.Shape.LEVEL;
        boolean alike = best.size() > 1
                && curves.peaks().stream()
                        .noneMatch(peak -> Margin.isNoticeable(peak.throughput(), first.throughput()));
        String result = alike
                ? "the throughput reached " + rate + " on every curve"
                : curves.peaks().size() == 1
                        ? (level ? "the group can carry " : "the throughput reached ") + rate
                        : (level ? "the group carried most with " : "the throughput was highest with ") + name(first)
                                + ": " + rate;
        String limit = Bottleneck.of(first.limited())
                .filter(Bottleneck::isSaturated)
                .filter(found -> !alike
                        || best.stream()
                                .allMatch(peak -> Bottleneck.of(peak.limited())
                                        .filter(other -> other.kind() == found.kind()
                                                && other.who().equals(found.who()))
                                        .isPresent()))
                .map(found -> ", limited by " + BottleneckWords.label(found)
                        + (found.kind() == Bottleneck.Kind.WINDOW ? " full" : " busy")
                        + (found.key().isEmpty() ? "" : " (" + found.key() + ")"))
                .orElse("");
        return Stream.of(Optional.of(result + limit), doubt(first), tie(best).filter(any -> !alike))
                .flatMap(Optional::stream)
                .map(Words::sentence)
                .collect(Collectors.joining(" "));
    }

    /** Says why the best curve, or another one, may carry more than it showed. */
    private Optional<String> doubt(Peak first) {
        VariantRecord last = first.curve().getLast();
        String end = " at " + curves.axis().name() + " = " + curves.axis().written(last);
        List<Peak> open = curves.peaks().stream()
                .filter(peak -> peak.shape() == Peak.Shape.OPEN)
                .toList();
        return switch (first.shape()) {
            case OPEN -> Optional.of("it had not levelled off" + end + ", so try a higher load");
            case FELL ->
                Optional.of("it fell to "
                        + MeasureWords.value(
                                Variants.summary(last, Measures.THROUGHPUT).orElseThrow()) + end);
            case LEVEL -> open.isEmpty() ? Optional.empty() : Optional.of(others(open) + " had not levelled off");
        };
    }

    private Optional<String> tie(List<Peak> best) {
        return best.size() == 1
                ? Optional.empty()
                : Optional.of(others(best.subList(1, best.size())) + (best.size() == 2 ? " was" : " were")
                        + " not clearly lower");
    }

    private String others(List<Peak> some) {
        return some.size() == 1 ? "the curve with " + name(some.getFirst()) : some.size() + " other curves";
    }

    private String name(Peak peak) {
        return new SettingWords(run).of(peak.curve());
    }
}
