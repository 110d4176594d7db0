package dev.drydock.regression.build;

import dev.drydock.protocol.InputException;

/** A build succeeded, but none of its jars has benchmarks. */
final class NoBenchmarksException extends InputException {
    private static final long serialVersionUID = 1L;

    NoBenchmarksException(String message) {
        super(message);
    }
}
