package dev.drydock.program.child;

import java.util.Optional;

/** A program that has been started, with all processes that it starts. One thread uses it at a time. */
public interface Child extends AutoCloseable {

    /**
     * Sets the program's clocks, gives it input, and lets it run until it waits.
     *
     * @param sinceBoot in nanoseconds; never less than in the call before
     * @param wallClock the time of day, in nanoseconds since 1970
     * @param line for its standard input, without the line break; lines that arrive together have breaks between them
     */
    Turn advance(long sinceBoot, long wallClock, Optional<String> line);

    /** Kills its processes, and waits until they are gone. It may be called again. */
    @Override
    void close();
}
