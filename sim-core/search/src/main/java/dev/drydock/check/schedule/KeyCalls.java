package dev.drydock.check.schedule;

import dev.drydock.check.cause.Cause;
import dev.drydock.check.cause.CauseText;
import dev.drydock.check.cause.HistoryResult;
import dev.drydock.check.cause.Places;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.RequestId;
import dev.drydock.record.Action;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The history of one key, which the checker of trials judges. Its time moves on only when a request follows an answer.
 * So two schedules leave the same history if the same operations overlap, and a search counts them as one state.
 */
final class KeyCalls {
    /** From this number of calls on, a history is long. */
    private static final int LONG = 500;

    /** Number of the latest reads, and of the latest writes, that {@link #looksRight} takes. */
    private static final int RECENT = 40;

    private static final CauseText WORDS = new CauseText(new Places() {
        @Override
        public OptionalInt line(ClientOperation operation) {
            return OptionalInt.empty();
        }

        @Override
        public Optional<String> error(ClientOperation operation) {
            return Optional.empty();
        }

        @Override
        public String client() {
            return "client";
        }

        @Override
        public String noValue() {
            return "nothing";
        }

        @Override
        public String failed() {
            return "had been turned away";
        }
    });

    private final Map<RequestId, ClientCall> calls = new TreeMap<>(ClientLaws.BY_ID);
    private final transient List<ClientCall> oldestFirst = new ArrayList<>();

    /** Even while requests come, and odd while answers do. */
    private int time = 2;

    /** Whether the laws of a log have checked every answer so far. */
    private boolean inLogOrder = true;

    private boolean reported;

    /** Adds the first attempt of a request. */
    ClientCall asked(ClientRequest request, int client) {
        time += time % 2;
        ClientCall call = new ClientCall(request, client, time);
        calls.put(request.id(), call);
        oldestFirst.add(call);
        return call;
    }

    /** @param checkedByLog whether the laws of a log have checked this answer */
    void answered(ClientCall call, KeyValueResult result, boolean checkedByLog) {
        time |= 1;
        inLogOrder &= checkedByLog;
        call.answered(result, time);
    }

    /** Whether a write of this value has been sent, and is not known to have failed. */
    boolean mayHold(String value) {
        return oldestFirst.reversed().stream()
                .anyMatch(call -> !call.request.command().readOnly()
                        && call.mayHaveWritten()
                        && RealCommands.value(call.request.command()).equals(value));
    }

    /**
     * Returns why the history is not linearizable, but only once.
     *
     * @param unknownPast whether writes from before the first request may take effect, at any time
     */
    Optional<String> violation(boolean unknownPast) {
        if (inLogOrder || reported) {
            return Optional.empty();
        }
        List<Operation> operations = new ArrayList<>();
        calls.values().forEach(call -> call.addTo(operations));
        if (unknownPast) {
            allowForPast(operations);
        }
        operations.sort(Comparator.comparingLong(Operation::invokedNanos));
        Optional<String> sentence = HistoryResult.violation(new History(operations))
                .map(cause -> WORDS.title(cause).toLowerCase(Locale.ROOT) + ": "
                        + WORDS.sentence(cause).replaceFirst("\\.$", "")
                        + (cause instanceof Cause.FailedThoughEqual ? "" : decisiveFailure(operations)));
        reported = sentence.isPresent();
        return sentence;
    }

    /**
     * Names a failed compare-and-set without which the history would be linearizable. The fault may be that reply, long
     * before the operation that shows it.
     */
    private static String decisiveFailure(List<Operation> operations) {
        for (Operation suspect : operations.reversed()) {
            if (suspect.outcome() == Outcome.FAIL && suspect.action() instanceof Action.Cas cas) {
                List<Operation> others = new ArrayList<>(operations);
                others.remove(suspect);
                if (HistoryResult.violation(new History(others)).isEmpty()) {
                    return ". That follows only because client " + suspect.process() + "'s compare-and-set from "
                            + CommandText.value(cas.expected())
                            + " was answered \"not swapped\", so that reply may be the fault";
                }
            }
        }
        return "";
    }

    /**
     * Returns true if the history is long, and its recent part alone explains a call. Judging all of it after every answer
     * would take quadratic time.
     */
    boolean looksRight(ClientCall call) {
        if (inLogOrder || calls.size() < LONG) {
            return false;
        }
        List<Operation> operations = new ArrayList<>();
        call.addTo(operations);
        List<Operation> own = List.copyOf(operations);
        int reads = 0;
        int writes = 0;
        for (ClientCall other : oldestFirst.reversed()) {
            boolean read = other.request.command().readOnly();
            if (reads >= RECENT && writes >= RECENT) {
                break;
            } else if (!other.equals(call) && (read ? reads++ < RECENT : other.mayHaveWritten() && writes++ < RECENT)) {
                other.addTo(operations);
            }
        }
        for (Operation past : allowForPast(operations)) {
            String value = ((Action.Write) past.action()).value();
            if (own.stream().anyMatch(each -> concerns(each.action(), value))) {
                return false;
            }
        }
        operations.sort(Comparator.comparingLong(Operation::invokedNanos));
        return HistoryResult.violation(new History(operations)).isEmpty();
    }

    private static boolean concerns(Action action, String value) {
        return switch (action) {
            case Action.Read read -> read.value().equals(Optional.of(value));
            case Action.Write write -> write.value().equals(value);
            case Action.Cas cas -> cas.value().equals(value) || cas.expected().equals(value);
        };
    }

    /** Adds and returns an old write of each value that was seen but not written, and drops failed swaps, which any such write explains. */
    private static List<Operation> allowForPast(List<Operation> operations) {
        operations.removeIf(each -> each.outcome() == Outcome.FAIL);
        Set<String> written = new TreeSet<>();
        List<Operation> past = new ArrayList<>();
        List<Operation> byEnd = new ArrayList<>(operations);
        byEnd.sort(Comparator.comparingLong(
                each -> each.action() instanceof Action.Read ? each.completedNanos() : each.invokedNanos()));
        for (Operation operation : byEnd) {
            Optional<String> seen = switch (operation.action()) {
                case Action.Read read -> read.value();
                case Action.Write write -> {
                    written.add(write.value());
                    yield Optional.empty();
                }
                case Action.Cas cas -> {
                    written.add(cas.value());
                    yield Optional.of(cas.expected());
                }
            };
            seen.filter(written::add)
                    .map(value -> new Action.Write(operation.action().key(), value))
                    .ifPresent(write -> past.add(new Operation(0, write, 0, 0, Long.MAX_VALUE, Outcome.INFO)));
        }
        operations.addAll(past);
        return past;
    }
}
