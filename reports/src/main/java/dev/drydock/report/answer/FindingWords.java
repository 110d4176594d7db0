package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.report.comparison.RankingAnswer;
import dev.drydock.report.live.LiveAnswer;
import dev.drydock.report.matrix.LivenessAnswer;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.HotMachineWords;
import dev.drydock.report.wording.LeftOutWords;
import dev.drydock.report.wording.LimitNotes;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.MeasuredWords;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Finding;
import dev.drydock.verdict.Finding.Explanation;
import dev.drydock.verdict.HotMachine;
import dev.drydock.verdict.LeaderlessKeys;
import dev.drydock.verdict.LeftOut;
import dev.drydock.verdict.LoadCurves;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Question;
import dev.drydock.verdict.Selection;
import dev.drydock.verdict.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts each kind of finding into words. */
record FindingWords(Question question, Selection chosen) {
    /** Returns what the answer says of a finding, followed by any sentences that only add details. */
    List<String> of(Finding finding) {
        RunRecord run = question.run();
        String subject = finding.subject();
        return switch (finding.kind()) {
            case FAILURE -> FailureAnswer.of(run, isFirst(finding));
            case BOUNDARY -> new SearchAnswer(run).sentences();
            case RANKING -> List.of(RankingAnswer.of(run));
            case LIVE -> List.of(LiveAnswer.of(run, finding.found(Explanation.Live.class)));
            case LIVENESS -> List.of(LivenessAnswer.of(run));
            case VALUE -> value(finding);
            case PEAK -> List.of(new PeakAnswer(run, finding.found(LoadCurves.class)).of(finding));
            case CHECKS -> {
                List<String> names =
                        finding.found(Explanation.StatedChecks.class).names();
                yield said(finding, CheckAnswer.of(run, names, chosen.results().size() == 1));
            }
            case CAUSE -> withDetails(finding);
            case BOTTLENECK -> bottleneck(finding);
            case GROUP_LIMIT -> BottleneckAnswer.of(run, finding.variants(), namesKeys());
            case HOT_MACHINE -> {
                boolean alone =
                        run.variants().size() == 1 && question.measures().size() == 1;
                HotMachine hot = finding.found(HotMachine.class);
                yield said(finding, new HotMachineWords(hot, alone && !subject.isEmpty()).clause());
            }
            case LEADERLESS_KEYS -> said(finding, leaderless(finding.found(LeaderlessKeys.class), subject));
            case DISK_LOSS ->
                said(
                        finding,
                        diskLoss(finding.found(Explanation.LostWrites.class))
                                + ", so this failure does not imply a protocol bug");
            case NO_STEADY_STATE ->
                List.of(
                        continues(finding) && !where(finding).isEmpty()
                                ? (finding.variants().size() == 1 ? "That variant" : "Those variants")
                                        + " never reached a steady state."
                                : Words.sentence(CurveAnswer.overloadedEnds(run, finding.variants())
                                                .orElseGet(() -> where(finding))
                                        + "the system never reached a steady state"));
            case LEFT_OUT, OTHER_LOSSES -> losses(finding);
            case WAIT_IN_BALANCER -> {
                double nanos = finding.found(Explanation.Time.class).nanos();
                yield said(finding, "the mean wait in the balancer was " + Quantities.time(nanos));
            }
            case NO_VALUE -> said(finding, noValue(finding.found(Explanation.Unmeasured.class)));
            case NOT_CHECKED ->
                List.of("Not checked: "
                        + Words.few(finding.variants().stream()
                                .flatMap(variant -> variant.expectations().stream())
                                .filter(each -> each.status() == Verdict.Status.UNDECIDED)
                                .map(each -> Words.code(each.text()))
                                .distinct()
                                .toList())
                        + ".");
            case SHORT_TRIALS -> {
                long seconds = Math.round(finding.found(Explanation.Time.class).nanos() / 1e9);
                yield said(finding, "the trials are too short to tell: add `--set duration=" + seconds + "s`");
            }
            case WEAK_PASS ->
                List.of((run.variants().size() == 1
                                ? ""
                                : "With " + new SettingWords(run).of(List.of(finding.variant())) + ": ")
                        + verdict(finding).caveat().orElseThrow() + ".");
            case STALE_READS -> {
                MeasureSummary stale = finding.summary();
                boolean brief =
                        finding.variants().size() > 1 || question.measures().contains(stale.measure());
                yield stale.max() == 0
                        ? said(finding, "reads are not guaranteed to be linearizable, although none was stale")
                        : said(finding, "reads are not linearizable" + (brief ? "" : ": " + measured(finding)));
            }
            case NOT_REPEATABLE ->
                said(finding, "two runs of one trial differed, so the seed may not reproduce this result");
            case REPEATABLE -> List.of(Words.sentence(verdict(finding).detail()));
            case FAULTS_OVER_IN_WARMUP -> said(finding, "all faults ended during " + warmup());
            case FAULT_BEGAN_IN_WARMUP -> said(finding, "a fault started during " + warmup());
            case BIASED_BOUND, BIASED_PERCENTILE -> said(finding, percentile(finding));
            case REORDERING ->
                List.of(Words.sentence("resending messages that arrived out of order can explain the gap: set "
                        + Words.setting(subject, "true")));
            case UNLIKE_MEASURED ->
                run.measured().stream()
                        .filter(check -> check.service().equals(subject))
                        .map(MeasuredWords::mismatch)
                        .toList();
            case WARNING -> List.of("Warning: " + subject);
            case EXAMPLE, MODEL_LIMIT ->
                run.limits().stream()
                        .filter(limit -> limit.name().equals(subject))
                        .map(LimitNotes::sentence)
                        .toList();
            case SLOW_OPERATIONS ->
                said(
                        finding,
                        "some " + finding.summary().measure().noun() + "s outlasted the outage: " + measured(finding));
            case MEMBER_BEHIND -> said(finding, behind(finding.found(Explanation.LostWrites.class)));
            case UNTESTED_LIES -> {
                boolean some = finding.variant().trials().stream()
                        .anyMatch(trial -> trial.timeline().isEmpty());
                String in = some ? " in the trials with a timeline" : "";
                yield said(finding, "no lying disk lost a write" + in + "; to test one, crash its node while it lies");
            }
            case OTHER_BACKLOG ->
                said(
                        finding,
                        "the backlog of " + (subject.isEmpty() ? "the group" : Words.code(subject)) + " kept growing");
            case LEADER_ELSEWHERE, SIDE_EFFECT -> said(finding, measured(finding));
            case HARMLESS_FAULTS ->
                said(
                        finding,
                        subject.isEmpty()
                                ? "faults did no noticeable harm: no " + Variants.noun(run) + " was lost or much slower"
                                : "the faults caused no outage: operations took about as long as before");
        };
    }

