package dev.drydock.record.edn;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads the maps of a history. Fields that are not needed are skipped without decoding them. */
final class OperationReader {
    private static final int MOST_REMEMBERED = 16;
    private static final int MOST_DIGITS = 18;
    private static final Set<String> NO_ERRORS = Set.of("nil", "null", "false", "\"\"");
    private static final int MOST_NAMES = 1000;

    private final Characters in;
    private final EdnReader edn;
    private final RawOperation draft = new RawOperation();
    /**
     * The fields that were given by their plain names, as bits; {@code :time} takes precedence over {@code :db/time}.
     */
    private int plain;
    /** The fields that were given by another name, as bits. */
    private int others;
    /** Number of keys read in this operation. */
    private int keys;
    /** The last key read at each position. */
    private final EdnValue.Keyword[] usualKeys = new EdnValue.Keyword[MOST_REMEMBERED];

    private final char[][] usualWords = new char[MOST_REMEMBERED][];
    /** The field for each key that is not Jepsen's. */
    private final Map<EdnValue, Optional<Field>> aliases = new HashMap<>();

    OperationReader(Characters in, EdnReader edn) {
        this.in = in;
        this.edn = edn;
    }

    /** Reads the map that starts with the next character. The result is valid until the next call. */
    RawOperation read() throws IOException, HistoryFormatException {
        draft.begin(in);
        plain = 0;
        others = 0;
        keys = 0;
        in.take();
        int c = edn.skip();
        while (c != '}') {
            Field field = key(c);
            c = edn.skip();
            if (c == '}') {
                throw new HistoryFormatException(draft.place(), "the map that starts here has a key without a value");
            }
            if (field == null) {
                ValueSkipper.skip(in, draft.place());
            } else {
                read(field);
            }
            c = edn.skip();
        }
        in.take();
        return draft;
    }

    /**
     * Consumes a key and returns its field; null if the value is not needed. First tries the key that the previous
     * operation had at this position, because most files keep the same order.
     */
    private Field key(int first) throws IOException, HistoryFormatException {
        int number = keys++;
        if (number < MOST_REMEMBERED) {
            EdnValue.Keyword usual = usualKeys[number];
            if (usual != null && (plain & usual.field().bit) == 0 && in.takeWord(usualWords[number])) {
                plain |= usual.field().bit;
                return usual.field();
            }
        }
        int line = in.line();
        int column = in.column();
        EdnValue key = edn.needed(draft);
        Field field = null;
        boolean exact = true;
        if (key instanceof EdnValue.Keyword keyword) {
            field = keyword.field();
            exact = !keyword.qualified();
            if (number < MOST_REMEMBERED && field != null && exact) {
                usualKeys[number] = keyword;
                usualWords[number] = keyword.edn().toCharArray();
            }
            if (field == null) {
                exact = false;
                field = alias(key, Field::beyondJepsen);
            }
        } else if (first == '"') {
            edn.takeColon();
            field = Field.named(key.text());
            exact = field != null;
            field = exact ? field : alias(key, Field::alias);
        }
        if (field == null) {
            draft.unused.add(key.text());
            return null;
        }
        if (exact && (plain & field.bit) != 0) {
            throw new HistoryFormatException(new TextPlace(line, column), "duplicate key " + key.text() + " in a map");
        }
        if (!exact && ((plain | others) & field.bit) != 0) {
            return null;
        }
        plain |= exact ? field.bit : 0;
        others |= exact ? 0 : field.bit;
        return field;
    }

    private Field alias(EdnValue key, Function<String, Field> lookUp) {
        if (aliases.size() > MOST_NAMES) {
            aliases.clear();
        }
        return aliases.computeIfAbsent(key, other -> Optional.ofNullable(lookUp.apply(other.name())))
                .orElse(null);
    }

    private void read(Field field) throws IOException, HistoryFormatException {
        switch (field) {
            case PROCESS -> draft.process = edn.needed(draft);
            case TYPE -> draft.type = edn.needed(draft);
            case FUNCTION -> {
                draft.functionLine = in.line();
                draft.functionColumn = in.column();
                draft.function = edn.needed(draft);
            }
            case KEY -> draft.key = edn.needed(draft);
            case VALUE -> draft.value = edn.needed(draft);
            case ERROR -> {
                String error = ValueSkipper.text(in, draft.place());
                draft.error = NO_ERRORS.contains(error) ? null : error;
            }
            case TIME -> draft.time = time();
            case START -> draft.start = time();
            case END -> draft.end = time();
            case INDEX -> {
                GivenTime number = time();
                boolean whole = number.kind() == GivenTime.Kind.NUMBER && number.billionths() == 0;
                draft.index = whole ? number.whole() : ClientEvent.UNKNOWN;
            }
            case INPUT -> draft.input = edn.needed(draft);
            case OUTPUT -> draft.output = edn.needed(draft);
            case STATUS -> draft.status = edn.needed(draft);
            case MESSAGE -> draft.message = edn.needed(draft) instanceof EdnValue.Quoted text ? text.content() : null;
        }
    }

    /** Consumes a time. Most are plain digits, which need no parser. */
    private GivenTime time() throws IOException, HistoryFormatException {
        int length = in.wordLength();
        char[] text = in.buffer();
        int from = in.position();
        boolean plain = length > 0 && length <= MOST_DIGITS;
        long number = 0;
        for (int i = 0; plain && i < length; i++) {
            int digit = text[from + i] - '0';
            plain = digit >= 0 && digit <= 9;
            number = number * 10 + digit;
        }
        if (!plain) {
            return GivenTime.parse(ValueSkipper.text(in, draft.place()));
        }
        in.advance(length);
        return GivenTime.of(number);
    }
}
