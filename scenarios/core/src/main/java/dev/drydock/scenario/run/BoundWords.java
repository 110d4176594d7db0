package dev.drydock.scenario.run;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Estimate;
import dev.drydock.record.Evidence;
import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds.Cause;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Unit;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.record.course.MessageMeasures;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.EntryMeasures;
import dev.drydock.scenario.Expect;
import dev.drydock.sim.service.spec.ServiceSpec;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.BoundJudge;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Ruling;
import java.util.List;
import java.util.Optional;

/**
 * Puts what the judge says about a bound into the words that the record keeps.
 *
 * @param services of the scenario, with its queues
 */
record BoundWords(BoundJudge judge, List<ServiceSpec> services) {
    private static final int MAX_NAMED = 3;

    Expectation result(Expect.Bound expect) {
        List<Ruling> rulings = judge.rulings(expect.rule());
        Ruling decisive = rulings.getFirst();
        String detail = where(decisive) + detail(decisive) + leftOut(decisive) + alsoHolds(rulings);
        Verdict verdict = switch (decisive.status()) {
            case HELD -> Verdict.held(expect.text(), new Evidence(trials(), "trial"), detail);
            case BROKEN -> Verdict.broken(expect.text(), detail);
            case UNDECIDED -> Verdict.notChecked(expect.text(), detail);
        };
        return Expectation.of(verdict, decisive.grounds());
    }

    /** Names the service, unless the bound does or there is only one. */
    private String where(Ruling ruling) {
        Measure measure = ruling.bound().measure();
        boolean open = ruling.bound().unnamed()
                && measure.traits().ownable()
                && (!measure.owner().isEmpty()
                        || (services.size() > 1 && ruling.samples().isPresent()));
        return open ? "in " + owner(ruling) + ", " : "";
    }

    private String owner(Ruling ruling) {
        String owner = ruling.bound().measure().owner();
        return owner.isEmpty() ? EntryMeasures.entry(services).orElse("") : owner;
    }

    private String alsoHolds(List<Ruling> rulings) {
        String named = owner(rulings.getFirst());
        List<String> others = rulings.stream()
                .map(this::owner)
                .filter(owner -> !owner.equals(named))
                .distinct()
                .sorted()
                .toList();
        if (others.isEmpty() || rulings.getFirst().status() != Status.HELD) {
            return "";
        }
        return "; also holds in "
                + (others.size() > MAX_NAMED ? others.size() + " others" : ListText.of(others, "and"));
    }

    private String detail(Ruling ruling) {
        Bound bound = ruling.bound();
        if (ruling.samples().isEmpty()) {
            return trials() == 1 ? "the trial had no value" : "none of " + trials() + " trials had a value";
        }
        MeasureSummary samples = ruling.samples().get();
        return switch (ruling.cause()) {
            case VALUE ->
                seen(samples)
                        + (ruling.status() == Status.UNDECIDED
                                ? "; the percentile is within rounding error of the bound, so loosen the bound by 0.1 %"
                                : doubt(ruling) + onAverage(ruling));
            case UNANSWERED ->
                (bound.measure().unit() == Unit.NANOSECONDS ? "more than " : "")
                        + Quantities.format(
                                samples.mean().value(), bound.measure().unit())
                        + ", counting the " + things(bound) + " that were never "
                        + (noun(bound).equals(MessageMeasures.NOUN) ? "handled" : "answered");
            case NOT_OVER -> notOver(samples);
            case BACKLOG -> measured(bound) + backlog(ruling, samples);
            case LOST ->
                measured(bound) + LeftOutWords.withoutOwner(new LeftOut(samples)) + allowed(ruling) + close(ruling);
            case LATE -> measured(bound) + late(bound, samples) + allowed(ruling) + close(ruling);
            case UNFINISHED ->
                measured(bound)
                        + LeftOutWords.withoutOwner(LeftOut.all(bound.measure(), judge.observed()::summary)
                                .orElseThrow());
            case NO_VALUE -> samples.samples().size() + " of " + trials() + " trials had a value; " + seen(samples);
            case FEW_REQUESTS ->
                measured(bound) + "all trials together have too few " + things(bound) + " for this percentile";
        };
    }

