package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.OperationText;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Json;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.OperationLines;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** JSON output of {@link CheckCommand}. */
@Json(name = "history", value = "Whether a history is linearizable.")
public record CheckJson(
        @Json("The file.") String history,

        @Json("The object that it was checked against, such as cas-register or queue.")
        String model,

        @Json("Number of operations.") int operations,
        @Json("The exit status is 0, 1 or 3.") Answer verdict,
        @Json(inline = true) Optional<Passed> passed,

        @Json("If not linearizable or undecided: the object.")
        Optional<String> key,

        @Json(inline = true) Optional<Explanation> explanation,

        @Json("If undecided: what ran out, that no operation succeeded, or that an answer was not understood.")
        Optional<String> reason,

        @Json(value = "How the file was read, and what was ignored or assumed.", omitEmpty = true)
        List<String> notes) {

    enum Answer {
        LINEARIZABLE,
        NOT_LINEARIZABLE,
        UNDECIDED
    }

    record Passed(
            @Json("If linearizable: number of objects.") int objects,

            @Json("If linearizable only because failed compare-and-sets prove nothing: the violation otherwise.")
            Optional<Violation> ifFailedCasObserved) {}

    @Json(name = "violation", value = "Why the operations cannot be ordered.")
    record Violation(
            @Json("The object with the violation.") String key,
            @Json(inline = true) Explanation explanation) {}

    record Explanation(
            @Json("The reason.") Cause cause,

            @Json("Whether the cause was found in time; for a conflict on one register, core is then minimal.")
            boolean explanationFinished,

            @Json("The operation that fits nowhere.") Operation culprit,
            @Json("Operations that conflict.") List<Operation> core,

            @Json("A valid order up to the culprit; for other objects than registers, its end.")
            List<Operation> order) {
        static Explanation of(Decision decision, Explained why) {
            return new Explanation(
                    new Cause(
                            why.kind(),
                            why.title(),
                            why.sentence(),
                            why.remedy(),
                            Operation.all(decision, why.named())),
                    why.finished(),
                    Operation.of(decision, why.culprit()),
                    Operation.all(decision, why.core()),
                    Operation.all(decision, why.order()));
        }
    }

    record Cause(
            @Json("Such as stale-read.") String kind,
            String title,
            String sentence,

            @Json("A change that would make the history linearizable.")
            Optional<String> remedy,

            List<Operation> operations) {}

    @Json(name = "operation", value = "An operation of a client.")
    record Operation(
            int process,

            @Json("If the file names the process; its number is then negative.")
            Optional<String> processName,

            @Json("Such as read -> 1.") String operation,
            @Json("How it ended.") Outcome outcome,
            @Json("Time in the file, or position.") long invoked,
            @Json("Missing if it never ended.") OptionalLong completed,
            int invokedLine,
            OptionalInt completedLine,
            OptionalLong index,
            Optional<String> error) {
        static List<Operation> all(Decision decision, List<ClientOperation> operations) {
            return operations.stream().map(each -> of(decision, each)).toList();
        }

        static Operation of(Decision decision, ClientOperation operation) {
            OperationLines origin = decision.history().source().origin(operation);
            long completed = operation.completedNanos();
            return new Operation(
                    operation.process(),
                    decision.history().source().processName(operation),
                    OperationText.of(operation),
                    operation.outcome(),
                    operation.invokedNanos(),
                    completed == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(completed),
                    origin.invokedLine(),
                    origin.completedLine(),
                    origin.index(),
                    origin.error());
        }
    }

    static CheckJson of(Decision decision, Optional<Explained> why) {
        Optional<Violation> violation = why.map(found -> new Violation(found.key(), Explanation.of(decision, found)));
        Optional<Passed> passed = Optional.empty();
        Optional<String> key = Optional.empty();
        Optional<Explanation> explanation = Optional.empty();
        Optional<String> reason = Optional.empty();
        Answer answer = switch (decision.verdict()) {
            case HistoryVerdict.Linearizable yes -> {
                passed = Optional.of(new Passed(yes.keys(), violation));
                yield Answer.LINEARIZABLE;
            }
            case HistoryVerdict.NotLinearizable no -> {
                key = violation.map(Violation::key);
                explanation = violation.map(Violation::explanation);
                yield Answer.NOT_LINEARIZABLE;
            }
            case HistoryVerdict.Undecided open -> {
                key = Optional.of(open.key());
                reason = Optional.of(open.reason());
                yield Answer.UNDECIDED;
            }
        };
        return new CheckJson(
                decision.file().name(),
                decision.history().model(),
                decision.history().operations().size(),
                answer,
                passed,
                key,
                explanation,
                reason,
                decision.notes());
    }
}
