package dev.drydock.scenario.run;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.record.files.PendingFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialBytes;
import dev.drydock.record.files.TrialKey;
import dev.drydock.record.files.TrialStore;
import dev.drydock.record.files.TrialsHead;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A run that takes the trials that a store has, and stores the others as they end. They are simulated on the runner's
 * threads or by an engine; neither changes a result.
 */
public final class StoredRun {
    private static final long POLL_NANOS = 5_000_000;

    private final ScenarioRun run;
    private final TrialStore store;
    private final Shard shard;
    private final Optional<TrialEngine> engine;
    private final RunProgress progress;
    private final Listener listener;
    private final String code;
    private final TrialOrders orders;
    private final Runner runner;
    private final List<Begun> rounds = new CopyOnWriteArrayList<>();
    private CompletableFuture<Void> delivery = CompletableFuture.completedFuture(null);
    private int left;
    private int reused;

    /** Hears which trials are stored already. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called before a round of trials starts, except the pilot's. It may throw an exception, which ends the run.
         *
         * @param stored number of the round's trials that are stored already
         * @param files that have them
         */
        void found(int stored, int planned, Set<Path> files);
    }

    private record Begun(Round round, TrialKeys keys) {}

    /**
     * Prepares a run.
     *
     * @param shard the part of the trials to run; the scenario must not ask for a precision unless this is the whole
     * @param engine empty to simulate on this machine
     */
    public StoredRun(
            ScenarioRun run,
            TrialStore store,
            Shard shard,
            Optional<TrialEngine> engine,
            RunProgress progress,
            Listener listener) {
        this(run, store, shard, engine, progress, listener, ProviderCode.digest(run.protocols()));
    }

    private StoredRun(
            ScenarioRun run,
            TrialStore store,
            Shard shard,
            Optional<TrialEngine> engine,
            RunProgress progress,
            Listener listener,
            String code) {
        this.code = code;
        this.progress = progress;
        this.run = run;
        this.store = store;
        this.shard = shard;
        this.engine = engine;
        this.listener = listener;
        this.orders = new TrialOrders(run, code);
        this.runner = run.runner(shard, store.scratch(), new Supply(), progress);
    }

    /**
     * Prepares a further run with the same store, engine and providers. Their files are not read again: that takes time, and
     * a jar that has been replaced meanwhile is not the code that runs.
     */
    public StoredRun next(ScenarioRun other, RunProgress otherProgress, Listener otherListener) {
        return new StoredRun(other, store, shard, engine, otherProgress, otherListener, code);
    }

    /** Returns its runner. Records that are made from it can be used until the store is closed. */
    public Runner runner() {
        return runner;
    }

    /** Returns the number of trials that were stored before the run began. */
    public synchronized int reused() {
        return reused;
    }

    private final class Supply implements Runner.Finishing {
        @Override
        public void begin(Runner current, Round round) {
            TrialKeys keys =
                    new TrialKeys(orders, current, run.loaded().variants().size());
            rounds.add(new Begun(round, keys));
            Set<Path> files = new TreeSet<>();
            BitSet missing = new BitSet();
            int index = 0;
            for (Round.Slot slot : round) {
                Optional<Path> file = keys.in(store, slot).flatMap(store::fileOf);
                file.ifPresent(files::add);
                missing.set(index++, file.isEmpty());
            }
            if (!current.isPilot()) {
                planned(index, missing.cardinality(), files);
            }
            if (engine.isPresent() && !missing.isEmpty()) {
                delivery = delivery.thenRunAsync(
                        () -> deliver(current, new Begun(round, keys), missing),
                        work -> Thread.ofPlatform().daemon().name("engine").start(work));
            }
        }

        @Override
        public CheckedTrial finish(Runner current, Run.Planned trial) {
            TrialKeys keys = rounds.getLast().keys();
            Round.Slot slot = new Round.Slot(trial.variant(), trial.number());
            Optional<TrialKey> stored = keys.in(store, slot);
            while (stored.isEmpty() && engine.isPresent()) {
                if (current.isOver()) {
                    throw new CancellationException();
                }
                LockSupport.parkNanos(POLL_NANOS);
                stored = keys.in(store, slot);
            }
            CheckedTrial result =
                    stored.isPresent() ? TrialBytes.trial(store.get(stored.get())) : current.simulate(trial);
            if (stored.isEmpty()) {
                keep(current, keys.of(slot), TrialBytes.of(result));
            }
            return result;
        }
    }

    private synchronized void planned(int all, int missing, Set<Path> files) {
        reused += all - missing;
        left = missing;
        listener.found(all - missing, all, files);
        progress.toSimulate(left);
    }

    private void keep(Runner current, TrialKey key, byte[] trial) {
        if (store.put(key, trial) && !current.isPilot()) {
            simulated();
        }
    }

    private synchronized void simulated() {
        progress.toSimulate(--left);
    }

    /** Lets the engine simulate the trials of a round whose positions are in a set. */
    private void deliver(Runner current, Begun begun, BitSet missing) {
        try {
            engine.orElseThrow()
                    .simulate(
                            chosen(begun.round(), missing)
                                    .map(slot -> orders.order(orders.id(current, slot.variant(), slot.number())))
                                    .iterator(),
                            missing.cardinality(),
                            (id, result) -> receive(current, begun.keys(), id, result));
            if (chosen(begun.round(), missing)
                    .anyMatch(slot -> begun.keys().in(store, slot).isEmpty())) {
                throw new IllegalStateException("the engine has ended without delivering every trial");
            }
        } catch (CancellationException closed) {
            current.stop();
        } catch (TrialFailedException failed) {
            current.fail(current.explained(
                    failed.trial().variant() - 1, failed.trial().number(), failed.getCause()));
        } catch (RuntimeException problem) {
            current.fail(problem);
        } catch (Error problem) {
            current.fail(new IllegalStateException("the engine failed: " + problem, problem));
        }
    }

    private static Stream<Round.Slot> chosen(Round round, BitSet positions) {
        Iterator<Round.Slot> slots = round.iterator();
        return IntStream.range(0, positions.length())
                .mapToObj(position -> Map.entry(position, slots.next()))
                .filter(slot -> positions.get(slot.getKey()))
                .map(Map.Entry::getValue);
    }

    private void receive(Runner current, TrialKeys keys, TrialId id, byte[] result) {
        int variant = id.variant() - 1;
        if (variant >= run.loaded().variants().size() || !id.equals(orders.id(current, variant, id.number()))) {
            throw new IllegalStateException("the engine has delivered " + id + ", which was not ordered");
        }
        keep(current, keys.of(new Round.Slot(variant, id.number())), TrialBytes.trialIn(result, id));
    }

    /** Returns true if the store lacks one of these trials, which are among those that have begun last. */
    boolean lacksSomeOf(Round trials) {
        for (Round.Slot slot : trials) {
            if (rounds.getLast().keys().in(store, slot).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Writes the trials of the complete run into one file, in an order that does not depend on how they came about. */
    public void write(Path file) {
        TrialsHead head = new TrialsHead(
                orders.whole().toString(),
                shard.number(),
                shard.count(),
                List.copyOf(highest().keySet()));
        RunFolder.create(file.toAbsolutePath().getParent());
        PendingFile.write(file, out -> {
            head.writeTo(out);
            for (Begun begun : rounds) {
                for (Round.Slot slot : begun.round()) {
                    store.copy(
                            begun.keys().in(store, slot).orElseThrow(),
                            begun.keys().of(slot),
                            out);
                }
            }
        });
    }

    /**
     * Keeps the further trials of a file that this run's is about to replace: that of a larger run of the same study, or of
     * any other shard, which may not have been merged yet.
     */
    public void spare(Path file) {
        store.spare(file, highest(), shard.count() > 1);
    }

    /**
     * Deletes the unfinished files that {@link #write} has made needless.
     *
     * @return true if some with other trials are left
     */
    public boolean dropUnfinished() {
        return store.dropUnfinished(highest());
    }

    private Map<Long, Integer> highest() {
        Map<Long, Integer> highest = new TreeMap<>();
        for (Begun begun : rounds) {
            for (Round.Slot slot : begun.round()) {
                highest.merge(begun.keys().of(slot).series(), slot.number(), Math::max);
            }
        }
        return highest;
    }
}
