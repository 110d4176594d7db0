package dev.drydock.cli.check;

import dev.drydock.check.cause.Places;
import dev.drydock.record.ClientOperation;
import dev.drydock.record.Operation;
import dev.drydock.record.edn.HistorySource;
import dev.drydock.record.edn.PlaceUnit;
import dev.drydock.scenario.text.Visible;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Positions of operations in the user's file.
 *
 * @param withoutKey the reads of nil that the file has as failures, because their key did not exist
 */
record FilePlaces(HistorySource source, List<Operation> withoutKey) implements Places {
    FilePlaces(HistorySource source) {
        this(source, List.of());
    }

    @Override
    public boolean foundNoKey(ClientOperation operation) {
        return operation instanceof Operation read && withoutKey.contains(read);
    }

    @Override
    public OptionalInt line(ClientOperation operation) {
        return OptionalInt.of(source.origin(operation).endedAt());
    }

    @Override
    public PlaceUnit unit() {
        return source.unit();
    }

    @Override
    public Optional<String> error(ClientOperation operation) {
        return source.origin(operation).error();
    }

    @Override
    public String inNotation(String edn) {
        return source.inNotation(edn);
    }

    @Override
    public String clientOf(ClientOperation operation) {
        return source.processName(operation).map(Visible::of).orElseGet(() -> Places.super.clientOf(operation));
    }
}
