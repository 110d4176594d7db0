package dev.drydock.record.files;

import dev.drydock.record.BlockStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The trials that a process can use: those in the {@link TrialFiles} that it was given, and those that it stores itself.
 * Safe for use by several threads; methods throw {@link RecordFileException}.
 */
public final class TrialStore implements AutoCloseable {
    /** A place is the number of a file, from 1, followed by this many bits of a position in it. */
    private static final int POSITION_BITS = 44;

    /** Further files are opened for each read, because a process can have few open. */
    private static final int MOST_OPEN = 200;

    private final TrialFiles files;
    private final String attempt;
    private final MissingFolders created;
    private final ScratchFile scratch;
    private final List<Source> sources = new ArrayList<>();

    /** Complete files by their series; they are read when one of those is first asked for. */
    private final Map<Long, List<Source>> unread = new HashMap<>();

    private TrialIndex index;
    private TrialLog log;
    private Source own;
    private boolean closed;

    private static final class Source {
        private final Path path;
        private final int number;

        /** The highest number of a trial in each series. */
        private final Map<Long, Integer> highest = new HashMap<>();

        private FileChannel channel;
        private boolean scanned;

        /** Tests the series whose trials may be used. */
        private LongPredicate trusted = series -> true;

        Source(Path path, int number) {
            this.path = path;
            this.number = number;
        }
    }

    /**
     * Opens a store; it creates nothing until it is used.
     *
     * @param attempt begins the name of the file that it writes
     * @param earlier files of trials; the first that has a trial supplies it, and those that cannot be read are left out
     */
    public TrialStore(RunFolder folder, String attempt, List<Path> earlier) {
        this.files = new TrialFiles(folder);
        this.attempt = attempt;
        this.created = MissingFolders.of(folder.path());
        this.scratch = new ScratchFile(folder.file(TrialFiles.UNFINISHED));
        this.index = new TrialIndex(scratch);
        for (Path file : earlier) {
            Source source = add(file);
            TrialContents.head(file)
                    .ifPresentOrElse(
                            head -> head.series()
                                    .forEach(series -> unread.computeIfAbsent(series, some -> new ArrayList<>())
                                            .add(source)),
                            () -> scan(source));
        }
    }

    private Source add(Path file) {
        sources.add(new Source(file, sources.size() + 1));
        return sources.getLast();
    }

    private void scan(Source source) {
        if (!source.scanned) {
            source.scanned = true;
            enterAll(source);
        }
    }

    private void enterAll(Source source) {
        try {
            if (source.channel == null) {
                source.channel = FileChannel.open(source.path);
            }
            TrialFrame.scan(source.channel, (key, position) -> {
                if (key.number() > 0) {
                    enter(source, key, position);
                }
            });
            if (source.number > MOST_OPEN && !source.equals(own)) {
                source.channel.close();
                source.channel = null;
            }
        } catch (IOException unreadable) {
            // Its trials count as missing. Another run may just have replaced it.
            return;
        }
    }

    private void enter(Source source, TrialKey key, long position) {
        long known = index.get(key);
        if (source.trusted.test(key.series()) && (known == 0 || known >>> POSITION_BITS > source.number)) {
            index.put(key, ((long) source.number << POSITION_BITS) | position);
        }
        source.highest.merge(key.series(), key.number(), Math::max);
    }

    /**
     * Stops using the trials of some earlier files, which stay as they are.
     *
     * @param stale for each file, the series that remain in use
     */
    public synchronized void distrust(Map<Path, Set<Long>> stale) {
        index = new TrialIndex(scratch);
        for (Source source : sources) {
            if (stale.containsKey(source.path)) {
                source.trusted = Set.copyOf(stale.get(source.path))::contains;
            }
            if (source.scanned) {
                enterAll(source);
            }
        }
    }

    private synchronized long place(TrialKey key) {
        List<Source> waiting = unread.remove(key.series());
        if (waiting != null) {
            waiting.forEach(this::scan);
        }
        return index.get(key);
    }

    private synchronized Source source(long place) {
        return sources.get((int) (place >>> POSITION_BITS) - 1);
    }

    /** Returns the file that has a trial; empty if it is not stored. */
    public Optional<Path> fileOf(TrialKey key) {
        long place = place(key);
        return place == 0 ? Optional.empty() : Optional.of(source(place).path);
    }

    /** Returns the file that has a trial, unless it is this store's own. */
    public synchronized Optional<Path> earlierFileOf(TrialKey key) {
        return fileOf(key).filter(file -> own == null || !file.equals(own.path));
    }

