package dev.drydock.report.answer;

import dev.drydock.record.Cause;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.report.wording.BottleneckWords;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottleneck;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/** Says what limits a group. Curves with the same limit are named together. */
final class BottleneckAnswer {
    private final List<VariantRecord> variants = new ArrayList<>();
    private final List<VariantRecord> tops = new ArrayList<>();
    private final LongSummaryStatistics percent = new LongSummaryStatistics();
    private final Bottleneck limit;
    private final boolean withKeys;
    private boolean unsettlesAll = true;

    private BottleneckAnswer(Bottleneck limit, boolean withKeys) {
        this.limit = limit;
        this.withKeys = withKeys;
    }

    /** Returns the sentence of the answer, with up to two saturated resources, and then the details. */
    static List<String> of(RunRecord run, List<VariantRecord> variants, boolean withKeys) {
        Map<List<Object>, BottleneckAnswer> alike = new LinkedHashMap<>();
        for (List<VariantRecord> curve : Bottleneck.curves(variants)) {
            VariantRecord top = Bottleneck.top(curve);
            Bottleneck limit = Bottleneck.of(top).orElseThrow();
            BottleneckAnswer same = alike.computeIfAbsent(
                    List.of(limit.kind(), limit.who(), limit.key()), any -> new BottleneckAnswer(limit, withKeys));
            same.variants.addAll(curve);
            same.tops.add(top);
            same.percent.accept(Math.round(100 * limit.utilisation()));
            same.unsettlesAll &= limit.unsettles(top);
        }
        List<BottleneckAnswer> all = alike.values().stream()
                .sorted(Comparator.comparing((BottleneckAnswer each) -> !each.limit.isSaturated())
                        .thenComparingInt(each -> -each.tops.size()))
                .toList();
        SettingWords words = new SettingWords(run);
        boolean two = all.size() > 1
                && all.get(1).limit.isSaturated()
                && VariantNames.keys(run).size() == 1;
        List<String> clauses = new ArrayList<>();
        all.forEach(
                each -> clauses.add(words.with(each.variants) + each.clause(withKeys && (!two || !clauses.isEmpty()))));
        if (two) {
            clauses.remove(1);
            clauses.set(
                    0,
                    clauses.getFirst() + "; " + words.with(all.get(1).variants)
                            + all.get(1).resource(false));
        }
        all.forEach(each -> each.detail().ifPresent(detail -> clauses.add(words.with(each.variants) + detail)));
        return clauses.stream().map(Words::sentence).toList();
    }

    private String clause(boolean withKey) {
        String time = limit.waitedFor().map(this::reason).orElse("");
        return switch (limit.kind()) {
            case CLIENTS ->
                "no node was saturated with this many clients"
                        + (time.isEmpty() ? "" : "; they spent the most time " + time);
            case LOAD ->
                "the group kept up with the load"
                        + busiest().map(text -> "; " + text).orElse("");
            case OTHER -> "no node was saturated throughout" + (time.isEmpty() ? "" : "; operations lost time " + time);
            default ->
                "the bottleneck " + (variants.size() > tops.size() ? "at peak load " : "") + "was " + resource(withKey)
                        + resends(withKey);
        };
    }

    /** Even where no storm is certain, the resource may be busy mostly with resends. */
    private String resends(boolean withKey) {
        double least = tops.stream().map(Bottleneck::resent).reduce(1.0, Math::min);
        return least <= 0.5
                ? ""
                : ", but " + (tops.size() > 1 ? "at least " : "") + (int) (100 * least)
                        + " % of the requests were resends" + (withKey ? " (`workload.resend`)" : "");
    }

    private String resource(boolean withKey) {
        boolean window = limit.kind() == Bottleneck.Kind.WINDOW;
        String state =
                window ? " of the time" : lacksCpu() ? " utilisation including waits for a core" : " utilisation";
        return BottleneckWords.name(limit) + (window ? ", which was full " : ", at ")
                + (percent.getMin() < percent.getMax() ? percent.getMin() + " to " : "") + percent.getMax() + " %"
                + state + (limit.key().equals("faults") ? " and slowed by a fault" : "")
                + (withKey && !limit.key().isEmpty() ? " (" + keys() + ")" : "");
    }

    /** A window counts batches, so the option that limits those widens it too. */
    private String keys() {
        List<String> keys = new ArrayList<>(List.of(limit.key()));
        limit.waitedFor()
                .map(Cause::term)
                .ifPresent(
                        term -> term.argumentsOf(GroupKind.SMALL_BATCHES).forEach(option -> keys.add(option.text())));
        return String.join(", ", keys.stream().map(Words::code).toList());
    }

    private String reason(Cause cause) {
        return cause.marked(withKeys);
    }

    private boolean lacksCpu() {
        return limit.kind() == Bottleneck.Kind.PROCESSOR
                && limit.waitedFor()
                        .filter(cause -> cause.is(CauseTrait.LACK_OF_CPU))
                        .isPresent();
    }

    private Optional<String> detail() {
        if (!lacksCpu() && unsettlesAll) {
            return Optional.of("overload also triggered elections, with no fault injected");
        }
        return limit.kind() == Bottleneck.Kind.CLIENTS
                ? busiest()
                : limit.waitedFor()
                        .filter(any -> limit.kind() == Bottleneck.Kind.WINDOW || lacksCpu())
                        .map(cause -> "operations spent time " + reason(cause));
    }

    private Optional<String> busiest() {
        return tops.stream()
                .flatMap(top -> Bottleneck.busiest(top).stream())
                .max(Comparator.comparingDouble(Bottleneck::utilisation))
                .map(most -> "the busiest resource was " + BottleneckWords.label(most)
                        + (variants.size() > 1 ? " busy at most" : " busy"));
    }
}
