package dev.drydock.report.answer;

import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottleneck;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.Peak;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says which variant of a group has the highest throughput, and what limits it. Only a curve that has levelled off has a capacity. */
record PeakAnswer(RunRecord run, LoadCurves curves) {
    String of(Finding finding) {
        List<Peak> best = finding.variants().stream().map(curves::peak).toList();
        Peak first = best.getFirst();
        boolean alike = curves.peaks().stream().allMatch(first::isNear);
        List<VariantRecord> stated = alike ? run.variants() : first.curve();
        List<String> sentences = new ArrayList<>(List.of(Words.sentence(result(first, alike))));
        // That the load was the limit only repeats that the curve has not levelled off.
        if (stated.stream().allMatch(variant -> Bottleneck.of(variant).isPresent())
                && (first.shape() != Peak.Shape.OPEN
                        || Bottleneck.of(first.limited()).orElseThrow().isSaturated())) {
            sentences.add(
                    BottleneckAnswer.of(run.withVariants(stated), stated, true).getFirst());
        }
        tie(best).filter(any -> !alike).map(Words::sentence).ifPresent(sentences::add);
        doubt(first).map(Words::sentence).ifPresent(sentences::add);
        return String.join(" ", sentences);
    }

    private String result(Peak best, boolean alike) {
        String rate = Quantities.count(best.throughput().mean().value()) + " " + unit(best.limited());
        boolean level = best.shape() == Peak.Shape.LEVEL;
        if (curves.peaks().size() == 1) {
            return (level ? "the throughput levelled off at " : "the throughput reached ") + rate;
        }
        return alike
                ? "the throughput reached " + rate + " on every curve"
                : new SettingWords(run).subject(best.curve()) + " had the highest throughput, " + rate;
    }

    private static String unit(VariantRecord variant) {
        List<String> kinds = Measures.OPERATION_KINDS.stream()
                .filter(kind -> !kind.equals("all")
                        && Variants.summary(variant, kind + ".mean").isPresent())
                .toList();
        return List.of(List.of("read"), List.of("write")).contains(kinds) ? kinds.getFirst() + "s/s" : "ops/s";
    }

    /** Says why the best curve, or another one, may reach more than it showed. */
    private Optional<String> doubt(Peak first) {
        VariantRecord last = first.curve().getLast();
        String end = " at " + Words.setting(curves.axis().name(), curves.axis().written(last));
        List<Peak> open = curves.peaks().stream()
                .filter(peak -> peak.shape() == Peak.Shape.OPEN)
                .toList();
        return switch (first.shape()) {
            case OPEN -> Optional.of("the throughput had not levelled off" + end + ", so try a higher load");
            case FELL ->
                Optional.of("the throughput fell to "
                        + Quantities.count(Variants.summary(last, Measures.THROUGHPUT)
                                .orElseThrow()
                                .mean()
                                .value()) + " " + unit(last) + end);
            case OVERLOADED -> Optional.of("a closed-loop workload may reach more");
            case LEVEL -> open.isEmpty() ? Optional.empty() : Optional.of(others(open) + " had not levelled off");
        };
    }

    private Optional<String> tie(List<Peak> best) {
        return best.size() == 1
                ? Optional.empty()
                : Optional.of(others(best.subList(1, best.size())) + (best.size() == 2 ? " was" : " were")
                        + " not significantly lower");
    }

    private String others(List<Peak> some) {
        return some.size() == 1
                ? new SettingWords(run).subject(some.getFirst().curve())
                : some.size() + " other curves";
    }
}
