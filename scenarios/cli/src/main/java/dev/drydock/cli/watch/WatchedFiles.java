package dev.drydock.cli.watch;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The files that a command has read, and whether they were saved since.
 *
 * <p>It looks at each path again and again, instead of asking the system for events. That follows renames and links, and
 * sees folders that do not exist yet. It also works on network drives and in containers, which get no events, and on macOS,
 * where Java's events come seconds late.
 */
final class WatchedFiles {

    /** A save is complete when nothing was written for this long. */
    static final long QUIET_MILLIS = 40;

    /** The same while a file is missing or empty. */
    static final long BLANK_MILLIS = 500;

    private final Map<Path, WatchedPath> paths = new LinkedHashMap<>();
    private final Set<Path> ignored = new HashSet<>();

    /** The paths that the pass has named, each with its choices of files. */
    private final Map<Path, Set<Predicate<Path>>> ofPass = new HashMap<>();

    private final Set<Path> touchedWhileRead = new LinkedHashSet<>();

    /** The paths that the pass is still reading, and those that it reads until it ends. */
    private final Set<Path> reading = new HashSet<>();

    private final Set<Path> inUse = new HashSet<>();
    private long writtenMillis;
    private boolean isWritten;

    /** Begins a pass. The files of earlier passes stay, because a mistake may keep it from naming them. */
    synchronized void begin() {
        paths.values().forEach(WatchedPath::accept);
        ofPass.clear();
        touchedWhileRead.clear();
        reading.clear();
        inUse.clear();
        isWritten = false;
    }

    /** Leaves a file or folder out of the folders that are added from now on. */
    synchronized void ignore(Path path) {
        ignored.add(path.toAbsolutePath().normalize());
    }

    /** Adds a path that the pass is about to read. If it names a folder twice, the files of both choices are watched. */
    synchronized void add(Path path, Predicate<Path> selection) {
        Predicate<Path> wanted = selection.and(file -> !ignored.contains(file.normalize()));
        Path absolute = path.toAbsolutePath();
        Set<Predicate<Path>> selections = ofPass.computeIfAbsent(absolute, any -> new HashSet<>());
        if (!selections.add(selection)) {
            return;
        }
        if (selections.size() > 1) {
            paths.get(absolute).widen(wanted);
            return;
        }
        reading.add(absolute);
        if (paths.containsKey(absolute)) {
            paths.get(absolute).renew(wanted);
        } else {
            paths.put(absolute, new WatchedPath(absolute, wanted));
        }
    }

    /** Says that the pass reads a path until it ends. */
    synchronized void keepsReading(Path path) {
        inUse.add(path.toAbsolutePath());
    }

    /** Ends the time in which a save with the same content counts, except for the paths that the pass keeps reading. */
    synchronized void hasRead() {
        if (!reading.isEmpty()) {
            isWritten |= look();
            touchedWhileRead.addAll(touched());
            reading.retainAll(inUse);
        }
    }

    /** Ends a pass. */
    synchronized void end() {
        inUse.clear();
        hasRead();
    }

    private List<Path> touched() {
        return reading.stream()
                .flatMap(path -> paths.get(path).touched().stream())
                .map(Path::normalize)
                .sorted()
                .toList();
    }

    /** Forgets the files of earlier passes, after one that has come to its answer without them. */
    synchronized void dropOthers() {
        paths.keySet().retainAll(ofPass.keySet());
    }

    /** Looks at all files, and returns those that were saved since the pass has read them; none while a save goes on. */
    synchronized List<Path> saved(long nowMillis) {
        if (look() || isWritten) {
            isWritten = false;
            writtenMillis = nowMillis;
            return List.of();
        }
        boolean isBlank = paths.values().stream().anyMatch(WatchedPath::hasLostContent);
        if (nowMillis - writtenMillis < (isBlank ? BLANK_MILLIS : QUIET_MILLIS)) {
            return List.of();
        }
        Set<Path> saved = all(WatchedPath::changed);
        saved.addAll(touched());
        saved.addAll(touchedWhileRead);
        return List.copyOf(saved);
    }

    private boolean look() {
        boolean written = false;
        for (WatchedPath path : paths.values()) {
            written |= path.look();
        }
        return written;
    }

    /** Returns the files that exist or were deleted, in the order in which they were first read. */
    synchronized List<Path> files() {
        return List.copyOf(all(WatchedPath::files));
    }

    private Set<Path> all(Function<WatchedPath, Set<Path>> selection) {
        Set<Path> files = new LinkedHashSet<>();
        paths.values().forEach(path -> selection.apply(path).forEach(file -> files.add(file.normalize())));
        return files;
    }
}
