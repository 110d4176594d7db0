package dev.drydock.record;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The result of a check: it held, was broken, or was not checked. Create it with {@link #held}, {@link #broken} or {@link
 * #notChecked}, so that nothing holds without evidence.
 *
 * @param name the invariant or check, such as {@code Election Safety} or {@code linearizable}
 * @param detail a sentence that says how it was broken, what was checked, or why nothing was
 * @param evidence what was looked at; null unless it held, and in records of versions up to 0.3.0
 * @param endings the parts of the system that were not whole at the end; only {@link Checks#COMPLETE} has any
 * @param anomaly the transactions that broke {@link Checks#CONSISTENT}; otherwise null
 * @param violation how it was broken, even if the scenario expects that; otherwise null
 * @param caveat what qualifies a pass, such as how few requests overlapped: sentences without the last full stop. The
 *     detail ends with them, and a summary must keep them
 */
public record Verdict(
        String name,
        Status status,
        String detail,
        Evidence evidence,
        List<Ending> endings,
        Anomaly anomaly,
        Violation violation,
        Optional<String> caveat) {

    /** Possible results of a check. */
    public enum Status {
        HELD,
        BROKEN,
        /** Not checked: there was nothing to check, or too little to decide. */
        UNDECIDED
    }

    public Verdict {
        endings = endings == null ? List.of() : List.copyOf(endings);
        violation = violation == null && status == Status.BROKEN ? Violation.PLAIN : violation;
    }

    /** Creates a verdict that has only words for its violation, and no caveat. */
    public Verdict(
            String name, Status status, String detail, Evidence evidence, List<Ending> endings, Anomaly anomaly) {
        this(name, status, detail, evidence, endings, anomaly, null, Optional.empty());
    }

    /** Creates a verdict without an anomaly. */
    public Verdict(String name, Status status, String detail, Evidence evidence, List<Ending> endings) {
        this(name, status, detail, evidence, endings, null);
    }

    /** Creates a verdict without endings. */
    public Verdict(String name, Status status, String detail, Evidence evidence) {
        this(name, status, detail, evidence, null);
    }

    /** Creates a verdict without evidence. */
    public Verdict(String name, Status status, String detail) {
        this(name, status, detail, null);
    }

    /**
     * Returns the verdict of a check that found nothing wrong. If it looked at nothing, it is not checked.
     *
     * @param detail in which {@code %s} is replaced by the evidence, such as {@code %s are linearizable}
     */
    public static Verdict held(String name, Evidence evidence, String detail) {
        return evidence.count() > 0
                ? new Verdict(name, Status.HELD, detail.replace("%s", evidence.words()), evidence)
                : notChecked(name, "there was no " + evidence.unit() + " to check");
    }

    /** Returns the verdict of a check that found something wrong. */
    public static Verdict broken(String name, String how) {
        return new Verdict(name, Status.BROKEN, how);
    }

    /** Returns the verdict of a check that found this violation. */
    public static Verdict broken(String name, String how, Violation violation) {
        return new Verdict(name, Status.BROKEN, how, null, null, null, violation, Optional.empty());
    }

    /** Returns the verdict of a check among these, if it failed. */
    public static Optional<Verdict> failed(List<Verdict> verdicts, String check) {
        return verdicts.stream()
                .filter(each -> each.name().equals(check) && each.status() == Status.BROKEN)
                .findFirst();
    }

    /** Returns the verdict of a check that could not decide, with the reason. */
    public static Verdict notChecked(String name, String why) {
        return new Verdict(name, Status.UNDECIDED, why);
    }

    /** Returns this broken verdict as one that fails no run, because the scenario expects the failure. */
    public Verdict expected() {
        return new Verdict(
                name,
                Status.HELD,
                "failed, as expected: " + detail,
                null,
                endings,
                anomaly,
                violation == null ? Violation.PLAIN : violation,
                caveat);
    }

    /** Returns true if the check was broken, as the scenario expects. */
    public boolean failedAsExpected() {
        return status == Status.HELD && violation != null;
    }

    /** Returns the first thing that went wrong, without its time or advice; the detail if there is nothing shorter. */
    public String gist() {
        return violation == null || violation.gist().isEmpty() ? detail : violation.gist();
    }

    /** Returns this pass with further sentences in its caveat, which lack the last full stop. */
    public Verdict qualified(String sentences) {
        String all = caveat.map(before -> before + ". ").orElse("") + sentences;
        return new Verdict(
                name, status, detail + ". " + sentences, evidence, endings, anomaly, violation, Optional.of(all));
    }

    /** Returns this verdict in other words. */
    public Verdict reworded(UnaryOperator<String> words) {
        Violation other = violation == null || violation.gist().isEmpty()
                ? violation
                : violation.withGist(words.apply(violation.gist()));
        return new Verdict(name, status, words.apply(detail), evidence, endings, anomaly, other, caveat.map(words));
    }

    /** Returns this verdict with the parts of the system that were not whole at the end. */
    public Verdict withEndings(List<Ending> others) {
        return new Verdict(name, status, detail, evidence, others, anomaly, violation, caveat);
    }

    /** Returns this verdict with the transactions that broke it. */
    public Verdict withAnomaly(Anomaly shown) {
        return new Verdict(name, status, detail, evidence, endings, shown, violation, caveat);
    }
}
