package dev.drydock.scenario.run;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.Expectation;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Expect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Decides whether the expectations of a scenario are met.
 *
 * <p>A check holds if it held in every trial; it is undecided if no trial violated it but at least one was undecided,
 * or if nothing was checked. An expected failure is met if the check failed in some trial. Bounds on measures are
 * decided by {@link dev.drydock.verdict.BoundJudge}.
 */
final class Judgement {
    private Judgement() {}

    /** @param expects without conditions */
    static List<Expectation> of(List<Expect> expects, BoundWords bounds, List<Verdict> verdicts, int trials) {
        Evidence evidence = new Evidence(trials, "trial");
        return expects.stream()
                .map(expect -> switch (expect) {
                    case Expect.Holds holds -> Expectation.of(check(holds, meant(holds.check(), verdicts)));
                    case Expect.Fails fails ->
                        Expectation.of(contrary(fails, meant(fails.check(), verdicts), evidence));
                    case Expect.Either either ->
                        Expectation.of(either(either, meant(either.check(), verdicts), evidence));
                    case Expect.Bound bound -> bounds.result(bound);
                    case Expect.With with ->
                        throw new IllegalArgumentException("still has a condition: " + with.text());
                })
                .toList();
    }

    /**
     * Returns the verdicts that expectations are about. If reads may be stale, no trial has checked that all of its history is
     * linearizable, so that never holds; a stale read refutes it.
     *
     * @param staleTrials number of trials with a stale read
     */
    static List<Verdict> withLinearizable(List<Verdict> verdicts, int staleTrials, int trials) {
        List<Verdict> all = new ArrayList<>(verdicts);
        if (!meant(Checks.LINEARIZABLE_WRITES, verdicts).isEmpty()) {
            all.add(
                    staleTrials > 0
                            ? Verdict.broken(
                                    Checks.LINEARIZABLE,
                                    staleTrials + " of " + CountText.of(trials, "trial") + ", by stale reads")
                            : Verdict.notChecked(
                                    Checks.LINEARIZABLE, "reads may be stale, so only writes were checked"));
        }
        return all;
    }

    /** Returns the verdicts of a run, in which expected failures count as held. */
    static List<Verdict> withoutExpected(List<Expect> expects, List<Verdict> verdicts) {
        return verdicts.stream()
                .map(verdict -> verdict.status() != Status.BROKEN
                        ? verdict
                        : isExpected(expects, verdict) ? verdict.expected() : unexpected(verdict))
                .toList();
    }

    /** Says of the count of trials, with which a tally begins, that those failed. */
    private static Verdict unexpected(Verdict broken) {
        return Verdict.broken(broken.name(), "failed in " + broken.detail(), broken.violation())
                .withEndings(broken.endings());
    }

    private static boolean isExpected(List<Expect> expects, Verdict verdict) {
        return expects.stream()
                .anyMatch(expect -> (expect instanceof Expect.Fails fails
                                && Checks.covers(fails.check(), verdict.name()))
                        || (expect instanceof Expect.Either either && Checks.covers(either.check(), verdict.name())));
    }

    private static List<Verdict> meant(String check, List<Verdict> verdicts) {
        return verdicts.stream()
                .filter(verdict -> Checks.covers(check, verdict.name()))
                .toList();
    }

    private static Optional<Verdict> first(List<Verdict> verdicts, Status status) {
        return verdicts.stream().filter(verdict -> verdict.status() == status).findFirst();
    }

    /** Correct nodes can leave a kind of request without success, so that is a failure only for an expectation that names it. */
    private static Optional<Verdict> unserved(List<Verdict> meant) {
        return first(meant(Checks.SERVED, meant), Status.UNDECIDED);
    }

    private static Verdict contrary(Expect.Fails fails, List<Verdict> meant, Evidence trials) {
        return first(meant, Status.BROKEN)
                .or(() -> unserved(meant))
                .map(verdict -> Verdict.held(fails.text(), trials, verdict.detail()))
                .orElseGet(() -> Verdict.broken(fails.text(), fails.check() + " failed in no trial"));
    }

    private static Verdict either(Expect.Either either, List<Verdict> meant, Evidence trials) {
        String seen = first(meant, Status.BROKEN)
                .or(() -> first(meant, Status.UNDECIDED))
                .map(Verdict::detail)
                .orElse(meant.isEmpty() ? "there was nothing to check" : "it held");
        return Verdict.held(either.text(), trials, seen);
    }

    private static Verdict check(Expect.Holds holds, List<Verdict> meant) {
        String text = holds.text();
        Function<Verdict, String> detail =
                verdict -> (meant.size() > 1 ? verdict.name() + ": " : "") + verdict.detail();
        if (meant.isEmpty()) {
            return Verdict.notChecked(text, "nothing to check: no trial has such a verdict");
        }
        Verdict any = meant.getFirst();
        return first(meant, Status.BROKEN)
                .map(Judgement::unexpected)
                .or(() -> unserved(meant))
                .map(verdict -> Verdict.broken(text, detail.apply(verdict)))
                .or(() ->
                        first(meant, Status.UNDECIDED).map(verdict -> Verdict.notChecked(text, detail.apply(verdict))))
                .orElseGet(() -> Verdict.held(
                        text,
                        any.evidence() == null ? new Evidence(1, "trial") : any.evidence(),
                        holds.check().equals(Checks.INVARIANTS) ? named(meant) : any.detail()));
    }

    /** Names a few invariants, so that their pass is not taken for that of a protocol's whole list. */
    private static String named(List<Verdict> held) {
        return held.size() > 2
                ? "all " + held.size() + " invariants held, over %s"
                : held.stream().map(each -> each.name() + ": " + each.detail()).collect(Collectors.joining("; "));
    }
}
