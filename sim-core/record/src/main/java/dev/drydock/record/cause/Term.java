package dev.drydock.record.cause;

import java.util.ArrayList;
import java.util.List;

/**
 * A cause as a value: a {@link CauseKind} with its arguments, or a plain value among those.
 *
 * @param kind a table and its row, such as {@code request.CRASHED}, or the type of a plain value
 * @param text of a name or a quotation; otherwise empty
 * @param low the lowest of the numbers that were merged into it
 * @param high the highest of them
 */
public record Term(String kind, List<Term> arguments, String text, double low, double high) {
    static final String NAME = "name";
    static final String QUOTE = "quote";
    static final String SOME = "some";
    static final String NUMBER = "number";
    static final String PERCENT = "percent";
    static final String NANOS = "nanos";

    /** No detail. */
    public static final Term NOTHING = of("");

    /** More things than this are counted, not named. */
    private static final int MOST_NAMES = 3;

    public Term {
        arguments = List.copyOf(arguments);
    }

    static Term of(Object value) {
        if (value instanceof Term term) {
            return term;
        } else if (value instanceof CauseKind kind) {
            return kind.of();
        } else if (value instanceof Number number) {
            return range(number.doubleValue(), number.doubleValue());
        }
        return new Term(NAME, List.of(), value.toString(), 0, 0);
    }

    /** Returns words that the model passes on, such as a protocol's reason for a refusal. */
    public static Term quote(String text) {
        return new Term(QUOTE, List.of(), text, 0, 0);
    }

    /** Returns servers, nodes or other things that may be different ones in another trial. */
    public static Term some(List<String> names) {
        return names.size() > MOST_NAMES
                ? some(names.size())
                : new Term(SOME, names.stream().map(Term::of).toList(), "", names.size(), names.size());
    }

    /** Returns such things without their names; 0 leaves their number open. */
    public static Term some(int count) {
        return new Term(SOME, List.of(), "", count, count);
    }

    /** Returns a range of numbers. */
    public static Term range(double low, double high) {
        return new Term(NUMBER, List.of(), "", low, high);
    }

    /** Returns a share, in whole percent. */
    public static Term share(double share) {
        double percent = (double) Math.round(100 * share);
        return new Term(PERCENT, List.of(), "", percent, percent);
    }

    /** Returns a time. */
    public static Term time(long nanos) {
        return time(nanos, nanos);
    }

    /** Returns a range of times. */
    public static Term time(long fromNanos, long toNanos) {
        return new Term(NANOS, List.of(), "", (double) fromNanos, (double) toNanos);
    }

    /** Returns this cause followed by a detail, whose key it takes if that has one. */
    public Term with(Term detail) {
        return CommonKind.DETAILED.of(this, detail);
    }

    /** Returns this cause with another key, which may be empty. */
    public Term keyed(String key) {
        return CommonKind.KEYED.of(this, key);
    }

    /** Returns this cause with another key, and the value that the scenario gives it. */
    public Term keyed(String key, Object value) {
        return CommonKind.SET.of(this, key, value);
    }

    /** Returns the key of the scenario that it belongs to; empty if there is none. */
    public String key() {
        return TermText.setting(this).key();
    }

    /** Returns the traits of its kind and of its arguments. */
    public List<CauseTrait> traits() {
        List<CauseTrait> traits = new ArrayList<>(hasRow() ? row().traits() : List.of());
        arguments.forEach(argument -> traits.addAll(argument.traits()));
        return traits.size() < 2 ? traits : traits.stream().distinct().sorted().toList();
    }

    /** Returns the arguments of its parts of one kind, at any depth. */
    public List<Term> argumentsOf(CauseKind part) {
        return hasRow() && row().equals(part.row())
                ? arguments
                : arguments.stream()
                        .flatMap(each -> each.argumentsOf(part).stream())
                        .toList();
    }

    /** Returns true for a kind of cause, and false for a plain value. */
    public boolean hasRow() {
        return kind.contains(".");
    }

    CauseKind.Row row() {
        return CauseKind.named(kind).row();
    }
}
