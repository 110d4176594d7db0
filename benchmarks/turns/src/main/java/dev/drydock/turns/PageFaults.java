package dev.drydock.turns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;

/** Counts how often this process has used a page of memory for the first time. Available on Linux only. */
final class PageFaults {
    private static final Path STATUS = Paths.get("/proc/self/stat");

    /** The place of the minor faults among the fields after the name of the program, see proc(5). */
    private static final int MINOR_FAULTS = 7;

    private PageFaults() {}

    /** Returns the number since the process started; 0 if the system does not record it. */
    static long count() {
        try {
            String line = new String(Files.readAllBytes(STATUS), StandardCharsets.ISO_8859_1);
            return Long.parseLong(line.substring(line.lastIndexOf(')') + 2).split(" ", -1)[MINOR_FAULTS]);
        } catch (IOException | RuntimeException e) {
            return 0;
        }
    }
}
