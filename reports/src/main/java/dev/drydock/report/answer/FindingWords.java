package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Bottleneck;
import dev.drydock.record.Expectation;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Traits;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.matrix.LivenessAnswer;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.ForgetfulDisks;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Question;
import dev.drydock.verdict.Selection;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts each kind of finding into words. */
record FindingWords(Question question, Selection chosen, Optional<LiveComparison> beside) {
    /** Returns what the answer says of a finding, followed by any sentences that only add details. */
    List<String> of(Finding finding) {
        RunRecord run = question.run();
        String subject = finding.subject();
        return switch (finding.kind()) {
            case FAILURE -> FailureAnswer.of(run, isFirst(finding));
            case BOUNDARY -> new SearchAnswer(run).sentences();
            case RANKING -> List.of(RankingAnswer.of(run));
            case LIVE -> List.of(LiveAnswer.of(run, beside.orElseThrow()).orElseThrow());
            case LIVENESS -> List.of(LivenessAnswer.of(run).orElseThrow());
            case VALUE -> value(finding);
            case CHECKS -> said(finding, CheckAnswer.of(run, Questions.checks(run), isFirst(finding)));
            case CAUSE ->
                new CauseAnswer(
                                run,
                                finding,
                                explained().filter(any -> chosen.cause().equals(Optional.of(finding))))
                        .sentences();
            case BOTTLENECK -> bottleneck(finding);
            case DISK_LOSS ->
                said(
                        finding,
                        diskLoss(ForgetfulDisks.excused(finding.variant()).orElseThrow())
                                + " before the failure, which is therefore no evidence of a bug in the protocol");
            case NO_STEADY_STATE ->
                List.of(Words.sentence(CurveAnswer.overloadedEnds(run, finding.variants())
                                .orElseGet(() -> new SettingWords(run).with(finding.variants()))
                        + "there is no steady state: the backlog kept growing"));
            case LEFT_OUT, OTHER_LOSSES -> losses(finding);
            case NO_VALUE -> said(finding, "no trial has a value for " + subject);
            case NOT_CHECKED ->
                List.of("Not checked: "
                        + Words.few(finding.variants().stream()
                                .flatMap(variant -> variant.expectations().stream())
                                .filter(each -> each.status() == Verdict.Status.UNDECIDED)
                                .map(Expectation::text)
                                .distinct()
                                .toList())
                        + ".");
            case SHORT_TRIALS ->
                said(
                        finding,
                        "the trials are too short to tell: add --set duration=" + Math.round(finding.weight() / 1e9)
                                + "s");
            case WEAK_PASS ->
                List.of((run.variants().size() == 1
                                ? ""
                                : "With " + new SettingWords(run).of(List.of(finding.variant())) + ": ")
                        + verdict(finding).caveat().orElseThrow() + ".");
            case NOT_REPEATABLE ->
                said(finding, "a trial that ran twice had different events, so a seed may not repeat this result");
            case REPEATABLE -> List.of(Words.sentence(verdict(finding).detail()));
            case FAULTS_OVER_IN_WARMUP -> said(finding, "all faults were over within " + warmup());
            case FAULT_BEGAN_IN_WARMUP -> said(finding, "a fault began in " + warmup());
            case BIASED_BOUND, BIASED_PERCENTILE -> said(finding, percentile(finding));
            case WARNING -> List.of("Warning: " + subject);
            case MODEL_LIMIT ->
                run.limits().stream()
                        .filter(limit -> limit.name().equals(subject))
                        .map(LimitNotes::sentence)
                        .toList();
            case SLOW_OPERATIONS -> said(finding, "some operations outlasted the outage: " + measured(finding));
            case MEMBER_BEHIND ->
                said(finding, behind(ForgetfulDisks.behind(finding.variant()).orElseThrow()));
            case UNTESTED_LIES ->
                said(
                        finding,
                        "no lying disk lost a write"
                                + (finding.variant().trials().stream()
                                                .anyMatch(trial ->
                                                        trial.timeline().isEmpty())
                                        ? " in the trials with a timeline"
                                        : "")
                                + "; to test one, crash its node while it lies");
            case OTHER_BACKLOG ->
                said(finding, "the backlog of " + (subject.isEmpty() ? "the group" : subject) + " kept growing");
            case LEADER_ELSEWHERE, SIDE_EFFECT -> said(finding, measured(finding));
            case HARMLESS_FAULTS ->
                said(
                        finding,
                        subject.isEmpty()
                                ? "faults did no noticeable harm: no " + Variants.noun(run) + " was lost or much slower"
                                : "the faults caused no outage: operations took about as long before them");
        };
    }

