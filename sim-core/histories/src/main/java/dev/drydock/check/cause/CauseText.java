package dev.drydock.check.cause;

import dev.drydock.check.OperationValues;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Describes a {@link Cause} and a {@link Remedy} in words.
 *
 * @param places positions of the operations in the history
 */
public record CauseText(Places places) {
    private static final int LONGEST_VALUE = 40;
    private static final int MOST_VALUES = 5;

    /** Returns a title of a few words, such as {@code Stale read}. */
    public String title(Cause cause) {
        return switch (cause) {
            case Cause.StaleRead stale when stale.initial() || places.foundNoKey(stale.observer()) -> "Missed write";
            case Cause.StaleRead stale -> staleTitle(stale.observer());
            case Cause.ReplacedEitherWay stale -> staleTitle(stale.observer());
            case Cause.ValueCameBack back -> "Overwritten value reappeared";
            case Cause.OrderDisagreement disagreement -> "Two orders";
            case Cause.LostUpdate lost -> "Lost update";
            case Cause.AbortedRead aborted -> "Aborted read";
            case Cause.FutureRead future -> "Read before write";
            case Cause.NeverWritten never -> "Value never written";
            case Cause.Impossible impossible -> isSwap(impossible.observer()) ? "Impossible swap" : "Impossible read";
            case Cause.SwappedTooEarly swapped -> "Impossible swap";
            case Cause.FailedThoughEqual failed -> "Unexplained failure";
            case Cause.Unnamed unnamed -> "No order";
        };
    }

    /** Describes the cause in one sentence, without its title. */
    public String sentence(Cause cause) {
        return switch (cause) {
            case Cause.StaleRead stale -> stale(stale);
            case Cause.ReplacedEitherWay stale ->
                did(stale.observer()) + ", but " + name(stale.replacement()) + " had replaced either that value or "
                        + madeFrom(stale.swaps()) + ".";
            case Cause.ValueCameBack back ->
                did(back.first()) + ", then " + next(back.between(), back.first()) + ", then "
                        + next(back.observer(), back.between()) + " again, but "
                        + onlyOne(back.source(), "explain both the first and the last") + ".";
            case Cause.OrderDisagreement two ->
                did(two.first()) + ", then " + next(two.second(), two.first()) + ", but " + did(two.before())
                        + ", then " + next(two.observer(), two.before())
                        + ", and each value can only come from one write.";
            case Cause.LostUpdate lost ->
                did(lost.other()) + " and " + did(lost.observer()) + ", but " + onlyOne(lost.source(), "explain both")
                        + ".";
            case Cause.AbortedRead aborted ->
                did(aborted.observer()) + ", but " + name(aborted.failed()) + " " + places.failed()
                        + places.error(aborted.failed())
                                .map(error -> " (" + shown(error) + ")")
                                .orElse("") + ".";
            case Cause.FutureRead future ->
                did(future.observer()) + " before " + name(future.write()) + ", the first write of this value, began.";
            case Cause.NeverWritten never -> neverWritten(never);
            case Cause.Impossible impossible ->
                did(impossible.observer()) + ", but the value could only be " + either(impossible.possible()) + " then"
                        + impossible
                                .earlier()
                                .map(earlier -> ": " + did(earlier) + " before that")
                                .orElse("") + ".";
            case Cause.SwappedTooEarly swapped ->
                did(swapped.observer()) + ", but whenever the value could be " + seen(swapped.observer())
                        + ", another operation needed it unchanged afterwards.";
            case Cause.FailedThoughEqual failed ->
                name(failed.failed()) + " failed, although the value was "
                        + shown(((Action.Cas) failed.failed().action()).expected()) + " the whole time"
                        + failed.source()
                                .map(source -> " after " + name(source))
                                .orElse("") + ".";
            case Cause.Unnamed unnamed -> "no order was found that explains why " + did(unnamed.observer()) + ".";
        };
    }

    /** Describes the change that would explain the history, in one sentence. */
    public String sentence(Remedy remedy) {
        Operation operation = remedy.operation();
        String order = "the history would be linearizable" + (remedy.complete() ? "." : " up to that point.");
        return switch (remedy.kind()) {
            case UNKNOWN_OUTCOME ->
                operation.outcome() == Outcome.FAIL
                        ? places.inNotation(
                                        "If it may have taken effect, as after a timeout, record it as :info; then ")
                                + order
                        : "If " + brief(operation) + places.inNotation(" had been :info, ") + order;
            case LEFT_OUT -> "Without that read, " + order;
            case INITIAL_VALUE -> "If " + seen(operation) + " was there before the first write, set it with --initial.";
            case FAILURES_IGNORED -> "If a failed cas says nothing about the value (--failed-cas ignored), " + order;
        };
    }

