package dev.drydock.record.cause;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.protocol.text.TimeText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * Puts a cause into words by filling in the templates of its kinds.
 *
 * <p>The placeholder <code>{x}</code> is a plain value, or the same column of another kind. <code>{x:noun}</code> counts or
 * names things, as in "a server". A template can have a second form after a bar, which <code>{x:alt}</code> chooses. In the name
 * of a cause, values are in lower case with hyphens, unless they are <code>{x:exact}</code>. Backticks mark
 * keys and names; only {@link #marked} keeps them.
 */
public final class TermText {
    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;

    /** Their names could be mistaken for words. */
    private static final List<String> NAMED_BY_USERS = List.of("service", "queue", "workload");

    private enum Column {
        NAME,
        TITLE,
        REASON,
        MARKED,
        KEY
    }

    /** A key of the scenario, the called service that has it, and its value. Each may be empty. */
    public record Setting(String key, String owner, String value) {}

    private TermText() {}

    /** Returns the name of a cause. */
    public static String name(Term term) {
        return text(term, Column.NAME, "");
    }

    /** Returns the title of a cause. */
    public static String title(Term term) {
        return text(term, Column.TITLE, "");
    }

    /** Returns what happened, without the key. */
    public static String clause(Term term) {
        return text(term, Column.REASON, "");
    }

    /** Returns what happened, followed by the key and its value in brackets. */
    public static String reason(Term term) {
        return withKey(clause(term), setting(term), "");
    }

    /** Returns the clause or the reason for a sentence, with keys and names in backticks. */
    public static String marked(Term term, boolean withKey) {
        String clause = text(term, Column.MARKED, "");
        return withKey && !reason(term).equals(clause(term)) ? withKey(clause, setting(term), "`") : clause;
    }

    private static String withKey(String clause, Setting setting, String mark) {
        String owner = setting.owner.isEmpty() ? "" : mark + " of " + mark + setting.owner;
        String value = setting.value.isEmpty() ? "" : ": " + setting.value;
        boolean unset =
                !mark.isEmpty() && setting.value.equals(CommonKind.UNSET.row().reason());
        String key = " (" + mark + setting.key + owner + (unset ? mark + " is " + setting.value : value + mark) + ")";
        // The quoted words of a protocol may end with the key already.
        return setting.key.isEmpty() || clause.endsWith(key) ? clause : clause + key;
    }

    /** Returns the key of a cause's own kind, or else that of its last argument with a key. */
    public static Setting setting(Term term) {
        String template = term.hasRow() ? term.row().key() : "";
        if (template.isEmpty()) {
            for (int at = term.arguments().size() - 1; at >= 0; at--) {
                Setting inner = setting(term.arguments().get(at));
                if (!inner.key.isEmpty()) {
                    return inner;
                }
            }
        }
        return new Setting(
                fill(before(before(template, ": "), " of "), term, Column.KEY, ""),
                fill(after(template, " of "), term, Column.KEY, ""),
                fill(after(template, ": "), term, Column.KEY, ""));
    }

    private static String text(Term term, Column column, String form) {
        if (!term.hasRow()) {
            return value(term, column, form);
        }
        CauseKind.Row row = term.row();
        String template = switch (column) {
            case NAME -> row.name();
            case TITLE -> row.title();
            case MARKED -> row.reason();
            case REASON, KEY -> row.reason().replace("`", "");
        };
        boolean isReason = column == Column.REASON || column == Column.MARKED;
        if (template.contains("|")) {
            return fill(form.equals("alt") ? after(template, "|") : before(template, "|"), term, column, "");
        }
        String text = fill(template, term, column, form);
        for (Term argument : term.arguments()) {
            text = text.isEmpty() && !isReason && argument.hasRow() ? text(argument, column, form) : text;
        }
        return text;
    }

    private static String fill(String template, Term term, Column column, String form) {
        if (!template.contains("{")) {
            return template;
        }
        List<String> parameters = term.row().parameters();
        StringBuilder text = new StringBuilder();
        int done = 0;
        for (int at = template.indexOf('{'); at >= 0; at = template.indexOf('{', done)) {
            text.append(template, done, at);
            done = template.indexOf('}', at) + 1;
            String placeholder = template.substring(at + 1, done - 1);
            Term argument = term.arguments().get(parameters.indexOf(before(placeholder, ":")));
            String own = after(placeholder, ":");
            text.append(text(argument, column, own.isEmpty() && argument.hasRow() ? form : own));
        }
        return text.append(template, done, template.length()).toString();
    }

    private static String value(Term term, Column column, String form) {
        return switch (term.kind()) {
            case Term.NAME, Term.QUOTE ->
                column == Column.NAME && !form.equals("exact")
                        ? term.text().toLowerCase(Locale.ROOT).replace('_', '-')
                        : term.text();
            case Term.SOME -> things(term, column, form);
            case Term.PERCENT -> range(term, column) + (column == Column.KEY ? "%" : " %");
            default -> range(term, column) + (form.isEmpty() ? "" : " " + counted(term, form));
        };
    }

    /** Returns {@code s2}, or with an adjective {@code the crashed server s2}; without names, {@code a server}, {@code 3 servers} or just {@code servers}. */
    private static String things(Term term, Column column, String noun) {
        String mark = column == Column.MARKED && NAMED_BY_USERS.contains(noun) ? "`" : "";
        List<String> names =
                term.arguments().stream().map(name -> mark + name.text() + mark).toList();
        if (!names.isEmpty()) {

            return (noun.contains(" ") ? "the " + counted(term, noun) + " " : "") + ListText.of(names, "and");
        }
        return term.low() == 0 || (term.low() > 1 && term.low() < term.high())
                ? noun + "s"
                : (term.high() == 1 ? "a" : range(term, Column.REASON)) + " " + counted(term, noun);
    }

    private static String counted(Term term, String noun) {
        return term.high() == 1 ? noun : noun + "s";
    }

    /** The value of a key is spelled as in a scenario file. */
    private static String range(Term term, Column column) {
        boolean ofKey = column == Column.KEY;
        boolean time = term.kind().equals(Term.NANOS);
        String low = time ? time((long) term.low(), ofKey) : number(term.low(), ofKey);
        String high = time ? time((long) term.high(), ofKey) : number(term.high(), ofKey);
        return low.equals(high) ? low : low + (ofKey ? ".." : time ? " to " : "–") + high;
    }

    private static String time(long nanos, boolean ofKey) {
        if (nanos % MILLISECOND == 0 && (nanos >= SECOND || nanos == 0)) {
            return ofKey ? TimeText.secondsArgument(nanos) : TimeText.seconds(nanos);
        } else if (ofKey) {
            return TimeText.wholeArgument(nanos);
        }
        return nanos % MILLISECOND == 0 ? TimeText.millis(nanos) : TimeText.rounded((double) nanos);
    }

    private static String number(double number, boolean ofKey) {
        return number == Math.rint(number) && !ofKey
                ? CountText.grouped((long) number)
                : BigDecimal.valueOf(Math.round(1_000 * number), 3)
                        .stripTrailingZeros()
                        .toPlainString();
    }

    static String before(String text, String mark) {
        return text.contains(mark) ? text.substring(0, text.indexOf(mark)) : text;
    }

    static String after(String text, String mark) {
        return text.contains(mark) ? text.substring(text.indexOf(mark) + mark.length()) : "";
    }
}
