package dev.drydock.imports.draft;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Reads one kind of file. */
public interface ImportReader {
    /**
     * What the user said with options.
     *
     * @param sampling share of the requests that were traced, above 0 and at most 1
     * @param hasRate whether {@code --rate} was given, which replaces the rates that a reader finds
     * @param variables those of {@code --env}; the environment of this process is never read
     * @param unit of latencies in files that give none, in nanoseconds
     */
    record Load(OptionalDouble sampling, boolean hasRate, Map<String, String> variables, Optional<Long> unit) {
        public static final Load UNKNOWN = new Load(OptionalDouble.empty(), false);

        public Load(OptionalDouble sampling, boolean hasRate, Map<String, String> variables) {
            this(sampling, hasRate, variables, Optional.empty());
        }

        public Load(OptionalDouble sampling, boolean hasRate) {
            this(sampling, hasRate, Map.of());
        }
    }

    /** Name of the format, such as {@code HAProxy} or {@code traces}. */
    String format();

    /** Returns true if the start of a file looks like this format, even if the file is broken. Never throws. */
    boolean recognises(InputFile file);

    /** Returns true if each file is about another service, as with histograms. */
    default boolean readsEachFileAlone() {
        return false;
    }

    /** Reads files that belong together; reports a broken one with {@link Place#error}. */
    Draft read(List<InputFile> files, Load load);
}
