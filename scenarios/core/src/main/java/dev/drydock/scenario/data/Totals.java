package dev.drydock.scenario.data;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Finds total rows, which spreadsheets and databases add at the end of a table. */
final class Totals {
    private static final String END = "( \\(.*\\))?\\s*:?";
    private static final Pattern TOTAL =
            Pattern.compile("(?iU)(grand |sub-?)?(total|totals|totale|totales|totaal|summe|gesamt"
                    + "|gesamtsumme|insgesamt|somme|\u0438\u0442\u043E\u0433\u043E|\u5408\u8BA1|\u5408\u8A08)" + END);
    /** Words that may also name something measured; they only count in a column of numbers. */
    private static final Pattern SUM =
            Pattern.compile("(?iU)(sum|summa|suma|soma|average|avg|mean|mittelwert|durchschnitt|moyenne"
                    + "|media|promedio|m\u00E9dia|count|anzahl|min|max|median)" + END);

    private static final Pattern ROWS = Pattern.compile("(?i)\\(?\\d+ (rows?|lines?|records?)\\b.*");

    private Totals() {}

    /** The lines at the end of the table that are not data, although they contain numbers. */
    static Set<Integer> atEnd(Survey survey, int firstLine) {
        Set<Integer> lines = new TreeSet<>();
        List<Row> last = survey.last();
        for (int i = last.size() - 1; i > 0 && last.get(i).line() > firstLine; i--) {
            if (!sumsUp(last.get(i), last.get(i - 1))) {
                break;
            }
            lines.add(last.get(i).line());
        }
        return lines;
    }

    private static boolean sumsUp(Row row, Row before) {
        if (row.filled() == 1 && ROWS.matcher(row.at(row.extent() - 1)).matches()) {
            return true;
        }
        for (int i = 0; i < row.width(); i++) {
            if (isWord(row.at(i), TOTAL) && !row.at(i).equals(before.at(i))) {
                return true;
            }
        }
        return false;
    }

    /** True if the row has the label of a total in a column where the others have a number or a time. */
    static boolean isNamed(Row row, List<Column> columns) {
        for (int i = 0; i < Math.min(row.width(), columns.size()); i++) {
            String cell = row.at(i);
            if ((isWord(cell, TOTAL) || isWord(cell, SUM))
                    && columns.get(i).facts().isOfValues()) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWord(String cell, Pattern words) {
        return !cell.isEmpty()
                && cell.length() < 40
                && Character.isLetter(cell.charAt(0))
                && words.matcher(cell).matches();
    }
}