    /** Returns the result that states the value which the main cause explains, so that the cause can refer to it. */
    private Optional<Finding> explained() {
        return chosen.cause()
                .flatMap(Finding::explanation)
                .flatMap(cause -> chosen.results().stream()
                        .filter(result ->
                                measure(result).filter(cause::explains).isPresent())
                        .findFirst());
    }

    private Optional<Measure> measure(Finding result) {
        return switch (result.kind()) {
            case VALUE -> Optional.of(result.found(Explanation.Value.class).measure());
            case FAILURE ->
                FailureAnswer.value(result.subject(), result.variant())
                        .filter(any -> isFirst(result) && isOnlyFailure(result))
                        .map(MeasureSummary::measure);
            default -> Optional.empty();
        };
    }

    /** Otherwise its sentence ends with the other variants, to which a cause would seem to refer. */
    private boolean isOnlyFailure(Finding result) {
        return Failure.of(question.run()).stream()
                        .filter(each -> each.what().equals(result.subject()))
                        .count()
                == 1;
    }

    private boolean isFirst(Finding result) {
        return chosen.results().getFirst().equals(result);
    }

    /** The details of the main cause are shown apart from the answer, so they repeat what they refer to. */
    private List<String> withDetails(Finding finding) {
        CauseAnswer cause = cause(finding);
        List<String> all = new ArrayList<>(cause.sentences());
        if (chosen.cause().equals(Optional.of(finding)) && cause.hasRelief()) {
            String where = new SettingWords(question.run()).with(finding.variants());
            all.add(
                    1,
                    new CauseAnswer(question.run(), finding, where, Optional.empty(), false, false)
                            .sentences()
                            .getFirst());
        }
        return all;
    }

    private CauseAnswer cause(Finding cause) {
        boolean main = chosen.cause().equals(Optional.of(cause));
        return new CauseAnswer(
                question.run(), cause, where(cause), explained().filter(any -> main), continues(cause), namesKeys());
    }

    /** Returns false after a failed bound, where a key would read as advice that has not been tried. */
    private boolean namesKeys() {
        return chosen.results().stream()
                .filter(result -> result.kind() == Finding.Kind.FAILURE)
                .flatMap(result -> result.found(Explanation.Failures.class).all().stream())
                .allMatch(broken -> broken.check().isPresent());
    }

    /** Returns true if the words of a finding take the place of the full stop before them. */
    boolean isAttached(Finding finding) {
        return finding.kind() == Finding.Kind.CAUSE && cause(finding).endsTheResult();
    }

    /** Returns the findings of the answer in their order: a cause follows the result that it explains. */
    List<Finding> told() {
        List<Finding> told = new ArrayList<>(chosen.results());
        chosen.cause()
                .ifPresent(cause -> told.add(
                        explained().map(result -> told.indexOf(result) + 1).orElse(told.size()), cause));
        told.addAll(chosen.caveats());
        return told;
    }

    /** Returns true if a finding is about those variants of a sweep with which the one before it ends. */
    private boolean continues(Finding finding) {
        List<Finding> told = told();
        int place = told.indexOf(finding);
        if (place < 1) {
            return false;
        }
        Finding before = told.get(place - 1);
        return finding.variants()
                .equals(
                        switch (before.kind()) {
                            case VALUE -> statement(before).last();
                            case CAUSE, BOTTLENECK -> before.variants();
                            default -> List.<VariantRecord>of();
                        });
    }

