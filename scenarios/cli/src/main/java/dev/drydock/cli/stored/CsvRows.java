package dev.drydock.cli.stored;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads comma-separated rows, whose cells may be quoted and then contain commas and line breaks. */
final class CsvRows {
    private CsvRows() {}

    /** Returns the next row; no cells at the end of the file. */
    static List<String> next(BufferedReader in) throws IOException {
        List<String> cells = new ArrayList<>();
        StringBuilder cell = new StringBuilder();
        boolean quoted = false;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            for (int i = 0; i < line.length(); i++) {
                char here = line.charAt(i);
                if (here == '"') {
                    if (!quoted && i > 0 && line.charAt(i - 1) == '"') {
                        cell.append('"');
                    }
                    quoted = !quoted;
                } else if (here == ',' && !quoted) {
                    cells.add(cell.toString());
                    cell.setLength(0);
                } else {
                    cell.append(here);
                }
            }
            if (!quoted) {
                cells.add(cell.toString());
                break;
            }
            cell.append('\n');
        }
        return cells;
    }
}