    /** Returns true if a trial that is stored came out as these bytes say. */
    public boolean matches(TrialKey key, byte[] trial) {
        return TrialBytes.isSame(get(key), trial);
    }

    /** Returns a trial that is stored. */
    public byte[] get(TrialKey key) {
        long place = place(key);
        Source source = source(place);
        long position = place & ((1L << POSITION_BITS) - 1);
        try (FileChannel reopened = source.channel == null ? FileChannel.open(source.path) : null) {
            return TrialFrame.read(reopened == null ? source.channel : reopened, position)
                    .filter(frame -> frame.key().equals(key))
                    .orElseThrow(() -> new IOException("it was changed during the run"))
                    .bytes();
        } catch (IOException problem) {
            throw RecordFileException.reading(source.path, problem);
        }
    }

    /** Stores a trial; returns false if it was stored already. */
    public boolean put(TrialKey key, byte[] trial) {
        byte[] frame = TrialFrame.encode(key, trial);
        try {
            TrialLog written = append(key, frame);
            if (written != null) {
                written.syncIfDue();
            }
            return written != null;
        } catch (IOException problem) {
            throw RecordFileException.writing(files.folder().file(TrialFiles.UNFINISHED), problem);
        }
    }

    private synchronized TrialLog append(TrialKey key, byte[] frame) throws IOException {
        if (closed) {
            throw new CancellationException("the run has ended");
        }
        if (place(key) != 0) {
            return null;
        }
        if (log == null) {
            log = new TrialLog(files.next(attempt));
            own = add(log.path());
            own.channel = log.channel();
            own.scanned = true;
        }
        enter(own, key, log.append(frame));
        return log;
    }

    /** Returns space on the disk of the run, which lasts until the store is closed. */
    public BlockStore scratch() {
        return scratch;
    }

    /** Writes a stored trial into a file of trials, under a key that may be another. */
    public void copy(TrialKey stored, TrialKey as, OutputStream out) throws IOException {
        out.write(TrialFrame.encode(as, get(stored)));
    }

    /**
     * Returns true if a complete file has trials that another one lacks.
     *
     * @param highest the number of trials of each series in the other
     */
    public synchronized boolean hasFurther(Path file, Map<Long, Integer> highest) {
        return Files.exists(file) && !isCovered(known(file), highest);
    }

    /** Returns the source for a file; if the store was not given the file, none of its trials is used. */
    private Source known(Path file) {
        return sources.stream()
                .filter(source -> source.path.equals(file))
                .findFirst()
                .orElseGet(() -> unused(file));
    }

    private Source unused(Path file) {
        Source source = add(file);
        source.trusted = series -> false;
        return source;
    }

    /** Keeps a complete file that is about to be replaced among the unfinished ones. */
    public synchronized void spare(Path file) {
        files.spare(file, attempt).ifPresent(this::unused);
    }

    private boolean isCovered(Source source, Map<Long, Integer> highest) {
        // The trials of other runs are kept until the user deletes them, and must not be read again by each run.
        if (TrialContents.head(source.path)
                .filter(head -> !highest.keySet().containsAll(head.series()))
                .isPresent()) {
            return false;
        }
        scan(source);
        return source.highest.entrySet().stream()
                .allMatch(series -> series.getValue() <= highest.getOrDefault(series.getKey(), 0));
    }

    /**
     * Deletes its own file, and the other unfinished files of its folder that have nothing beyond a complete file.
     *
     * @param highest the number of trials of each series in the complete file
     * @param mayGo tests the other files
     * @return true if files with other trials are left
     */
    public synchronized boolean dropUnfinished(Map<Long, Integer> highest, Predicate<Path> mayGo) {
        boolean left = false;
        for (Source source : sources) {
            if (files.folder().file(TrialFiles.UNFINISHED).equals(source.path.getParent())) {
                boolean covered = source.equals(own) || (mayGo.test(source.path) && isCovered(source, highest));
                if (covered) {
                    TrialFiles.delete(List.of(source.path));
                }
                left |= !covered;
            }
        }
        return left;
    }

    /** Makes what it has stored durable, and removes the folders that it created if they are empty. */
    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (log != null && log.channel().size() == 0) {
                Files.deleteIfExists(log.path());
            } else if (log != null && Files.exists(log.path())) {
                log.sync();
            }
            for (Source source : sources) {
                if (source.channel != null) {
                    source.channel.close();
                }
            }
            scratch.close();
            MissingFolders.removeIfEmpty(files.folder().file(TrialFiles.UNFINISHED));
            created.removeIfEmpty();
        } catch (IOException problem) {
            throw RecordFileException.writing(files.folder().path(), problem);
        }
    }
}