    private String where(Finding finding) {
        // The references of a ranking need not be told from its variants.
        RunRecord run =
                question.asks(Finding.Kind.RANKING) && question.variants().containsAll(finding.variants())
                        ? question.run().withVariants(question.variants())
                        : question.run();
        if (finding.variants().size() == run.variants().size()) {
            return "";
        }

        if (continues(finding)) {
            Finding before = told().get(told().indexOf(finding) - 1);
            if (before.kind() == Finding.Kind.BOTTLENECK
                    || (before.kind() == Finding.Kind.CAUSE && !cause(before).isOnlyCase())) {
                return "in that case, ";
            }
        }
        return new SettingWords(run).with(finding.variants());
    }

    private List<String> said(Finding finding, String clause) {
        return List.of(Words.sentence(where(finding) + clause));
    }

    private Statement statement(Finding value) {
        RunRecord run = question.run();
        Measure measure = value.found(Explanation.Value.class).measure();
        boolean whole = isFirst(value) || !chosen.results().contains(value);
        return run.variants().size() > 1
                ? CurveAnswer.of(run, measure).orElseGet(() -> new SweepAnswer(run, measure).statement())
                : new Statement(
                        MeasureWords.clause(value.variant(), value.summary(), whole),
                        MeasureWords.worst(value.summary()).filter(any -> !whole || !Means.isExtreme(measure)).stream()
                                .toList(),
                        List.of());
    }

    private List<String> value(Finding finding) {
        Explanation.Value value = finding.found(Explanation.Value.class);
        Statement values = statement(finding);
        String first = Words.sentence((value.successesOnly() ? "excluding failures, " : "") + values.clause());
        return Stream.concat(Stream.of(first), values.details().stream().map(Words::sentence))
                .toList();
    }

    private List<String> bottleneck(Finding finding) {
        String recorded = finding.found(Explanation.TierLoad.class).clause();
        String load = recorded.isEmpty() ? Words.code(finding.subject()) + " cannot keep up" : recorded;
        return said(finding, (where(finding).isEmpty() ? "overloaded: " : "") + load);
    }

    private List<String> losses(Finding finding) {
        long losing = question.variants().stream()
                .flatMap(variant -> Variants.summary(variant, finding.subject()).stream())
                .filter(lost -> lost.max() > 0)
                .count();
        return List.of(Words.sentence(where(finding)
                + LeftOutWords.clause(new LeftOut(finding.summary()))
                + (losing > finding.variants().size() && !continues(finding)
                        ? ", the highest rate of any variant"
                        : "")));
    }

    private static String measured(Finding finding) {
        return MeasureWords.clause(finding.variant(), finding.summary(), false);
    }

    private static Verdict verdict(Finding finding) {
        return Variants.verdict(finding.variant(), finding.subject()).orElseThrow();
    }

    private String warmup() {
        return "the " + Quantities.plainTime(question.run().warmupNanos()) + " warm-up, which is not measured";
    }

    private static String diskLoss(Explanation.LostWrites lost) {
        DiskLoss loss = lost.loss();
        return String.format(
                Locale.ROOT, "in trial %d, %s (at %.1f s)", lost.trial().number(), loss.what(), loss.nanos() / 1e9);
    }

    private static String behind(Explanation.LostWrites lost) {
        return diskLoss(lost) + ", and a member ended "
                + Quantities.count(lost.trial().measures().get(Measures.FOLLOWER_LAG_AT_END)) + " entries behind";
    }

    /** Longer trials are no remedy beside faults or changes of containers, because they would dilute what those do. */
    private static String percentile(Finding finding) {
        Measure measure = finding.summary().measure();
        PooledPercentile pooled = finding.found(PooledPercentile.class);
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
                + Words.code(Measures.suggested(measure.name()))
                + (trials == 1 ? "" : ", which is " + Means.pooled(pooled))
                + (disturbed ? "" : ": run longer trials, not more");
    }

    private static String leaderless(LeaderlessKeys keys, String measure) {
        return (LeaderlessKeys.isOfMajority(measure)
                        ? "too many of their replicas were down or cut off at once"
                        : keys.noMajority()
                                ? "shards had no majority to elect a leader"
                                : "shards kept their majority but lost their leader")
                + ", mostly during "
                + (keys.faults().size() == 1 ? "the fault " + keys.faults().getFirst() : "the faults");
    }

    private static String noValue(Explanation.Unmeasured found) {
        return "no trial has a value for " + anyOf(found.names())
                + (found.ofGroup().isEmpty() ? "" : "; for a group, ask for " + anyOf(found.ofGroup()));
    }

    private static String anyOf(List<String> measures) {
        return ListText.of(
                measures.stream().map(Measures::suggested).map(Words::code).toList(), "or");
    }
}