    private String madeFrom(List<Operation> swaps) {
        String names = swaps.stream().map(this::name).collect(Collectors.joining(" and "));
        return swaps.size() == 1
                ? "the " + shown(((Action.Cas) swaps.getFirst().action()).expected()) + " that " + names + " needs"
                : "one that " + names + " made it from";
    }

    private static String staleTitle(Operation observer) {
        return isSwap(observer) ? "Stale compare-and-set" : "Stale read";
    }

    private String stale(Cause.StaleRead stale) {
        String seen = did(stale.observer());
        String replacement = name(stale.replacement());
        String began = isSwap(stale.observer()) ? "before it began" : "before the read began";
        if (places.foundNoKey(stale.observer())) {
            return seen + ", but " + replacement
                    + stale.earlier()
                            .map(earlier -> " had created it after " + did(earlier) + ".")
                            .orElse(" had completed before that operation began.");
        } else if (stale.earlier().isPresent()) {
            return seen + ", but " + replacement + " had replaced it: "
                    + did(stale.earlier().get()) + " before that.";
        }
        return stale.initial()
                ? seen + ", but " + replacement + " had completed " + began + "."
                : seen + ", but " + replacement + " had replaced it " + began + ".";
    }

    private String neverWritten(Cause.NeverWritten never) {
        String seen = did(never.observer()) + ", but ";
        String similar = never.similar().map(this::name).orElse("the value before the first write");
        return switch (never.likeness()) {
            case NONE -> seen + "nothing had written " + seen(never.observer()) + ".";
            case TYPE -> seen + "that was never written; " + similar + " has a different type.";
            case SHAPE -> seen + "no write has this shape; one is " + similar + ".";
        };
    }

    private String onlyOne(Optional<Operation> source, String what) {
        return source.map(write -> "only " + name(write) + " can " + what)
                .orElse("only the value before the first write can " + what);
    }

    /** Returns a clause such as {@code process 3 read 1 (line 20)}. */
    private String did(Operation operation) {
        return places.client() + " " + places.clientOf(operation) + " " + action(operation);
    }

    /** Returns the same clause, without the process if it is that of the previous clause. */
    private String next(Operation operation, Operation before) {
        return operation.process() == before.process() ? action(operation) : did(operation);
    }

    private String action(Operation operation) {
        String what = switch (operation.action()) {
            case Action.Read read when places.foundNoKey(operation) -> "found no key";
            case Action.Read read -> "read " + shown(read.value().orElse(places.noValue()));
            case Action.Write write -> "wrote " + shown(write.value());
            case Action.Cas cas -> "swapped " + shown(cas.expected()) + " for " + shown(cas.value());
        };
        return what + places.where(operation).map(where -> " (" + where + ")").orElse("");
    }

    /** Returns a noun such as {@code write 1 (process 0, line 127)}. */
    private String name(Operation operation) {
        return brief(operation) + " (" + places.client() + " " + places.clientOf(operation)
                + places.where(operation).map(where -> ", " + where).orElse("") + ")";
    }

    private static String brief(Operation operation) {
        return switch (operation.action()) {
            case Action.Read read -> "read " + shown(read.value().orElse(OperationValues.NIL));
            case Action.Write write -> "write " + shown(write.value());
            case Action.Cas cas -> "cas " + shown(cas.expected()) + " -> " + shown(cas.value());
        };
    }

    private static String seen(Operation observer) {
        return shown(Seen.value(observer).orElse(OperationValues.NIL));
    }

    private static String either(List<String> values) {
        int more = values.size() > MOST_VALUES ? values.size() - MOST_VALUES + 1 : 0;
        List<String> shown = new ArrayList<>(values.stream()
                .limit(values.size() - more)
                .map(CauseText::shown)
                .toList());
        if (more > 0) {
            shown.add(more + " other values");
        }
        return ListText.of(shown, "or");
    }

    private static String shown(String value) {
        return ShortText.of(value, LONGEST_VALUE);
    }

    private static boolean isSwap(Operation observer) {
        return observer.action() instanceof Action.Cas && observer.outcome() == Outcome.OK;
    }
}
