package dev.drydock.record.edn;

import java.util.ArrayList;
import java.util.List;

/** The fields of one record of a history before they are interpreted. One object is reused for all records. */
final class RawOperation {
    Syntax syntax = Syntax.EDN;
    int line;
    int column;
    int entry;
    EdnValue process;
    EdnValue type;
    EdnValue function;
    int functionLine;
    int functionColumn;
    EdnValue key;
    EdnValue value;
    String error;
    String message;
    GivenTime time;
    long index;

    GivenTime start;
    GivenTime end;
    EdnValue input;
    EdnValue output;
    EdnValue status;

    /** The name of a field such as {@code :swapped?}, and its value as written; both null if there is none. */
    String swappedField;

    String swapped;

    /** The name of a field such as {@code "code"}, and its value as written; both null if there is none. */
    String codeField;

    String code;

    /** True if the status is false, which the function must interpret: not swapped, not found, not acquired. */
    boolean refused;

    /** Names of the fields that were skipped. */
    final List<String> unused = new ArrayList<>();

    /** Clears all fields and starts the next operation. */
    void begin(Characters in) {
        line = in.line();
        column = in.column();
        process = null;
        type = null;
        function = null;
        functionLine = line;
        functionColumn = column;
        key = null;
        value = null;
        error = null;
        message = null;
        time = GivenTime.NONE;
        index = ClientEvent.UNKNOWN;
        start = GivenTime.NONE;
        end = GivenTime.NONE;
        input = null;
        output = null;
        status = null;
        swappedField = null;
        swapped = null;
        codeField = null;
        code = null;
        refused = false;
        unused.clear();
    }

    /** Returns a field that every operation must have. */
    EdnValue required(EdnValue field, String name) throws HistoryFormatException {
        if (field == null) {
            throw new HistoryFormatException(
                    place(), syntax.words("this operation has no :" + name) + "; example: " + syntax.example());
        }
        return field;
    }

    TextPlace place() {
        return new TextPlace(line, column);
    }

    RecordPlace recordPlace() {
        return new RecordPlace(line, index, entry);
    }

    TextPlace functionPlace() {
        return new TextPlace(functionLine, functionColumn);
    }
}
