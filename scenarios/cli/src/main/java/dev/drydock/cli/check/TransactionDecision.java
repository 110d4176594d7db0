package dev.drydock.cli.check;

import dev.drydock.check.transaction.RecordedCheck;
import dev.drydock.check.transaction.TransactionResult;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Anomaly;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Dependency;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.RecordedTransactions;
import dev.drydock.report.history.TransactionPage;
import dev.drydock.scenario.run.DrydockVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The verdict on a history of transactions, with everything that a reader must know beside it.
 *
 * <p>If no level was asked for, the verdict is that of the strictest. That is linearizability for transactions, so the exit status means
 * the same for every history, and a script that forgets the option cannot pass an anomaly.
 *
 * @param name of the file
 */
record TransactionDecision(
        String name,
        RecordedTransactions transactions,
        Optional<IsolationLevel> asked,
        TransactionResult result,
        List<String> notes) {
    private static final int LONGEST_QUOTE = 40;

    static TransactionDecision of(
            HistoryFile file, RecordedTransactions transactions, ModelChoice choice, Deadline deadline) {
        Optional<String> initial = choice.initial().map(EdnHistory::value).filter(value -> !value.equals("nil"));
        if (initial.filter(TransactionDecision::isCollection).isPresent()) {
            throw new InputException("--initial must be one value for all keys of transactions, such as 0, not "
                    + choice.initial().get() + "; for others, begin the history with a transaction that writes them");
        }
        TransactionResult result =
                RecordedCheck.of(transactions, initial, choice.level().stream().toList(), deadline);
        List<String> notes = new ArrayList<>(file.notes());
        TransactionDecision decision =
                new TransactionDecision(file.name(), transactions, choice.level(), result, List.of());
        decision.anomalies().stream().findFirst().ifPresent(shown -> {
            tie(shown, transactions).ifPresent(notes::add);
            failure(shown, transactions).ifPresent(notes::add);
        });
        result.likelyInitial()
                .filter(value -> initial.isEmpty() && !isCollection(value) && value.length() <= LONGEST_QUOTE)
                .ifPresent(value -> notes.add("If every register starts as " + value + ", add --initial "
                        + CommandLineText.quoted(value) + "."));
        Stream.of(result.notes(), transactions.source().notes()).forEach(notes::addAll);
        choice.forRegistersOnly()
                .forEach(option -> notes.add("This ignores " + option + ", which does not apply to transactions."));
        return new TransactionDecision(file.name(), transactions, choice.level(), result, List.copyOf(notes));
    }

    private static boolean isCollection(String value) {
        return value.startsWith("{") || value.startsWith("[");
    }

    private static Optional<String> tie(Anomaly anomaly, RecordedTransactions file) {
        return anomaly.edges().stream()
                .filter(edge -> edge.kind() == Dependency.Kind.REAL_TIME)
                .flatMap(edge -> {
                    int first = anomaly.transactions().get(edge.from()).number();
                    int second = anomaly.transactions().get(edge.to()).number();
                    return file.source().givenTime(file.ended(first))
                                    == file.source().givenTime(file.began(second))
                            ? Stream.of("A tie may have decided: the transaction of " + file.where(first)
                                    + " ended at the same time as that of " + file.where(second)
                                    + " began, and they were taken in the order of their lines.")
                            : Stream.empty();
                })
                .findFirst();
    }

    /** A client that records a timeout as a failure makes a correct database look wrong. */
    private static Optional<String> failure(Anomaly anomaly, RecordedTransactions file) {
        return anomaly.transactions().stream()
                .filter(each -> each.outcome() == Outcome.FAIL)
                .findFirst()
                .map(failed -> "The transaction of " + file.where(failed.number())
                        + file.source().inNotation(" is recorded as :fail")
                        + file.error(failed.number())
                                .map(error -> " with " + ShortText.of(error, LONGEST_QUOTE))
                                .orElse("")
                        + file.source().inNotation(". If it may have committed, as after a timeout, record :info."));
    }

    /** Returns the level that decides the exit status. */
    IsolationLevel level() {
        return asked.orElse(IsolationLevel.STRICT_SERIALIZABLE);
    }

    Verdict verdict() {
        return result.verdict(level());
    }

    /**
     * Returns the anomalies that the level forbids, the worst first. If the level was asked for, any of them refutes it, so
     * proofs by cases, which are harder to read, come last.
     */
    List<Anomaly> anomalies() {
        return result.against(level()).stream()
                .sorted(Comparator.comparing(one -> asked.isPresent() && one.byCases()))
                .toList();
    }

    /** Returns the answer in a few words, which start in lower case. */
    String headline() {
        Verdict.Status status = verdict().status();
        if (status == Verdict.Status.HELD) {
            return level().word();
        } else if (asked.isPresent()) {
            return status == Verdict.Status.BROKEN ? "not " + level().word() : level().word() + " was not checked";
        }
        Optional<IsolationLevel> strongest = result.strongest();
        if (strongest.isEmpty()) {
            return "not even " + IsolationLevel.READ_UNCOMMITTED.word();
        }
        String held = result.strongestHeld().map(IsolationLevel::word).orElse("");
        if (status == Verdict.Status.UNDECIDED) {
            return held.isEmpty() ? "not checked" : "at least " + held + "; no level is contradicted";
        }
        String next = IsolationLevel.USUAL
                .get(IsolationLevel.USUAL.indexOf(strongest.get()) + 1)
                .word();
        if (held.isEmpty()) {
            return "not " + next + "; no weaker level was checked";
        }
        return (strongest.get().word().equals(held) ? "" : "at least ") + held + ", but not " + next;
    }

    /** Returns the number of transactions in words, with those that did not commit. */
    String counts() {
        return CountText.grouped(transactions.size(), "transaction")
                + (result.failed() > 0 ? ", " + CountText.grouped(result.failed()) + " failed" : "")
                + (result.unknown() > 0 ? ", " + CountText.grouped(result.unknown()) + " unknown" : "");
    }

    TransactionPage page() {
        return new TransactionPage(
                name.substring(name.lastIndexOf('/') + 1),
                headline() + " (" + counts() + ")",
                level(),
                result,
                notes,
                DrydockVersion.number());
    }

    /** Says how to ask for less, if no level was asked for and a weaker one holds. */
    Optional<String> advice() {
        return result.strongestHeld()
                .filter(held -> asked.isEmpty() && held != level())
                .map(held -> "The exit status is that of " + level().word()
                        + ". If your system promises less, add an option such as --consistency " + held.word() + ".");
    }
}
