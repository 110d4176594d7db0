package dev.drydock.record.edn;

import java.io.IOException;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Interprets the errors in a history. A name or a code decides, and a text only if there is neither: {@code
 * [:temporarily-unavailable "key not found in cache"]} says nothing about the key. Codes are those of Maelstrom's protocol, and
 * HTTP's 404.
 */
final class StoreErrors {
    private static final int MOST_REMEMBERED = 1000;
    private static final int KEY_DOES_NOT_EXIST = 20;
    private static final int PRECONDITION_FAILED = 22;
    private static final int HTTP_NOT_FOUND = 404;
    private static final Set<Integer> OTHER_CODES = Set.of(0, 1, 10, 11, 12, 13, 14, 21, 30);
    private static final int FIRST_CUSTOM_CODE = 1000;

    /** The fields of an error that is a map, the most specific first. */
    private static final List<String> FIELDS =
            List.of("name", "codeName", "error", "type", "code", "errorCode", "status", "reason", "text", "message");

    /** Names that say only that this is an error. */
    private static final Set<String> GENERAL = Set.of("error", "err", "rpc-error");

    // These patterns apply to words in lower case, separated by blanks.
    private static final String MISSING = "(not ?found|does ?n[o']?t exist)";
    private static final String END = "(?! ?(?!error|exception|desc)[a-z])";

    /** What is missing must be the key or have no name: a leader, a node or a table that is not found is no answer. */
    private static final Pattern NO_KEY = Pattern.compile(String.join(
            "|",
            "(^|[:=] ?|\\b(err|error|404) )" + MISSING + END,
            "\\b(key|value|record|entry|item|object|document|row)( ['\"]?[^ ]+)?? ?(was |is )?" + MISSING,
            "\\bno ?such ?key\\b(?! space)",
            "(\\b|err)no ?key" + END,
            "redis: nil"));

    private static final Pattern OTHER_VALUE =
            Pattern.compile("(err )?(precondition failed|compare failed|(cas |value )?mismatch)" + END);
    private static final Pattern NOT_SWAPPED = Pattern.compile("(did not succeed|cas failed)" + END);
    private static final Pattern NO_ANSWER = Pattern.compile("time[d ]*out|deadline|unavailable");
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[-_]|(?<=[a-z])(?=[A-Z])");

    private final Map<String, FailureReason> known = new HashMap<>();

    /** Returns why an operation failed. Jepsen's early tests wrote the error in place of the value. */
    FailureReason of(ClientEvent completion) {
        if (completion.error() != null) {
            return of(completion.error());
        }
        return completion.value() instanceof EdnValue.Keyword error ? of(error) : FailureReason.UNSTATED;
    }

    /** @param error as written in the history */
    FailureReason of(String error) {
        if (known.size() > MOST_REMEMBERED) {
            known.clear();
        }
        return known.computeIfAbsent(error, written -> of(parsed(written)));
    }

    /** Interprets an error, or an answer that may be one. */
    static FailureReason of(EdnValue error) {
        return Objects.requireNonNullElse(stated(error), FailureReason.UNRELATED);
    }

    /** Returns null if a part of an error leaves the reason to the next part. */
    private static FailureReason stated(EdnValue error) {
        return switch (error.bare()) {
            case EdnValue.Sequence parts -> first(parts.elements().stream());
            case EdnValue.Mapping map -> first(FIELDS.stream().map(map::get).filter(Objects::nonNull));
            case EdnValue.Quoted text -> ofText(text.content());
            default -> error.isNil() ? null : ofText(error.bare().name());
        };
    }

    private static FailureReason first(Stream<EdnValue> parts) {
        return parts.map(StoreErrors::stated)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private static FailureReason ofText(String text) {
        if (text.isEmpty() || GENERAL.contains(text)) {
            return null;
        }
        int code = EdnNumber.small(text);
        if (code >= 0) {
            return ofCode(code);
        }
        String words = BETWEEN_WORDS.matcher(text).replaceAll(" ").toLowerCase(Locale.ROOT);
        if (NO_ANSWER.matcher(words).find()) {
            return FailureReason.UNRELATED;
        } else if (OTHER_VALUE.matcher(words).lookingAt()) {
            return FailureReason.OTHER_VALUE;
        } else if (NOT_SWAPPED.matcher(words).lookingAt()) {
            return FailureReason.UNSTATED;
        }
        return NO_KEY.matcher(words).find() ? FailureReason.NO_KEY : FailureReason.UNRELATED;
    }

    private static FailureReason ofCode(int code) {
        return switch (code) {
            case KEY_DOES_NOT_EXIST, HTTP_NOT_FOUND -> FailureReason.NO_KEY;
            case PRECONDITION_FAILED -> FailureReason.OTHER_VALUE;
            default -> OTHER_CODES.contains(code) || code >= FIRST_CUSTOM_CODE ? FailureReason.UNRELATED : null;
        };
    }

    /** An error in a log may be plain text, and a long one is cut off; of a vector, the name at its start is enough. */
    private static EdnValue parsed(String error) {
        if (error.isEmpty() || "[({#\":".indexOf(error.charAt(0)) < 0) {
            return EdnValue.Quoted.of(error);
        }
        try {
            Characters in = new Characters(new StringReader(error), error.length(), error.length() + 1);
            return Objects.requireNonNullElse(new EdnReader(in).next(), EdnValue.Scalar.NIL);
        } catch (IOException | HistoryFormatException unreadable) {
            return "[(".indexOf(error.charAt(0)) >= 0
                    ? parsed(error.substring(1).strip())
                    : EdnValue.Scalar.NIL;
        }
    }
}
