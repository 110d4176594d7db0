package dev.drydock.report.answer;

import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.report.wording.CauseWords;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Blame;
import dev.drydock.verdict.Delay;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.HeldAutoscaler;
import dev.drydock.verdict.Losses;
import dev.drydock.verdict.MeasureOrder;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says why requests were lost or repeated, or where their time went.
 *
 * @param where names its variants
 * @param after the result that it follows, and whose value it explains; empty if it must make sense alone
 * @param continues true if the sentence before it ends with its variants
 * @param withKeys false to leave out the keys of causes
 */
record CauseAnswer(
        RunRecord run, Finding finding, String where, Optional<Finding> after, boolean continues, boolean withKeys) {

    /** A cause with at least this part is the only one worth a word. */
    private static final double NEARLY_ALL = 0.95;

    /** Returns the cause, and then details, such as the variant in which it is rarer. */
    List<String> sentences() {
        Finding.Explanation why = finding.explanation().orElseThrow();
        return (why instanceof Blame blame
                        ? clauses(blame)
                        : Stream.concat(clauses((Delay) why), outageParts((Delay) why)))
                .map(Words::sentence)
                .toList();
    }

    /** Returns true if the result states just these losses, so that the cause is the end of that sentence. */
    boolean endsTheResult() {
        return followsItsVariants()
                && finding.explanation().orElseThrow() instanceof Blame blame
                && blame.losses().isPresent();
    }

    /** Returns true if a detail says how much less another variant has of it. */
    boolean hasRelief() {
        return (finding.explanation().orElseThrow() instanceof Blame blame
                        ? blame.relief().map(Blame.Relief::variant)
                        : finding.found(Delay.class).relief().map(Delay.Relief::variant))
                .filter(other -> !leads(other))
                .isPresent();
    }

    private boolean followsItsVariants() {
        return after.filter(
                        result -> result.variants().size() == finding.variants().size())
                .isPresent();
    }

    /** Returns true if the result has just said that no other variant has any of what this explains. */
    boolean isOnlyCase() {
        return continues
                && after.filter(result -> result.kind() == Finding.Kind.VALUE)
                        .map(result ->
                                result.found(Finding.Explanation.Value.class).measure())
                        .filter(measure -> Variants.summaries(run, measure.name())
                                        .filter(each -> each.max() > 0)
                                        .count()
                                == finding.variants().size())
                        .isPresent();
    }

    private Stream<String> clauses(Blame blame) {
        CauseSummary cause = blame.cause();
        String opening = cause.fate() == Fate.HAPPENED
                ? ""
                : what(blame)
                        + (blame.partOfLosses() >= NEARLY_ALL
                                ? (endsTheResult() ? ", because " : " because ")
                                : blame.partOfLosses() > 0.5 ? ", mostly because " : ", mainly because ");
        Optional<String> held = HeldAutoscaler.beside(cause, blame.variant()).map(this::obstacle);
        Optional<String> winner = blame.relief()
                .filter(other -> leads(other.variant()))
                .map(other -> cut(
                        other.variant(), "those from " + amount(cause.amount(), cause), amount(other.amount(), cause)));
        Optional<String> relief = blame.relief().filter(any -> winner.isEmpty()).map(other -> relief(blame, other));
        // Too few replicas are only a symptom if something kept the autoscaler from adding more.
        return Stream.of(
                        Stream.of((followsItsVariants() || isOnlyCase() ? "" : where)
                                + opening
                                + held.orElse(reason(cause.cause()))
                                + winner.orElse("")),
                        held
                                .map(any -> "when there were too few replicas, "
                                        + (cause.fate() == Fate.HAPPENED ? "" : what(cause) + " because ")
                                        + reason(cause.cause()))
                                .stream(),
                        relief.stream(),
                        otherReason(blame))
                .flatMap(each -> each);
    }

    private String relief(Blame blame, Blame.Relief other) {
        CauseSummary cause = blame.cause();
        return against(blame.variant(), other.variant()) + CauseWords.cases(cause) + " fell from "
                + amount(cause.amount(), cause) + " to " + amount(other.amount(), cause)
                + (cause.share() > 0 ? "" : " per trial");
    }

    private String what(Blame blame) {
        CauseSummary cause = blame.cause();
        return endsTheResult()
                ? ""
                : blame.losses()
                        .filter(any -> after.isEmpty() && !isRanked(blame.variant()))
                        .map(LeftOutWords::clause)
                        .orElse(what(cause));
    }

    private String what(CauseSummary cause) {
        return (cause.fate() == Fate.UNANSWERED ? "some " : "") + new CauseWords(run).markedThings(cause.of()) + " "
                + CauseWords.verb(cause);
    }

    /** A ranking states the losses of its variants itself. */
    private boolean isRanked(VariantRecord variant) {
        return MeasureOrder.names(run, MeasureOrder.Reason.COMPARED)
                .flatMap(name -> Variants.summary(variant, name).stream())
                .anyMatch(value -> new Losses(value.measure()).of(variant).isPresent());
    }

    private String obstacle(CauseSummary held) {
        long workloads = Variants.measures(run).stream()
                .filter(measure -> measure.plainName().equals(Measures.REPLICAS))
                .count();
        return (workloads > 1 ? "for " + Words.code(held.of().owner()) + ", " : "") + reason(held.cause());
    }

    /** Names a variant that has as much of the cause, but for another reason. */
    private Stream<String> otherReason(Blame blame) {
        CauseSummary cause = blame.cause();
        return run.variants().stream()
                .flatMap(variant -> Blame.in(variant, cause)
                        .filter(same -> same.amount() >= NEARLY_ALL * cause.amount()
                                && !same.cause().key().equals(finding.key()))
                        .map(same -> against(blame.variant(), variant) + reason(same.cause()))
                        .stream())
                .limit(1);
    }

    /** A swept key is in the name of the variant already. */
    private String reason(Cause cause) {
        return cause.marked(withKeys
                && VariantNames.keys(run).stream().noneMatch(key -> ("." + key).endsWith("." + cause.key())));
    }

    private static String amount(double amount, CauseSummary like) {
        return Quantities.format(amount, CauseWords.unit(like));
    }

    private Stream<String> clauses(Delay delay) {
        Cause cause = delay.part().cause();
        String share = delay.share() > 0.5 ? "most" : Math.round(100 * delay.share()) + " %";
        Optional<Delay.Relief> winner = delay.relief().filter(other -> leads(other.variant()));
        String spent = followsItsVariants()
                ? share + " of it was spent "
                : delay.time().ofOutage()
                        ? (winner.isPresent() ? Quantities.time(delay.nanos()) : share) + " of the "
                                + (after.isPresent()
                                        ? "outage"
                                        : delay.outage().measure().phrase()) + " was spent "
                        : who(delay) + " spent "
                                + (winner.isPresent() ? Quantities.time(delay.nanos()) : share + " of their time")
                                + " ";
        return Stream.concat(
                Stream.of((followsItsVariants() ? "" : where)
                        + spent
                        + reason(cause)
                        + delay.aftermath()
                                .map(rest -> ", and " + Math.round(100 * rest.share()) + " % "
                                        + reason(rest.part().cause()))
                                .orElse("")
                        + HeldAutoscaler.beside(cause, delay.variant())
                                .map(held -> ", and " + obstacle(held))
                                .orElse("")
                        + winner.map(other -> cut(other.variant(), "that", time(other.nanos())))
                                .orElse("")),
                delay.relief().filter(any -> winner.isEmpty()).stream()
                        .map(other -> against(delay.variant(), other.variant()) + "that time fell from "
                                + Quantities.time(delay.nanos()) + " to " + time(other.nanos())));
    }

    /** Returns true if a variant ranks first, so that having less of the cause is why it wins. */
    private boolean leads(VariantRecord variant) {
        return run.comparing() != null && RankingAnswer.leads(run, variant);
    }

    private String cut(VariantRecord winner, String what, String to) {
        return "; " + new SettingWords(run).subject(List.of(winner)) + " cut " + what + " to " + to;
    }

    private static String time(double nanos) {
        return nanos == 0 ? "zero" : Quantities.time(nanos);
    }

    private Stream<String> outageParts(Delay delay) {
        List<String> parts = delay.time().parts().stream()
                .map(part -> Quantities.time(part.slowestNanos()) + " "
                        + part.cause().marked(false))
                .toList();
        return delay.time().ofOutage() && parts.size() > 1
                ? Stream.of((run.variants().size() == 1 ? "" : new SettingWords(run).with(List.of(delay.variant())))
                        + "the " + (Variants.isBehindService(run, delay.time().of()) ? "group's " : "")
                        + (delay.variant().trialsDone() > 1 ? "average " : "") + "outage breaks down as follows: "
                        + ListText.of(parts, "and"))
                : Stream.empty();
    }

    private String who(Delay delay) {
        String things = new CauseWords(run).markedThings(delay.time().of())
                + delay.time().place().map(place -> " from " + place).orElse("");
        return switch (delay.band()) {
            case ALL -> things;
            case MEDIAN -> "typical " + things;
            default -> "slow " + things;
        };
    }

    /** Begins a clause about another variant with the settings in which it differs. */
    private String against(VariantRecord from, VariantRecord to) {
        return "with " + new SettingWords(run).of(to, Variants.changed(from, to)) + ", ";
    }
}
