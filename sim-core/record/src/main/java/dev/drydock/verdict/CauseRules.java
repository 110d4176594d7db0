package dev.drydock.verdict;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds;
import dev.drydock.record.Measure;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.verdict.Finding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds what explains the measures of a question: a loss by the losses, and a latency by where its time went. */
record CauseRules(Question question) {
    /** A latency that leaves out more than this share of the requests matters less than they do. */
    private static final double MOST = 0.5;

    /** Returns the causes, the best explanation first. */
    static Stream<Finding> apply(Question question) {
        CauseRules rules = new CauseRules(question);
        return Stream.of(
                        question.measures().stream().flatMap(rules::direct),
                        rules.bottlenecks(),
                        rules.losses(LeftOut.MANY),
                        question.measures().stream().flatMap(rules::indirect))
                .flatMap(each -> each);
    }

    private Stream<Finding> direct(Measure measure) {
        List<VariantRecord> variants = question.explained();
        Optional<Delay> delay =
                Delay.of(measure, variants).filter(any -> !Delay.isOutage(measure) || !Harmless.isCalm(question.run()));
        // Without a steady state the time goes to a queue, and the question is why that grows.
        boolean overloaded = delay.map(found -> Overload.isAnywhere(found.variant()) && !found.explainsOverload())
                .orElse(false);
        return Stream.of(
                        Blame.of(measure, variants).map(this::finding).stream(),
                        losses(decisiveLosses(measure)),
                        overloaded ? Stream.concat(bottlenecks(), repetitions()) : Stream.<Finding>empty(),
                        delay.map(this::finding).stream())
                .flatMap(each -> each);
    }

    /** Returns the share of lost requests above which they say more about a measure than the time of the others does. */
    private double decisiveLosses(Measure measure) {
        boolean breakBound = question.explained().stream()
                .flatMap(variant -> variant.expectations().stream())
                .filter(each -> each.status() == Verdict.Status.BROKEN)
                .map(Expectation::grounds)
                .anyMatch(grounds -> grounds != null
                        && grounds.measure().equals(measure.name())
                        && (grounds.cause() == Grounds.Cause.LOST || grounds.cause() == Grounds.Cause.UNANSWERED));
        // The points of a search keep no expectations.
        breakBound |= question.asks(Kind.BOUNDARY)
                && question.explained().stream()
                        .anyMatch(variant -> LeftOut.of(measure, variant)
                                .filter(out -> out.share() > LateShare.allowed(measure) / 2)
                                .isPresent());
        if (breakBound || measure.plainName().equals(QueueMeasures.DEAD_LETTERS)) {
            return 0;
        }
        return !question.chosen() || Delay.isOutage(measure) || Losses.lower(measure) ? LeftOut.MANY : MOST;
    }

    /** What interrupts a group also makes its clients give up or try again. Their own settings explain only an outage. */
    private Stream<Finding> indirect(Measure measure) {
        return measure.is(Traits.Kind.PERIOD) && measure.owner().isEmpty()
                ? Stream.concat(losses(0), repetitions())
                        .filter(cause -> Delay.isOutage(measure) || !cause.key().startsWith("workload."))
                : Stream.empty();
    }

    private Stream<Finding> losses(double above) {
        return Blame.ofLosses(question.explained()).filter(blame -> blame.whole() > above).map(this::finding).stream();
    }

    private Stream<Finding> repetitions() {
        return Blame.ofRepetitions(question.explained()).map(this::finding).stream();
    }

    /** The variant in which a tier comes closest to keeping up weighs most. */
    private Stream<Finding> bottlenecks() {
        return question.explained().stream()
                .flatMap(variant -> Bottlenecks.of(variant).stream()
                        .filter(each ->
                                !each.load().isEmpty() || each.affected().size() > 1)
                        .map(each -> Finding.of(
                                Kind.BOTTLENECK,
                                each.tier(),
                                variant,
                                each.load().isEmpty() ? 0 : 1 / (1 + each.excess()))));
    }

    private Finding finding(Blame blame) {
        CauseSummary cause = blame.cause();
        return finding(
                cause.cause(),
                blame.partOfLosses(),
                blame,
                variant -> Blame.in(variant, cause)
                        .filter(same -> same.cause().equals(cause.cause()) && same.amount() == cause.amount())
                        .isPresent());
    }

    private Finding finding(Delay delay) {
        return finding(
                delay.part().cause(),
                delay.share(),
                delay,
                variant -> variant.times().stream()
                        .anyMatch(time -> time.parts().equals(delay.time().parts())));
    }

    private Finding finding(Cause cause, double share, Finding.Explanation explanation, Predicate<VariantRecord> has) {
        return new Finding(
                Kind.CAUSE,
                cause.name(),
                cause.key(),
                question.explained().stream().filter(has).toList(),
                share,
                Optional.of(explanation));
    }
}
