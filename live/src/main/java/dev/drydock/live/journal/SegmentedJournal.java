package dev.drydock.live.journal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * A journal in a folder. Its thread writes everything that is waiting and syncs once (group commit), without delaying a
 * write to collect more. Everything that was durable is recovered after any crash; {@link JournalRecovery} describes
 * how damage is classified. After a failed write or sync nothing more is written.
 *
 * <p>It can also simulate faults: torn writes, damaged records, and slow or full disks.
 */
public final class SegmentedJournal implements NodeJournal {
    private final Storage storage;
    private final Found found;
    private final JournalOptions options;
    private final SyncMeter meter = new SyncMeter();
    private final JournalQueue queue = new JournalQueue();
    private final Damage damage;
    private final Segments segments;
    private final JournalThread writer;
    private final Thread thread;

    /** Opens the journal in a storage, which is closed with the journal. */
    SegmentedJournal(Storage storage, String place, Listener listener, JournalOptions options) throws IOException {
        this.storage = storage;
        this.options = options;
        JournalRecovery.Recovered recovered = JournalRecovery.recover(storage);
        this.found = recovered.found();
        this.segments = new Segments(storage, recovered, options, meter, new SecureRandom());
        this.damage = new Damage(storage, segments);
        this.writer = new JournalThread(queue, segments, listener, place);
        this.thread = Thread.ofPlatform().daemon().name("journal").start(writer);
    }

    /**
     * Opens and reads the journal in a folder, which is created if it does not exist.
     *
     * @param listener receives the results of writes, from the first one on
     * @throws IOException when the folder cannot be read or written, or a process has it open; the message is a
     *     sentence
     */
    public static SegmentedJournal open(Path folder, Listener listener, JournalOptions options) throws IOException {
        FolderStorage storage = FolderStorage.take(folder);
        try {
            return new SegmentedJournal(storage, folder.toString(), listener, options);
        } catch (IOException e) {
            storage.close();
            throw new IOException("Cannot open the journal in " + folder + ": " + e.getMessage(), e);
        }
    }

    @Override
    public Found found() {
        return found;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException when the record is longer than the options allow
     * @throws IllegalStateException when the journal is closed
     */
    @Override
    public long append(byte[] record) {
        requireLength(record);
        return write(new JournalWork.Append(record));
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException when a record is longer than the options allow
     * @throws IllegalStateException when the journal is closed
     */
    @Override
    public long checkpoint(List<byte[]> records) {
        records.forEach(this::requireLength);
        return write(new JournalWork.Checkpoint(List.copyOf(records)));
    }

    private long write(JournalWork work) {
        if (!writer.hasRoom()) {
            // Closing waits for the sync in progress.
            meter.slow(1);
        }
        return queue.add(work);
    }

    /**
     * Waits for all earlier writes, appends half a record durably, and stops writing, as a power failure in the middle
     * of a write would. Later writes are never reported.
     */
    public void tear() {
        order(() -> {
            damage.tear();
            writer.stop();
            return true;
        });
    }

    /**
     * Flips bits of a durable record on the disk, where the next opening will find them. Returns when that is done.
     *
     * @return false if there is no durable record
     */
    public boolean corrupt(RandomGenerator random) {
        return order(() -> damage.corrupt(random));
    }

    /**
     * Makes every sync take this many times as long from now on.
     *
     * @param factor at least 1, which is the real speed of the disk
     */
    public void slow(double factor) {
        meter.slow(factor);
    }

    /**
     * Makes every write fail as on a full disk, or succeed again. A journal in which a write has failed remains
     * stopped.
     */
    public void full(boolean isFull) {
        writer.full(isFull);
    }

    /** Returns true if a write has met a {@link #full} disk, even if the listener has not heard of that yet. */
    public boolean ranOut() {
        return writer.ranOut();
    }

    /** Returns statistics since the journal was opened. */
    public JournalMeasures measures() {
        return meter.measures();
    }

    /** Writes and syncs all waiting work, and unlocks the folder. */
    @Override
    public void close() {
        queue.close();
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try (storage) {
            segments.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean order(JournalWork.Task task) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        queue.add(new JournalWork.Order(task, done));
        return done.join();
    }

    private void requireLength(byte[] record) {
        if (record.length > options.mostRecordBytes()) {
            throw new IllegalArgumentException(
                    "a record must have at most " + options.mostRecordBytes() + " bytes, not " + record.length);
        }
    }
}
