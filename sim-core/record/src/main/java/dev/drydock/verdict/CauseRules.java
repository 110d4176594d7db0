package dev.drydock.verdict;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.verdict.Finding.Explanation;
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
                        rules.limits(Bottleneck::overloads),
                        rules.losses(LeftOut.MANY),
                        question.measures().stream().flatMap(rules::indirect),
                        question.measures().stream().flatMap(rules::backlog),
                        rules.snapshotLoops(),
                        rules.limits(
                                variant -> !Variants.failedChecks(variant).isEmpty() && Bottleneck.isReached(variant)))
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
                        hotMachine(measure, delay),
                        movingLeaders(measure),
                        leaderlessKeys(measure),
                        limits(measure, delay),
                        isLag(measure) ? snapshotLoops() : Stream.<Finding>empty(),
                        Blame.of(measure, variants).map(this::finding).stream(),
                        losses(decisiveLosses(measure)),
                        overloaded ? Stream.concat(bottlenecks(), repetitions()) : Stream.<Finding>empty(),
                        delay.map(this::finding).stream(),
                        limits(variant -> isThroughput(measure)
                                && !isLosing(variant)
                                && Bottleneck.of(variant).isPresent()),
                        limits(variant -> measure.is(Traits.Kind.LATENCY)
                                && !measure.traits().ownable()
                                && Bottleneck.isReached(variant)))
                .flatMap(each -> each);
    }

    /** Leaders that move back and forth explain how often they move. */
    private Stream<Finding> movingLeaders(Measure measure) {
        return Stream.of(measure.name())
                .filter(List.of(ShardMeasures.TRANSFERS, ShardMeasures.LEADER_CHANGES)::contains)
                .flatMap(name -> HotMachine.hottest(question.explained(), name).stream())
                .flatMap(most -> Stream.of(ShardMeasures.Quantity.LOAD, ShardMeasures.Quantity.LEADERS)
                        .map(ShardMeasures.Quantity::imbalance)
                        .flatMap(subject -> hotMachine(most, subject, hot -> hot.reason() == HotMachine.Reason.MOVING)))
                .limit(1);
    }

    private Stream<Finding> leaderlessKeys(Measure measure) {
        return HotMachine.hottest(question.explained(), measure.name())
                .flatMap(worst -> LeaderlessKeys.of(question.run(), worst)
                        .filter(keys -> keys.accountsFor(measure.name()))
                        .map(Finding.of(Kind.LEADERLESS_KEYS, measure.name(), List.of(worst))::with))
                .stream();
    }

    /** A hot machine explains how uneven the machines are, and if it is saturated, what a lack of capacity causes. */
    private Stream<Finding> hotMachine(Measure measure, Optional<Delay> delay) {
        boolean asked = ShardMeasures.spreadOf(measure.name()).isPresent();
        String subject = asked ? measure.name() : "";
        Optional<VariantRecord> variant;
        if (asked || isThroughput(measure)) {
            variant = HotMachine.hottest(question.explained(), asked ? subject : ShardMeasures.Quantity.BUSY.max());
        } else if (delay.filter(found -> !measure.traits().ownable()
                        && Bottleneck.isWaitForMachine(found.part().cause()))
                .isPresent()) {
            variant = delay.map(Delay::variant);
        } else {
            // Under faults, losses and long waits may have other causes.
            variant = HotMachine.hottest(question.explained(), measure.name())
                    .filter(worst ->
                            (Overload.raises(measure) || Overload.isMeasure(measure) || measure.is(Traits.Kind.LOSS))
                                    && (Overload.isOfGroup(worst)
                                            || !measure.traits().ownable())
                                    && (Overload.isAnywhere(worst) || isLosing(worst))
                                    && (Variants.faults(worst).isEmpty()
                                            || Blame.ofLosses(List.of(worst))
                                                    .filter(blame -> Bottleneck.isWaitForMachine(
                                                            blame.cause().cause()))
                                                    .isPresent()));
        }
        return variant.filter(some -> asked || !hasStorm(some)).stream()
                .flatMap(some -> hotMachine(some, subject, hot -> asked || (hot.isSaturated() && hot.explainsWaits())));
    }

    private Stream<Finding> hotMachine(VariantRecord variant, String subject, Predicate<HotMachine> matters) {
        return HotMachine.of(question.run(), variant, subject).filter(matters).stream()
                .map(Finding.of(Kind.HOT_MACHINE, subject, List.of(variant))::with);
    }

    /** The limit of a group explains its throughput, and whatever its overload raises. */
    private Stream<Finding> limits(Measure measure, Optional<Delay> delay) {
        if (isThroughput(measure)) {
            // Where nothing is saturated, the cause of many losses says more.
            return question.explained().stream().anyMatch(Bottleneck::isReached)
                    ? limits(variant -> Bottleneck.of(variant).isPresent())
                    : Stream.empty();
        }
        boolean raised = (Overload.raises(measure) || Overload.isMeasure(measure))
                && delay.map(found -> Bottleneck.overloads(found.variant())).orElse(true);
        return limits(variant -> raised
                && (Overload.isOfGroup(variant) || !measure.traits().ownable() || spendsMostInGroup(delay))
                && Bottleneck.overloads(variant));
    }

    private static boolean spendsMostInGroup(Optional<Delay> delay) {
        return delay.filter(found -> Variants.waitsForGroup(found.variant())
                        && found.part().cause().is(CauseTrait.CALLEE_FAULT))
                .isPresent();
    }

    /** In a retry storm, what is saturated would have room for the load. */
    private static boolean hasStorm(VariantRecord variant) {
        return Blame.ofLosses(List.of(variant))
                .filter(blame -> blame.cause().cause().is(CauseTrait.STORM))
                .isPresent();
    }

    /** Finds the limits of the curves that have such a variant. */
    private Stream<Finding> limits(Predicate<VariantRecord> which) {
        List<VariantRecord> found = Bottleneck.curves(question.explained()).stream()
                .filter(curve -> curve.stream().anyMatch(which.and(variant -> !hasStorm(variant))))
                .flatMap(List::stream)
                .toList();
        return found.isEmpty() ? Stream.empty() : Stream.of(Finding.of(Kind.GROUP_LIMIT, "", found));
    }

    private static boolean isThroughput(Measure measure) {
        return List.of(Measures.THROUGHPUT, Measures.OPERATIONS_OK).contains(measure.name());
    }

    private static boolean isLosing(VariantRecord variant) {
        return LeftOut.lost(variant).filter(lost -> lost.share() > LeftOut.MANY).isPresent();
    }

    private static boolean isLag(Measure measure) {
        return List.of(Measures.FOLLOWER_LAG, Measures.FOLLOWER_LAG_AT_END).contains(measure.name());
    }

    private Stream<Finding> snapshotLoops() {
        return Variants.measure(question.run(), Measures.SNAPSHOTS_SENT)
                .flatMap(sent -> Blame.of(sent, question.explained()))
                .map(this::finding)
                .stream();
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
        // If requests fail during an outage, the slowest successes may come from another time.
        if (breakBound
                || List.of(QueueMeasures.DEAD_LETTERS, Measures.OUTAGE_REQUESTS).contains(measure.plainName())) {
            return 0;
        }
        return !question.chosen() || Delay.isOutage(measure) || Losses.lower(measure) ? LeftOut.MANY : MOST;
    }

    /** No arithmetic gives the capacity of a service that waits for the group, so the time of its requests must explain it. */
    private Stream<Finding> backlog(Measure measure) {
        List<VariantRecord> behind = question.explained().stream()
                .filter(variant -> Variants.waitsForGroup(variant) && Overload.of(variant))
                .toList();
        return Variants.measure(question.run(), measure.sibling(Measures.SOJOURN + ".mean"))
                .filter(any -> Losses.lower(measure) || Overload.isMeasure(measure))
                .flatMap(sojourn -> Delay.of(sojourn, behind))
                .map(this::finding)
                .stream();
    }

    /** What interrupts a group also makes its clients give up or try again. Their own settings explain only an outage. */
    private Stream<Finding> indirect(Measure measure) {
        return measure.is(Traits.Kind.PERIOD) && measure.owner().isEmpty()
                ? Stream.concat(losses(0), repetitions())
                        .filter(cause -> Delay.isOutage(measure) || !cause.key().startsWith("workload."))
                : Stream.empty();
    }

    private Stream<Finding> losses(double above) {
        return Blame.ofLosses(question.explained())
                .filter(blame -> blame.whole() > above)
                .filter(this::concernsQuestion)
                .map(this::finding)
                .stream();
    }

    private Stream<Finding> repetitions() {
        return Blame.ofRepetitions(question.explained()).filter(this::concernsQuestion).map(this::finding).stream();
    }

    /** What the operations of a called group cost its users is among the causes of their own requests. */
    private boolean concernsQuestion(Blame blame) {
        return !Variants.isBehindService(question.run(), blame.cause().of())
                || question.measures().stream()
                        .noneMatch(measure -> measure.traits().ownable());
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
                                        each.load().isEmpty() ? 0 : 1 / (1 + each.excess()))
                                .with(new Explanation.TierLoad(each.load()))));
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

    private Finding finding(Cause cause, double share, Explanation explanation, Predicate<VariantRecord> has) {
        return new Finding(
                Kind.CAUSE,
                cause.name(),
                cause.key(),
                question.explained().stream().filter(has).toList(),
                share,
                Optional.of(explanation));
    }
}
