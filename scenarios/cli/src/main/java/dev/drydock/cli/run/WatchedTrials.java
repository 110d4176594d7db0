package dev.drydock.cli.run;

import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;

/**
 * The trials of the last passes of {@code --watch}, cancelled ones too, so that going back to an earlier value simulates
 * nothing. They are in a temporary folder, which leaves the folder of the run as a single run writes it. A file that cannot
 * be kept only costs time, so errors are ignored.
 */
final class WatchedTrials implements AutoCloseable {

    private static final int MOST_FILES = 32;
    private static final long MOST_BYTES = 256L << 20;

    /** The files with their sizes, the newest last. */
    private final SequencedMap<Path, Long> kept = new LinkedHashMap<>();

    /** Those of them that another process has written. */
    private final Set<Path> inherited = new HashSet<>();

    /** The {@linkplain #stamp stamps} of the complete files that a pass wrote, or that have been spared. */
    private final Set<Object> replaceable = new HashSet<>();

    /** Begins the names of the unfinished files of its passes. */
    final String attempt = "run-watch-" + UUID.randomUUID();

    private final boolean ownsFolder;
    private boolean hasBegun;
    private Path temporary;

    /** @param ownsFolder true if only {@code --watch} writes into the folder of the run */
    WatchedTrials(boolean ownsFolder) {
        this.ownsFolder = ownsFolder;
    }

    /** Returns true for an unfinished file of another command, which no pass may remove. */
    boolean isForeign(Path file) {
        return !ownsFolder && !file.getFileName().toString().startsWith(attempt);
    }

    /** Keeps the complete trials that another command has stored in the folder, before a pass replaces them with this file. */
    synchronized void spare(TrialFiles home, Path replacement) {
        if (!ownsFolder) {
            home.complete().stream()
                    .filter(file -> !replaceable.contains(stamp(file)))
                    .forEach(file ->
                            home.spare(file, "run").map(WatchedTrials::stamp).ifPresent(replaceable::add));
            replaceable.add(stamp(replacement));
        }
    }

    /** Returns a value that stays equal when a file is moved, but not when it is replaced or cannot be read. */
    private static Object stamp(Path file) {
        try {
            return Files.readAttributes(file, "fileKey,size,lastModifiedTime");
        } catch (IOException unknown) {
            return new Object();
        }
    }

    /** Returns the files, the newest first. */
    synchronized List<Path> files() {
        // Systems remove old temporary files, and watching may go on for days.
        kept.keySet().removeIf(Files::notExists);
        return List.copyOf(kept.sequencedKeySet().reversed());
    }

    /** Returns true if this process has simulated or checked the trials of a file. */
    synchronized boolean isOwn(Path file) {
        return kept.containsKey(file) && !inherited.contains(file);
    }

    /** Takes the trials that cancelled passes have left in the folder of the run. */
    synchronized void collect(RunFolder home) {
        for (Path file : new TrialFiles(home).unfinished(".+")) {
            if (!isForeign(file)) {
                Path copy = keep(file, file.getFileName().toString());
                if (copy != null && !hasBegun) {
                    inherited.add(copy);
                }
                if (copy != null) {
                    TrialFiles.delete(List.of(file));
                }
            }
        }
        hasBegun = true;
    }

    /** Takes the trials of a pass that was saved in the folder. */
    synchronized void completed(RunFolder home, String fingerprint) {
        new TrialFiles(home).complete().forEach(file -> keep(file, fingerprint + ".bin"));
    }

    /** Returns the copy of a file; null if it is too large, or cannot be written. */
    private Path keep(Path file, String name) {
        try {
            long size = Files.size(file);
            if (size > MOST_BYTES) {
                return null;
            }
            if (temporary == null || Files.notExists(temporary)) {
                kept.clear();
                inherited.clear();
                temporary = Files.createTempDirectory("drydock-watch-");
            }
            Path copy = temporary.resolve(name);
            kept.remove(copy);
            makeRoom(size);
            try {
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException inPart) {
                Files.deleteIfExists(copy);
                throw inPart;
            }
            kept.put(copy, size);
            return copy;
        } catch (IOException noRoom) {
            return null;
        }
    }

    private void makeRoom(long size) throws IOException {
        long bytes = size + kept.values().stream().mapToLong(Long::longValue).sum();
        while (kept.size() >= MOST_FILES || bytes > MOST_BYTES) {
            Map.Entry<Path, Long> oldest = kept.pollFirstEntry();
            bytes -= oldest.getValue();
            inherited.remove(oldest.getKey());
            Files.deleteIfExists(oldest.getKey());
        }
    }

    @Override
    public synchronized void close() {
        if (temporary != null) {
            List<Path> all = new ArrayList<>(kept.keySet());
            all.add(temporary);
            all.forEach(file -> file.toFile().delete());
        }
    }
}
