package dev.drydock.scenario.data;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * The separator and quoting of a text.
 *
 * @param separator between values; {@link #NONE} if each line is one value
 * @param escaped true if quotes inside quoted values are escaped by a backslash, false if they are doubled
 */
record Layout(char separator, boolean escaped) {
    /** Separates nothing: a character that does not occur in readable text. */
    static final char NONE = '\u001F';

    /** The name of the separator, for messages. */
    String called() {
        return switch (separator) {
            case '\t' -> "a tab";
            case ',' -> "a comma";
            case ';' -> "a semicolon";
            default -> "'" + separator + "'";
        };
    }

    /**
     * Visits all rows, including blank ones, but not comments.
     *
     * @throws LineFault if a quoted value is malformed
     */
    void each(String text, Consumer<Row> visitor) {
        each(DataFile.of("", text), visitor);
    }

    /** Visits all rows of a file in the same way. */
    void each(DataFile file, Consumer<Row> visitor) {
        CSVFormat.Builder format = CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(true)
                .setCommentMarker('#');
        if (escaped) {
            format.setEscape('\\');
        }
        int end = 0;
        try (DataFile.Pass pass = file.open();
                CSVParser parser = CSVParser.builder()
                        .setFormat(format.get())
                        .setReader(new ErrorCells(pass))
                        .get()) {
            var records = parser.iterator();
            while (records.hasNext()) {
                int before = end;
                end = (int) parser.getCurrentLineNumber();
                CSVRecord next = records.next();
                String[] cells = next.values();
                int line = end - before > 1 ? end - lineBreaks(cells) : end;
                for (int i = 0; i < cells.length; i++) {
                    cells[i] = Cells.clean(cells[i]);
                }
                pass.rowEnded(end);
                visitor.accept(new Row(line, cells).below(next.getComment()));
            }
        } catch (UncheckedIOException e) {
            throw new LineFault(
                    end + 1,
                    "the quote (\") that begins a value here is not closed before a separator; write a quote inside a"
                            + " value twice (\"\")",
                    "a quote must be closed before the next separator: write a quote inside a value twice",
                    e);
        } catch (IOException e) {
            throw file.refused("cannot be read: " + e.getMessage());
        }
    }

    private static int lineBreaks(String... cells) {
        int breaks = 0;
        for (String cell : cells) {
            for (int i = 0; i < cell.length(); i++) {
                char c = cell.charAt(i);
                boolean pair = c == '\r' && i + 1 < cell.length() && cell.charAt(i + 1) == '\n';
                breaks += (c == '\n' || c == '\r') && !pair ? 1 : 0;
            }
        }
        return breaks;
    }
}
