package dev.drydock.check.cause;

import dev.drydock.check.OperationValues;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.edn.PlaceUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/** Where a history has its operations, and what it calls their parts. */
public interface Places {
    /** For a history that was not read from a file. */
    Places NONE = new Places() {
        @Override
        public OptionalInt line(ClientOperation operation) {
            return OptionalInt.empty();
        }

        @Override
        public Optional<String> error(ClientOperation operation) {
            return Optional.empty();
        }
    };

    /** For the history of a trial, whose operations have times. */
    Places TIMES = new Places() {
        @Override
        public OptionalInt line(ClientOperation operation) {
            return OptionalInt.empty();
        }

        @Override
        public Optional<String> error(ClientOperation operation) {
            return Optional.empty();
        }

        @Override
        public Optional<String> where(ClientOperation operation) {
            boolean ended = operation.completedNanos() != Long.MAX_VALUE;
            double seconds = (ended ? operation.completedNanos() : operation.invokedNanos()) / 1e9;
            return Optional.of(String.format(Locale.ROOT, "%.3f s", seconds));
        }

        @Override
        public String client() {
            return "client";
        }

        @Override
        public String failed() {
            return "had been reported as failed";
        }
    };

    /** Returns the line, from 1, that contains the end of the operation; if there is none, that of its invocation. */
    OptionalInt line(ClientOperation operation);

    /** Returns the operation's error as written in the file. */
    Optional<String> error(ClientOperation operation);

    /** Returns true for a read of nil that the history records as a failure, because its key did not exist. */
    default boolean foundNoKey(ClientOperation operation) {
        return false;
    }

    /** Returns the position of the operation in words, such as {@code line 20}. */
    default Optional<String> where(ClientOperation operation) {
        OptionalInt line = line(operation);
        return line.isPresent() ? Optional.of(unit().of(line.getAsInt())) : Optional.empty();
    }

    /** Returns what {@link #line} counts, which is not lines if records share one. */
    default PlaceUnit unit() {
        return PlaceUnit.LINE;
    }

    /** Returns what the history calls a client. */
    default String client() {
        return "process";
    }

    /** Returns the name or number of an operation's client. */
    default String clientOf(ClientOperation operation) {
        return Integer.toString(operation.process());
    }

    /** Returns what the history calls the result of a read that found no value. */
    default String noValue() {
        return OperationValues.NIL;
    }

    /** Returns a clause that says that an operation has failed. */
    default String failed() {
        return inNotation("is recorded as :fail");
    }

    /** Rewrites the keywords of a fixed text from EDN to the notation of the history. */
    default String inNotation(String edn) {
        return edn;
    }
}
