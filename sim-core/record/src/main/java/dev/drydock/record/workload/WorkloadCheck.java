package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Checks;
import dev.drydock.record.Evidence;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Judges the answers of one trial or story. Operations must be passed in the order in which they begin and end. */
public abstract class WorkloadCheck {
    /** The symptom of a listed offset that lies beyond what clients have committed. */
    public static final String COMMITTED_TOO_FAR = "committed too far";

    /** The symptom of programs of which some end with every value, and others do not. */
    public static final String PARTLY_SPREAD = "missing at some nodes";

    /** The symptom of programs whose only mistake is a final read without a result. */
    public static final String UNREAD = "unanswered final read";

    /** A text of a node is cut to this length in a sentence. */
    static final int LONGEST_TEXT = 60;

    private static final int MOST_LISTED = 5;

    /** The final reads that were answered, in the order of the nodes. */
    final List<WorkloadOperation> finalReads = new ArrayList<>();

    private final String name;
    private long attempted;
    private long acknowledged;

    /** The first answer that is wrong whatever happens later; null if there is none. */
    private String wrong;

    private Violation violation = Violation.PLAIN;

    private List<WorkloadOperation> culprits = List.of();

    WorkloadCheck(WorkloadKind kind) {
        name = nameFor(kind);
    }

    /**
     * Returns a new check for any kind but lin-kv.
     *
     * @param warmupNanos values that are sent before this time are checked, but not measured
     * @param level that transactions must keep
     */
    public static WorkloadCheck of(WorkloadKind kind, long warmupNanos, IsolationLevel level) {
        return switch (kind) {
            case LIN_KV -> throw new IllegalArgumentException("lin-kv is checked for linearizability");
            case ECHO -> new EchoCheck();
            case UNIQUE_IDS -> new IdCheck();
            case BROADCAST, G_SET -> new SetCheck(kind, warmupNanos);
            case G_COUNTER, PN_COUNTER -> new CounterCheck(kind);
            case KAFKA -> new LogCheck();
            case TXN_LIST_APPEND, TXN_RW_REGISTER -> new TransactionCheck(kind, level);
        };
    }

    /** Returns the name of the check that judges a kind of workload; one of {@link Checks#OF_ANSWERS}. */
    public static String nameFor(WorkloadKind kind) {
        return switch (kind) {
            case LIN_KV -> Checks.LINEARIZABLE;
            case ECHO -> Checks.ECHOED;
            case UNIQUE_IDS -> Checks.UNIQUE;
            case BROADCAST, G_SET, G_COUNTER, PN_COUNTER -> Checks.CONVERGED;
            case KAFKA -> Checks.LOGGED;
            case TXN_LIST_APPEND, TXN_RW_REGISTER -> Checks.CONSISTENT;
        };
    }

    /** Notes that a client sends a command. */
    public void begun(int client, long nanos, WorkloadCommand command) {}

    /** Takes an operation that has ended. Every one that has begun must end before the verdict. */
    public final void ended(WorkloadOperation operation) {
        boolean ok = operation.outcome() == Outcome.OK;
        if (counts(operation.command())) {
            attempted++;
            acknowledged += ok ? 1 : 0;
        }
        if (!ok && operation.result() != null) {
            wrong(
                    operation,
                    operation.node() + " answered the request '"
                            + operation.command().verb() + "' of " + operation.client()
                            + " with a result of the wrong type, "
                            + operation.result().getClass().getSimpleName(),
                    operation);
        } else if (ok && operation.last() && name.equals(Checks.CONVERGED)) {
            finalReads.add(operation);
            finalReads.sort(Comparator.comparing(WorkloadOperation::node, NodeNaming.ORDER));
        }
        take(operation);
    }

    /**
     * Returns the verdict, after the final reads.
     *
     * @param silence says which nodes have not answered their final reads; empty if all have
     * @param obstacle says what the scenario does to keep the nodes apart until the end; empty if nothing. Then it is not
     *     their fault if they lack something
     */
    public final Verdict verdict(Optional<String> silence, Optional<String> obstacle) {
        return verdict(silence, obstacle, false);
    }

