package dev.drydock.regression.build;

import dev.drydock.protocol.InputException;
import java.nio.file.Path;
import java.util.List;

/** A build created several jars with benchmarks, and the user named none of them. */
public final class SeveralJarsException extends InputException {
    private static final long serialVersionUID = 1L;

    private final transient List<Path> jars;
    private final transient List<List<String>> choices;

    SeveralJarsException(String message, List<Path> jars, List<List<String>> choices) {
        super(message);
        this.jars = List.copyOf(jars);
        this.choices = List.copyOf(choices);
    }

    /** The jars, relative to the folder that was built. */
    List<Path> jars() {
        return jars;
    }

    /** For each jar, the options to add to the user's command so that it builds and measures that jar. */
    public List<List<String>> choices() {
        return choices;
    }
}
