package dev.drydock.spark;

import dev.drydock.record.TrialOrder;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.scenario.run.StoredInputs;
import dev.drydock.scenario.run.TrialSimulator;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Simulates batches of trials on an executor, in Drydock's own class loader. Safe for use by several threads. */
public final class TrialWorker implements BinaryOperator<byte[]> {
    private final Function<TrialOrder, byte[]> simulator;
    private final LongSupplier nanoTime;

    /** @param folder the unpacked {@link Bundle} */
    public TrialWorker(Path folder) {
        this(simulator(folder), System::nanoTime);
    }

    TrialWorker(Function<TrialOrder, byte[]> simulator, LongSupplier nanoTime) {
        this.simulator = simulator;
        this.nanoTime = nanoTime;
    }

    private static Function<TrialOrder, byte[]> simulator(Path folder) {
        TrialSimulator simulator = StoredInputs.in(Bundle.inputs(folder)).simulator();
        return order -> TrialBytes.of(simulator.resultOf(order));
    }

    /**
     * Returns the bytes of a {@link Wire.Outcome}. A trial's exception is part of it, because Spark would try a failed
     * task again, with the same result.
     */
    @Override
    public byte[] apply(byte[] scenarioBytes, byte[] batchBytes) {
        Wire.Scenario scenario = Wire.read(Wire.Scenario.class, scenarioBytes);
        Wire.Batch batch = Wire.read(Wire.Batch.class, batchBytes);
        List<byte[]> results = new ArrayList<>();
        Failure failure = null;
        long start = nanoTime.getAsLong();
        long bytes = 0;
        try {
            for (Wire.Id id : batch.trials()) {
                results.add(simulator.apply(scenario.order(id.trial())));
                bytes += results.getLast().length;
                if (bytes >= batch.maxBytes() || nanoTime.getAsLong() - start >= batch.maxNanos()) {
                    break;
                }
            }
        } catch (RuntimeException | Error e) {
            failure = Failure.of(e);
        }
        return Wire.write(new Wire.Outcome(results, nanoTime.getAsLong() - start, failure));
    }
}
