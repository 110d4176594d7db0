package dev.drydock.cli.play;

import java.io.IOException;

/** The lines that a session carries out, typed or from a file. */
interface Lines extends AutoCloseable {

    /** Returns the next line; null after the last one. */
    String next() throws IOException;

    /** Number of the line that was returned last; 0 if a person types, who sees it. */
    int number();

    @Override
    void close() throws IOException;
}
