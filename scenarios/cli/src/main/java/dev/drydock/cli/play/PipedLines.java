package dev.drydock.cli.play;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Lines of another program or a file. Commands may begin with a dollar sign, as in scripts. */
final class PipedLines implements Lines {
    private final BufferedReader lines;
    private int number;

    PipedLines(InputStream in) {
        lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    @Override
    public String next() throws IOException {
        String line;
        do {
            line = lines.readLine();
            number++;
        } while (line != null && (line.isBlank() || line.startsWith("#")));
        return line == null ? null : line.replaceFirst("^\\s*\\$\\s*", "");
    }

    @Override
    public int number() {
        return number;
    }

    @Override
    public void close() {
        // Standard input belongs to the process.
    }
}