    /** Says if all trials together are on the other side of the bound, or else if the interval contains it. */
    private String doubt(Ruling ruling) {
        boolean held = ruling.status() == Status.HELD;
        return PooledPercentile.of(
                        ruling.samples().orElseThrow(), judge.observed().latencies())
                .filter(pooled -> ruling.bound().isMetBy(pooled.nanos()) != held)
                .map(pooled ->
                        ", but " + Means.pooled(pooled) + ", which would " + (held ? "break" : "meet") + " the bound")
                .orElse(close(ruling));
    }

    /** A bound on a longest or largest value is easily taken for one on every trial. */
    private String onAverage(Ruling ruling) {
        MeasureSummary all = ruling.samples().orElseThrow();
        long beyond = all.samples().stream()
                .filter(value -> !ruling.bound().isMetBy(value))
                .count();
        return ruling.status() == Status.HELD && Means.isExtreme(all.measure()) && beyond > 0
                ? "; met on average, but not in " + beyond + " of " + CountText.grouped(trials(), "trial")
                : "";
    }

    private static String close(Ruling ruling) {
        return ruling.isClose() ? "; too close to call without more trials" : "";
    }

    private String notOver(MeasureSummary samples) {
        String open = trials() == 1
                ? "a period was not over when the trial ended"
                : "in " + samples.censored().size() + " of " + trials() + " trials a period was not over at the end";
        return (trials() == 1 ? "at least " : "mean above ")
                + Quantities.value(samples.mean(), samples.measure().unit()) + ": " + open;
    }

    private String backlog(Ruling ruling, MeasureSummary overloaded) {
        long growing = overloaded.samples().stream().filter(value -> value == 1).count();
        String where = growing == trials() ? "" : " in " + growing + " of " + CountText.grouped(trials(), "trial");
        return "there is no steady state" + where
                + switch (ruling.status()) {
                    case BROKEN -> ", and the bound cannot hold while the backlog grows";
                    case UNDECIDED ->
                        ", so it may not last; if the overload is intended, add overloaded = 100% to expect";
                    case HELD -> "";
                };
    }

    private String late(Bound bound, MeasureSummary share) {
        boolean loses = judge.countsLosses(bound)
                && LeftOut.all(bound.measure(), judge.observed()::summary).isPresent();
        return Quantities.format(share.mean().value(), Unit.SHARE) + " of the "
                + things(bound)
                + (trials() == 1 ? "" : " of all trials") + (loses ? " were lost or" : "") + " took longer than "
                + Quantities.plainTime(Math.round(bound.value()));
    }

    private String noun(Bound bound) {
        return summary(bound)
                .map(MeasureSummary::measure)
                .orElse(bound.measure())
                .noun();
    }

    private String things(Bound bound) {
        return noun(bound) + "s";
    }

    private static String allowed(Ruling ruling) {
        boolean looksEqual = ruling.status() == Status.BROKEN
                && Quantities.format(ruling.limit(), Unit.SHARE)
                        .equals(Quantities.format(
                                ruling.samples().orElseThrow().mean().value(), Unit.SHARE));
        return looksEqual
                ? ", just over what the bound allows"
                : ", and the bound allows " + (ruling.limit() == 0 ? "none" : Quantities.percent(ruling.limit()));
    }

    /** Names the requests that the measure leaves out, unless the ruling is about them. */
    private String leftOut(Ruling ruling) {
        return List.of(Cause.UNANSWERED, Cause.LOST, Cause.UNFINISHED).contains(ruling.cause())
                ? ""
                : LeftOut.of(ruling.bound().measure(), judge.observed()::summary)
                        .map(out -> "; " + LeftOutWords.withoutOwner(out))
                        .orElse("");
    }

    /** Gives the value of the measure before what speaks against it. */
    private String measured(Bound bound) {
        return summary(bound)
                .map(found -> "measured "
                        + Quantities.value(found.mean(), found.measure().unit()) + ", but ")
                .orElse("");
    }

    private Optional<MeasureSummary> summary(Bound bound) {
        return judge.observed().summary(bound.measure().name());
    }

    private int trials() {
        return judge.observed().trials();
    }

    private static String seen(MeasureSummary summary) {
        Estimate mean = summary.mean();
        Unit unit = summary.measure().unit();
        return mean.samples() < 2
                ? Quantities.value(mean, unit) + " in one trial"
                : "mean " + Quantities.value(mean, unit) + " (" + Quantities.interval(mean, unit) + ")";
    }
}
