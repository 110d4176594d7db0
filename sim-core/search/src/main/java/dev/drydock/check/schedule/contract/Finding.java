package dev.drydock.check.schedule.contract;

import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.record.Violation;
import java.util.Optional;

/** The outcome of a {@link ContractCheck}. That a promise is kept can only be said together with what was tried. */
public final class Finding {
    private final Status status;
    private final String detail;
    private final String gist;

    private Finding(Status status, String detail) {
        this(status, detail, "");
    }

    private Finding(Status status, String detail, String gist) {
        this.gist = gist;
        this.status = status;
        this.detail = detail;
    }

    /**
     * Returns that the promise is kept.
     *
     * @param tried such as {@code 20 schedules of 800 events}
     */
    public static Finding kept(String tried) {
        return new Finding(Status.HELD, "kept; checked " + tried);
    }

    /** Returns that the promise is broken in this way. */
    public static Finding broken(String how) {
        return new Finding(Status.BROKEN, how);
    }

    /** @param gist the first failure, without its script */
    static Finding broken(String how, String gist) {
        return new Finding(Status.BROKEN, how, gist);
    }

    /** Returns that nothing happened that could have broken the promise, for this reason. */
    public static Finding notChecked(String reason) {
        return new Finding(Status.UNDECIDED, "not checked: " + reason);
    }

    /** Returns broken if there is a problem, otherwise kept. */
    static Finding of(Optional<String> problem, String tried) {
        return problem.map(Finding::broken).orElseGet(() -> kept(tried));
    }

    boolean isKept() {
        return status == Status.HELD;
    }

    /** Returns the same finding, with something else that was tried. */
    Finding and(String tried) {
        return new Finding(status, detail + ", and " + tried);
    }

    Verdict verdict(String name) {
        return status == Status.BROKEN
                ? Verdict.broken(name, detail, Violation.PLAIN.withGist(gist))
                : new Verdict(name, status, detail);
    }
}
