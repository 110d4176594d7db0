package dev.drydock.engine;

import java.util.function.Consumer;

/** Closes several things, of which some may throw. */
public final class Closing {
    private Closing() {}

    /** Closes all of them, and then throws the first exception, if any. */
    public static <T> void all(Iterable<T> things, Consumer<T> close) {
        RuntimeException first = null;
        for (T each : things) {
            try {
                close.accept(each);
            } catch (RuntimeException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
