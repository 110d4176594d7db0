package dev.drydock.scenario.run;

import dev.drydock.record.TrialId;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Simulates chosen trials of a run apart from its runner's schedule: by the engine, or else on threads of its own.
 *
 * @param engine empty to simulate on this machine
 */
record TrialBatches(ScenarioRun run, TrialOrders orders, Optional<TrialEngine> engine) {

    /**
     * Simulates trials, and returns when it is done.
     *
     * @param current the runner of the run or of its pilot
     * @param receiver takes the bytes of each trial, from any thread and at least once unless the engine is faulty
     * @throws TrialFailedException if a trial throws an exception in the engine
     */
    void simulate(Runner current, Stream<Round.Slot> slots, int count, BiConsumer<Round.Slot, byte[]> receiver) {
        Stream<TrialId> ids = slots.map(slot -> orders.id(current, slot.variant(), slot.number()));
        if (engine.isEmpty()) {
            simulateHere(current, ids.toList(), receiver);
            return;
        }
        engine.get().simulate(ids.map(orders::order).iterator(), count, (id, result) -> {
            if (id.variant() > run.loaded().variants().size()
                    || !id.equals(orders.id(current, id.variant() - 1, id.number()))) {
                throw new IllegalStateException("the engine has delivered " + id + ", which was not ordered");
            }
            receiver.accept(slot(id), TrialBytes.trialIn(result, id));
        });
    }

    private void simulateHere(Runner current, List<TrialId> ids, BiConsumer<Round.Slot, byte[]> receiver) {
        ExecutorService threads = Executors.newFixedThreadPool(
                current.jobs(), Thread.ofPlatform().daemon().name("checks-", 1).factory());
        try {
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (TrialId id : ids) {
                all.add(CompletableFuture.runAsync(() -> receiver.accept(slot(id), simulated(current, id)), threads));
            }
            all.forEach(CompletableFuture::join);
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException problem ? problem : failed;
        } finally {
            threads.shutdown();
        }
    }

    private byte[] simulated(Runner current, TrialId id) {
        if (current.isOver()) {
            throw new CancellationException();
        }
        Variant variant = run.loaded().variants().get(id.variant() - 1);
        Scenario scenario = TrialSimulator.scenario(id, variant);
        try {
            return TrialBytes.of(current.simulate(new Run.Planned(
                    0,
                    id.variant() - 1,
                    scenario.trial(run.protocols()),
                    TrialSeeds.of(scenario.seed(), id.number()),
                    id.number())));
        } catch (CancellationException abandoned) {
            throw abandoned;
        } catch (RuntimeException | Error problem) {
            throw current.explained(id.variant() - 1, id.number(), problem);
        }
    }

    private static Round.Slot slot(TrialId id) {
        return new Round.Slot(id.variant() - 1, id.number());
    }
}