    /** Like the other method. For programs, it names the symptoms that Maelstrom may overlook in final reads. */
    public final Verdict verdict(Optional<String> silence, Optional<String> obstacle, boolean ofPrograms) {
        if (wrong != null) {
            return Verdict.broken(name, wrong + extent(), violation);
        }
        List<String> lacks = new ArrayList<>();
        mismatch().ifPresent(lacks::add);
        if (ofPrograms && name.equals(Checks.CONVERGED)) {
            violation =
                    Violation.of(lacks.isEmpty() ? UNREAD : hasCompleteRead() ? PARTLY_SPREAD : "", violation.nanos());
        }
        silence.ifPresent(lacks::add);
        if (!lacks.isEmpty()) {
            String all = String.join("; ", lacks);
            return obstacle.map(why -> Verdict.notChecked(name, "not checked, because " + why + ": " + all))
                    .orElseGet(() -> Verdict.broken(name, all, violation));
        } else if (acknowledged > 0) {
            return conclusion(new Evidence(acknowledged, unit()));
        }
        return Verdict.notChecked(
                name,
                "not checked: clients sent " + CountText.grouped(attempted, "request")
                        + (name.equals(Checks.CONVERGED) ? " to add something" : "")
                        + (name.equals(Checks.LOGGED) ? " with a message" : "")
                        + (attempted == 0 ? "" : ", and none succeeded"));
    }

    /** Returns the operations that show the first wrong answer, which is the last of them; empty if none are known so far. */
    public final List<WorkloadOperation> culprits() {
        return culprits;
    }

    /** Adds its measures, after the final reads. */
    public void measure(Map<String, Double> measures) {}

    /** Judges an operation, or keeps what the final reads are compared with. */
    abstract void take(WorkloadOperation operation);

    /** Returns true for the requests that are evidence if they succeed. */
    boolean counts(WorkloadCommand command) {
        return !command.readOnly();
    }

    /** Returns the verdict if there is evidence, no answer was wrong by itself, and nothing is missing. */
    abstract Verdict conclusion(Evidence evidence);

    /** Returns a pass. Its detail has {@code %s} for the evidence. */
    final Verdict held(Evidence evidence, String detail) {
        return Verdict.held(name, evidence, detail);
    }

    /** Returns what the evidence counts, in the singular. */
    abstract String unit();

    /** Says how the {@link #finalReads} differ from what clients have added; empty if they do not. */
    Optional<String> mismatch() {
        return Optional.empty();
    }

    /** Returns true if the final reads are of sets, and one of them lacks nothing. */
    boolean hasCompleteRead() {
        return false;
    }

    /** Returns a clause, with its semicolon, on how many answers were wrong. */
    String extent() {
        return "";
    }

    /** Notes a wrong answer; the verdict names the first. */
    final void wrong(WorkloadOperation answer, String how, WorkloadOperation... shownBy) {
        wrong("", answer, how, shownBy);
    }

    /** Notes a wrong answer whose symptom has a name, such as {@code skipped message}. */
    final void wrong(String symptom, WorkloadOperation answer, String how, WorkloadOperation... shownBy) {
        if (wrong == null) {
            wrong = symptom.isEmpty() ? how : symptom + ": " + how;
            violatedBy(symptom, answer);
            blame(List.of(shownBy));
        }
    }

    /** Sets the symptom of the violation, and the answer that marks its moment. */
    final void violatedBy(String symptom, WorkloadOperation answer) {
        violation = Violation.of(symptom, answer.endedNanos());
    }

    /** Sets the {@link #culprits}. */
    final void blame(List<WorkloadOperation> shownBy) {
        culprits = shownBy.stream()
                .distinct()
                .sorted(Comparator.comparingLong(WorkloadOperation::endedNanos))
                .toList();
    }

    /** Lists a few things in a sentence, and counts the others: {@code n1, n2 and n3}. */
    public static String listed(List<String> all) {
        return ListText.some(all, MOST_LISTED);
    }
}