    /** Returns the result that states the value which the main cause explains, so that the cause can refer to it. */
    Optional<Finding> explained() {
        return chosen.cause()
                .flatMap(Finding::explanation)
                .flatMap(cause -> chosen.results().stream()
                        .filter(result ->
                                measure(result).filter(cause::explains).isPresent())
                        .findFirst());
    }

    private Optional<Measure> measure(Finding result) {
        return switch (result.kind()) {
            case VALUE -> Variants.measure(question.run(), result.subject());
            case FAILURE ->
                FailureAnswer.value(result.subject(), result.variant())
                        .filter(any -> isFirst(result))
                        .map(MeasureSummary::measure);
            default -> Optional.empty();
        };
    }

    private boolean isFirst(Finding result) {
        return chosen.results().getFirst().equals(result);
    }

    private List<String> said(Finding finding, String clause) {
        return List.of(Words.sentence(new SettingWords(question.run()).with(finding.variants()) + clause));
    }

    private List<String> value(Finding finding) {
        RunRecord run = question.run();
        Measure measure = measure(finding).orElseThrow();
        List<String> clauses = run.variants().size() > 1
                ? CurveAnswer.of(run, measure).orElseGet(() -> new SweepAnswer(run, measure).clauses())
                : Stream.concat(
                                Stream.of(MeasureWords.clause(finding.variant(), finding.summary(), isFirst(finding))),
                                MeasureWords.worst(finding.summary()).stream())
                        .toList();
        boolean partial = measure.is(Traits.Kind.LATENCY)
                && isFirst(finding)
                && run.variants().stream()
                        .anyMatch(variant -> LeftOut.of(measure, variant).isPresent());
        String first = Words.sentence((partial ? "counting successes only, " : "") + clauses.getFirst());
        return clauses.size() == 1
                ? List.of(first)
                : List.of(first, measure.title() + ": " + String.join("; ", clauses.subList(1, clauses.size())) + ".");
    }

    private List<String> bottleneck(Finding finding) {
        String load = Bottlenecks.of(finding.variant()).stream()
                .filter(each ->
                        each.tier().equals(finding.subject()) && !each.load().isEmpty())
                .map(Bottleneck::load)
                .findFirst()
                .orElse(finding.subject() + " cannot keep up");
        return said(
                finding, (finding.variants().size() == question.run().variants().size() ? "overloaded: " : "") + load);
    }

    private List<String> losses(Finding finding) {
        long losing = question.variants().stream()
                .flatMap(variant -> Variants.summary(variant, finding.subject()).stream())
                .filter(lost -> lost.max() > 0)
                .count();
        return List.of(Words.sentence((losing > finding.variants().size() ? "at worst, " : "")
                + new SettingWords(question.run()).with(finding.variants())
                + LeftOutWords.clause(new LeftOut(finding.summary()))));
    }

    private static String measured(Finding finding) {
        return MeasureWords.clause(finding.variant(), finding.summary(), false);
    }

    private static Verdict verdict(Finding finding) {
        return Variants.verdict(finding.variant(), finding.subject()).orElseThrow();
    }

    private String warmup() {
        return "the warm-up of " + Quantities.plainTime(question.run().warmupNanos()) + ", which is not measured";
    }

    private static String diskLoss(TrialRecord trial) {
        DiskLoss loss = DiskLoss.first(trial).orElseThrow();
        return String.format(
                Locale.ROOT, "in trial %d, %s (at %.1f s)", trial.number(), loss.what(), loss.nanos() / 1e9);
    }

    private static String behind(TrialRecord trial) {
        return diskLoss(trial) + ", and a member ended "
                + Quantities.count(trial.measures().get(Measures.FOLLOWER_LAG_AT_END)) + " entries behind";
    }

    /** Longer trials are no remedy beside faults or changes of containers, because they would dilute what those do. */
    private static String percentile(Finding finding) {
        Measure measure = finding.summary().measure();
        PooledPercentile pooled =
                PooledPercentile.of(measure, finding.variant()).orElseThrow();
        int trials = pooled.summary().samples().size();
        boolean disturbed = finding.variant().trials().stream()
                .anyMatch(
                        trial -> !trial.faults().isEmpty() || !trial.replicas().isEmpty());
        String cause = disturbed ? "the trials differ in " : "the trials are too short for ";
        if (pooled.hasTooFew()) {
            long each = Math.round((double) pooled.requests() / trials);
            cause = "a trial measures about " + CountText.grouped(each, measure.noun()) + ", too few for ";
        }
        return cause
                + measure.name()
                + (trials == 1 ? "" : ", which is " + Means.pooled(pooled))
                + (disturbed ? "" : ": run longer trials, not more");
    }
}
