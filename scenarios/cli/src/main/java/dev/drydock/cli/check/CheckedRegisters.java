package dev.drydock.cli.check;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.Explanation;
import dev.drydock.check.FailedCas;
import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.LinearizabilityChecker;
import dev.drydock.check.Model;
import dev.drydock.check.OrderFinder;
import dev.drydock.check.RecordedChecker;
import dev.drydock.check.cause.Cause;
import dev.drydock.check.cause.CauseFinder;
import dev.drydock.check.cause.CauseText;
import dev.drydock.check.cause.Remedy;
import dev.drydock.check.cause.RemedyFinder;
import dev.drydock.check.model.JointOrder;
import dev.drydock.check.transaction.LookalikeKeys;
import dev.drydock.record.Action;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.FailureReason;
import dev.drydock.record.edn.HistoryForm;
import dev.drydock.record.edn.HistorySource;
import dev.drydock.record.edn.RecordedHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A history of registers.
 *
 * @param options without limits
 * @param inferred true if the operations turned out to have keys, although the model kv was not asked for
 */
record CheckedRegisters(RecordedHistory recorded, CheckOptions options, RecordedChecker checker, boolean inferred)
        implements Checked {
    /** @param initial as the user wrote it */
    static CheckedRegisters of(
            RecordedHistory recorded, Optional<Model> asked, FailedCas failedCas, String initial, boolean missingKeys) {
        boolean inferred = recorded.keyed() && !asked.equals(Optional.of(Model.KV));
        CheckOptions options = CheckOptions.of(inferred ? Model.KV : asked.orElse(Model.CAS_REGISTER))
                .withFailedCas(failedCas)
                .withInitial(Optional.of(EdnHistory.value(initial)));
        return new CheckedRegisters(recorded, options, new RecordedChecker(recorded, options, missingKeys), inferred);
    }

    static HistoryForm form(Model model) {
        return switch (model) {
            case REGISTER -> HistoryForm.REGISTER;
            case CAS_REGISTER -> HistoryForm.CAS_REGISTER;
            case KV -> HistoryForm.KV;
        };
    }

    @Override
    public String model() {
        return options.model().toString();
    }

    @Override
    public boolean isKeyed() {
        return options.model() == Model.KV;
    }

    @Override
    public HistorySource source() {
        return recorded.source();
    }

    @Override
    public List<Operation> operations() {
        return checker.observations().operations();
    }

    @Override
    public boolean hasSuccess() {
        return recorded.history().operations().stream().anyMatch(each -> each.outcome() == Outcome.OK);
    }

    @Override
    public Map<String, List<ClientOperation>> byKey() {
        Map<String, List<ClientOperation>> byKey = new LinkedHashMap<>();
        Stream<Operation> otherFailures =
                recorded.failed().stream().filter(each -> recorded.reason(each) == FailureReason.UNSTATED);
        Stream.concat(operations().stream(), otherFailures)
                .distinct()
                .sorted(Comparator.comparingLong(Operation::invokedNanos))
                .forEach(operation -> byKey.computeIfAbsent(operation.action().key(), key -> new ArrayList<>())
                        .add(operation));
        return byKey;
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (inferred) {
            notes.add("The operations have keys, so each key is a register of its own, as with --model kv.");
        }
        if (recorded.versioned()) {
            notes.add("The values are pairs [version value]; the versions are not checked.");
        }
        LookalikeKeys.note(
                        operations().stream().map(each -> each.action().key()).distinct())
                .ifPresent(notes::add);
        notes.addAll(checker.observations().notes());
        if (operations().isEmpty() && recorded.failed().isEmpty()) {
            notes.add("This history has no client operations, only events of the nemesis.");
        }
        if (operations().stream().anyMatch(each -> each.outcome() == Outcome.OK)
                && operations().stream()
                        .allMatch(each -> each.outcome() != Outcome.OK || each.action() instanceof Action.Write)) {
            notes.add("No read or compare-and-set succeeded, so any order of the writes fits.");
        }
        return notes;
    }

    @Override
    public HistoryVerdict verdict(Deadline deadline) {
        return HeapWatch.call(() -> checker.verdict(deadline));
    }

    @Override
    public JointOrder together(Deadline deadline) {
        return JointOrder.ofRegisters(
                checker.certain(operations()), options.initial().orElseThrow(), checker.decisive(), deadline);
    }

    @Override
    public HistoryVerdict verdictWithTies(Deadline deadline) {
        List<Operation> tied = checker.certain(operations()).stream()
                .map(each -> new Operation(
                        each.process(),
                        each.action(),
                        source().givenTime(each.invokedNanos()),
                        source().givenTime(each.invokedNanos()),
                        source().givenTime(each.completedNanos()),
                        each.outcome()))
                .toList();
        return new LinearizabilityChecker(within(deadline).withFailedCas(checker.decisive()), true)
                .verdict(new History(tied));
    }

    @Override
    public Optional<Explained> explain(HistoryVerdict verdict, Deadline deadline) {
        return switch (verdict) {
            case HistoryVerdict.NotLinearizable no ->
                Optional.of(explain(no.key(), checker.certain(operations()), checker.decisive(), deadline));
            case HistoryVerdict.Linearizable yes ->
                yes.wrongIfObserved().map(key -> explain(key, operations(), FailedCas.OBSERVED, deadline));
            case HistoryVerdict.Undecided open -> Optional.empty();
        };
    }

    private Explained explain(String key, List<Operation> all, FailedCas reading, Deadline deadline) {
        List<Operation> operations = onKey(key, all);
        Explanation found = new LinearizabilityChecker(options.withFailedCas(reading))
                .explain(new History(operations), key, deadline);
        CheckOptions limited = within(Deadline.brief()).withFailedCas(reading);
        // A delete that found no key cannot be the reason why there was none.
        List<Operation> failed = onKey(key, recorded.failed()).stream()
                .filter(each -> each.action() instanceof Action.Cas || recorded.reason(each) == FailureReason.UNSTATED)
                .toList();
        Cause cause = new CauseFinder(limited).find(found.wrong(), operations, failed);
        Optional<Remedy> remedy =
                new RemedyFinder(limited).find(cause, found.wrong().core(), operations);
        CauseText words =
                new CauseText(new FilePlaces(source(), checker.observations().foundNoKey()));
        boolean byTies = cause instanceof Cause.Unnamed
                && hasTiesInAProcess(found.wrong().core());
        return new Explained(
                key,
                cause.getClass()
                        .getSimpleName()
                        .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
                        .toLowerCase(Locale.ROOT),
                words.title(cause),
                byTies
                        ? "these operations have no order in which each process keeps its own, as it must at equal"
                                + " times too."
                        : words.sentence(cause),
                remedy.map(words::sentence),
                List.copyOf(cause.operations()),
                found.wrong().culprit(),
                List.copyOf(found.wrong().core()),
                found.finished(),
                byTies ? List.of() : List.copyOf(found.wrong().order()),
                cause instanceof Cause.Impossible || cause instanceof Cause.Unnamed
                        ? "A valid order up to that operation: "
                        : "");
    }

    /** The search for causes compares times, which do not order such operations. */
    private static boolean hasTiesInAProcess(List<Operation> operations) {
        Map<Integer, Long> ends = new LinkedHashMap<>();
        return operations.stream()
                .anyMatch(each -> Objects.equals(ends.put(each.process(), each.completedNanos()), each.invokedNanos()));
    }

    @Override
    public List<ClientOperation> order(List<ClientOperation> operations, Optional<ClientOperation> culprit) {
        OrderFinder finder = new OrderFinder(within(Deadline.longest()).withFailedCas(checker.decisive()));
        List<Operation> given = operations.stream().map(Operation.class::cast).toList();
        List<Operation> all = culprit.isPresent() ? checker.certain(given) : checker.counted(given);
        return List.copyOf((culprit.isPresent() ? finder.findUntil((Operation) culprit.get(), all) : finder.find(all))
                .orElse(List.of()));
    }

    private CheckOptions within(Deadline deadline) {
        return options.withLimits(Long.MAX_VALUE, deadline);
    }

    private static List<Operation> onKey(String key, List<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.action().key().equals(key))
                .toList();
    }
}
