package dev.drydock.cli.check;

import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.OperationText;
import dev.drydock.check.model.CallChecker;
import dev.drydock.check.model.CallException;
import dev.drydock.check.model.JointOrder;
import dev.drydock.check.model.MissingKeys;
import dev.drydock.check.model.Spec;
import dev.drydock.check.model.Violation;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Call;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.HistorySource;
import dev.drydock.record.edn.RecordedCalls;
import dev.drydock.scenario.run.TooLittleMemory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A history of another object than a register. */
final class CheckedCalls<S> implements Checked {
    private static final int LONGEST_CALL = 60;

    /** How long a model may take for its last step after the time is up. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final String file;
    private final Spec<S> spec;
    private final S initial;
    private final RecordedCalls recorded;
    private final MissingKeys answered;

    /** Null before the verdict. */
    private volatile CallChecker<S> checker;

    private volatile JointOrder together;

    /** @param initial as the user wrote it; empty for that of the model */
    CheckedCalls(String file, Spec<S> spec, Optional<String> initial, RecordedCalls recorded, boolean missingKeys) {
        this.file = file;
        this.spec = spec;
        this.recorded = recorded;
        try {
            this.initial = initial.isPresent() ? spec.initial(EdnHistory.plainValue(initial.get())) : spec.initial();
        } catch (IllegalArgumentException e) {
            throw new InputException("--initial: " + e.getMessage(), e);
        }
        if (this.initial == null) {
            throw new InputException("the model " + spec.name() + " must have an initial state that is not null");
        }
        answered = missingKeys
                ? MissingKeys.read(recorded, spec, initial.isEmpty() || this.initial.equals(spec.initial()))
                : new MissingKeys(recorded.calls(), List.of());
    }

    @Override
    public String model() {
        return spec.name();
    }

    @Override
    public boolean isKeyed() {
        return recorded.keyed();
    }

    @Override
    public HistorySource source() {
        return recorded.source();
    }

    @Override
    public List<Call> operations() {
        return answered.calls();
    }

    @Override
    public boolean hasSuccess() {
        return recorded.calls().stream().anyMatch(Call::isAnswered);
    }

    @Override
    public Map<String, List<ClientOperation>> byKey() {
        Map<String, List<ClientOperation>> byKey = new LinkedHashMap<>();
        operations()
                .forEach(call -> byKey.computeIfAbsent(call.key(), key -> new ArrayList<>())
                        .add(call));
        return byKey;
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (isKeyed()) {
            notes.add("The operations have keys, so each key is checked as a " + model() + " of its own.");
        }
        notes.addAll(answered.notes());
        Optional.ofNullable(checker).flatMap(CallChecker::ignored).ifPresent(notes::add);
        List<String> functions = operations().stream()
                .filter(Call::isAnswered)
                .map(Call::function)
                .distinct()
                .toList();
        if (functions.size() == 1
                && !(model().equals("mutex")
                        && operations().stream().filter(Call::isAnswered).count() > 1)
                && operations().stream()
                        .allMatch(call -> call.output() == null || call.output().equals(call.input()))) {
            notes.add("Only calls of " + functions.getFirst() + " succeeded, and none returned a value.");
        }
        return notes;
    }

    @Override
    public HistoryVerdict verdict(Deadline deadline) {
        return decided(deadline, () -> {
            checker = new CallChecker<>(spec, initial, operations());
            HistoryVerdict verdict = checker.verdict(deadline);
            together = verdict instanceof HistoryVerdict.Linearizable ? checker.together(deadline) : null;
            return verdict;
        });
    }

    @Override
    public JointOrder together(Deadline deadline) {
        return together;
    }

    @Override
    public HistoryVerdict verdictWithTies(Deadline deadline) {
        List<Call> tied = operations().stream()
                .map(each -> new Call(
                        each.process(),
                        each.key(),
                        each.function(),
                        each.input(),
                        each.output(),
                        source().givenTime(each.invokedNanos()),
                        source().givenTime(each.completedNanos()),
                        each.outcome()))
                .toList();
        return decided(deadline, () -> new CallChecker<>(spec, initial, tied).verdict(deadline));
    }

    /** Searches in a thread of its own, so that the time limit also holds if a step of the model never ends. */
    private HistoryVerdict decided(Deadline deadline, Supplier<HistoryVerdict> search) {
        FutureTask<HistoryVerdict> task = new FutureTask<>(() -> HeapWatch.call(search));
        Thread.ofPlatform().daemon().name("search").start(task);
        try {
            return task.get(Math.max(0, deadline.left().toMillis()) + GRACE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return undecided(HistoryVerdict.Undecided.TIME_UP);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return undecided("the check was stopped");
        } catch (ExecutionException e) {
            return switch (e.getCause()) {
                case OutOfMemoryError full ->
                    undecided("the memory ran out; " + TooLittleMemory.setting() + " gives more");
                case CallException wrong ->
                    throw new InputException(
                            file + ": "
                                    + source().unit()
                                            .of(source().origin(wrong.call()).invokedAt()) + ": " + wrong.getMessage(),
                            wrong);
                case RuntimeException other -> throw other;
                default -> throw new IllegalStateException(e.getCause());
            };
        }
    }

    private static HistoryVerdict undecided(String reason) {
        return new HistoryVerdict.Undecided("", reason);
    }

    @Override
    public Optional<Explained> explain(HistoryVerdict verdict, Deadline deadline) {
        if (!(verdict instanceof HistoryVerdict.NotLinearizable(String key))) {
            return Optional.empty();
        }
        Violation violation = checker.violation(() -> deadline.getAsBoolean() || isMemoryLow());
        Optional<String> remedy = checker.initialValueThatFits(violation, Deadline.brief())
                .map(value -> "With --initial " + Call.text(value) + ", the history would be linearizable.");
        return Optional.of(new Explained(
                key,
                violation.title().toLowerCase(Locale.ROOT).replace(' ', '-'),
                violation.title(),
                violation.sentence(this::name),
                remedy,
                List.copyOf(violation.calls()),
                violation.calls().getFirst(),
                Stream.of(violation.calls(), violation.order(), violation.around())
                        .<ClientOperation>flatMap(List::stream)
                        .distinct()
                        .sorted(Comparator.comparingLong(ClientOperation::invokedNanos))
                        .toList(),
                violation.isSpecific(),
                List.copyOf(violation.order()),
                "The end of a valid order up to that operation: "));
    }

    private static boolean isMemoryLow() {
        return HeapWatch.usedShare() > 0.9;
    }

    private String name(Call call) {
        FilePlaces places = new FilePlaces(source());
        return ShortText.of(OperationText.of(call), LONGEST_CALL) + " (process " + places.clientOf(call) + ", "
                + places.where(call).orElseThrow() + ")";
    }
}
