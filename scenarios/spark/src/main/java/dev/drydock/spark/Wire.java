package dev.drydock.spark;

import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOrder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.util.List;

/** Converts messages between the driver and the workers to bytes, which can pass from one class loader to another. */
final class Wire {
    private Wire() {}

    /** What all orders of a round have in common; an executor gets it once. */
    record Scenario(String file, String text, List<String> settings) implements Serializable {
        static Scenario of(TrialOrder order) {
            return new Scenario(order.file(), order.text(), order.settings());
        }

        TrialOrder order(TrialId id) {
            return new TrialOrder(id, file, text, settings);
        }
    }

    /** A {@link TrialId} that can be serialized. */
    record Id(String run, int variant, int number, boolean pilot, long warmupNanos) implements Serializable {
        static Id of(TrialId id) {
            return new Id(id.run(), id.variant(), id.number(), id.pilot(), id.warmupNanos());
        }

        TrialId trial() {
            return new TrialId(run, variant, number, pilot, warmupNanos);
        }
    }

    /** The trials of one task. Once it has reached one of the limits, the task starts no further trial. */
    record Batch(List<Id> trials, long maxNanos, long maxBytes) implements Serializable {}

    /**
     * What a task returns.
     *
     * @param results of the first trials of its batch, in order; at least one unless there is a failure
     * @param nanos the time that they took
     * @param failure of the trial after those; null if none failed
     */
    record Outcome(List<byte[]> results, long nanos, Failure failure) implements Serializable {}

    static byte[] write(Serializable message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static <T> T read(Class<T> type, byte[] bytes) {
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            return type.cast(in.readObject());
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("cannot read a message between Spark's driver and a worker", e);
        }
    }
}
