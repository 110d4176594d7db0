package dev.drydock.regression.build;

import dev.drydock.record.files.FileTree;
import dev.drydock.regression.build.Locks.Held;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cache of builds. Builds are measured as copies in this folder, so that the user can continue to edit and build. Each
 * build is a folder with its jars, named by their order on the class path. If there are too many, the oldest are
 * removed, except those in use by a running Drydock.
 */
final class BuildCache {
    /** Maximum number of each kind: builds of commits are expensive, copies of jars are not. */
    private static final Map<String, Integer> MOST = Map.of("commit-", 10, "copy-", 5, "detached-", 5);

    private static final int MAX_LOGS = 20;

    /** File with the checksum of the build, locked by processes that use it. */
    private static final String USED = "used";

    private static final int CHECKSUM_BYTES = 100;

    /** Builds in use by this process, until it ends. */
    private static final Map<Path, Held> IN_USE = new ConcurrentHashMap<>();

    private final Path folder;

    BuildCache(Path folder) {
        this.folder = folder;
    }

    Path folder() {
        return folder;
    }

    /**
     * Jars in the cache.
     *
     * @param checksum of all of them; for a single jar its SHA-256
     */
    record Kept(String checksum, List<Path> classPath) {}

    /** Creates a log file for a build. The logs of the last failed builds are kept. */
    Path log(String name) throws IOException {
        Path logs = Files.createDirectories(folder.resolve("logs"));
        List<Path> newestFirst;
        try (Stream<Path> files = Files.list(logs)) {
            newestFirst = files.sorted(Comparator.comparing(BuildCache::time).reversed())
                    .toList();
        }
        for (Path old : newestFirst.subList(Math.min(MAX_LOGS, newestFirst.size()), newestFirst.size())) {
            Files.deleteIfExists(old);
        }
        return logs.resolve(name);
    }

    /** Finds the build of a commit by its name in the cache. */
    Optional<Kept> ofCommit(String name) throws IOException {
        return find("commit-" + name);
    }

    /** Finds a copy by the start of its checksum. */
    Optional<Kept> ofChecksum(String start) throws IOException {
        for (Path each : list("copy-" + start)) {
            Optional<Kept> kept = find(each.getFileName().toString());
            if (kept.isPresent()) {
                return kept;
            }
        }
        return Optional.empty();
    }

    /** Stores the build of a commit. */
    Kept storeCommit(String name, List<Path> classPath) throws IOException {
        return keep("commit-" + name, classPath, Files::copy);
    }

    /**
     * Copies jars in their current state. Folders of classes are used in place, because they cannot be copied
     * atomically.
     */
    Kept copy(List<Path> classPath) throws IOException {
        if (classPath.stream().anyMatch(Files::isDirectory)) {
            return new Kept("", classPath);
        }
        Optional<Kept> known = find("copy-" + checksum(classPath));
        return known.isPresent() ? known.get() : keep(null, classPath, Files::copy);
    }

    /** Finds a build. One that has lost files, as to a cleaner of caches, is removed, so that it can be stored again. */
    private Optional<Kept> find(String name) throws IOException {
        Path build = folder.resolve(name);
        synchronized (IN_USE) {
            boolean stored = Files.isDirectory(build);
            if (stored && Files.exists(build.resolve(USED))) {
                if (!use(build)) {
                    return Optional.empty();
                }
                Kept kept = new Kept(checksum(IN_USE.get(build).channel()), jars(build));
                if (kept.checksum().equals(checksum(kept.classPath()))) {
                    Files.setLastModifiedTime(build, FileTime.from(Instant.now()));
                    return Optional.of(detached(kept));
                }
            }
            Optional.ofNullable(IN_USE.remove(build)).ifPresent(Held::close);
            if (stored) {
                remove(build);
            }
            return Optional.empty();
        }
    }

    /**
     * If a manifest names another jar of its build by an absolute path, Java would load today's file instead of the copy. Such a
     * build is run from a second copy without these entries. The first stays as it is, because its checksum names it.
     */
    private Kept detached(Kept build) throws IOException {
        Set<String> copied = build.classPath().stream()
                .map(jar -> jar.getFileName().toString().split("-", 2)[1])
                .collect(Collectors.toSet());
        if (build.classPath().stream()
                .allMatch(jar -> ClassPath.originals(jar, copied).isEmpty())) {
            return build;
        }
        String name = "detached-" + build.checksum();
        Optional<Kept> known = find(name);
        Kept copy = known.isPresent()
                ? known.get()
                : keep(name, build.classPath(), (from, to) -> ClassPath.copyWithoutOriginals(from, to, copied));
        return new Kept(build.checksum(), copy.classPath());
    }

    /**
     * Reads through the channel that holds the lock, because closing another channel of the same file would release it.
     */
    private static String checksum(FileChannel used) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(CHECKSUM_BYTES);
        used.read(text, 0);
        return new String(text.array(), 0, text.position(), StandardCharsets.UTF_8).strip();
    }

    /** Locks a build against removal as long as this process lives; returns false if it has already been removed. */
    private static boolean use(Path build) throws IOException {
        synchronized (IN_USE) {
            if (!IN_USE.containsKey(build)) {
                Optional<Held> held;
                try {
                    held = Locks.tryLock(build.resolve(USED), true);
                } catch (NoSuchFileException e) {
                    return false;
                }
                if (held.isEmpty()) {
                    return false;
                }
                IN_USE.put(build, held.get());
            }
            return Files.exists(build.resolve(USED));
        }
    }

    private interface Copier {
        void copy(Path from, Path to) throws IOException;
    }

    /** Copies jars; without a name, the checksum of the copy becomes the name. */
    private Kept keep(String name, List<Path> classPath, Copier copier) throws IOException {
        Path draft = folder.resolve("draft-" + UUID.randomUUID());
        Files.createDirectories(draft);
        Cleanup cleanup = Cleanup.later(() -> removeQuietly(draft));
        try {
            List<Path> copies = new ArrayList<>();
            for (Path jar : classPath) {
                // A class path cannot have the separator of its entries in a name.
                String file = jar.getFileName().toString().replace(File.pathSeparatorChar, '_');
                copies.add(draft.resolve("%03d-%s".formatted(copies.size(), file)));
                copier.copy(jar, copies.getLast());
            }
            String checksum = checksum(copies);
            Files.writeString(draft.resolve(USED), checksum + "\n");
            Path build = folder.resolve(name == null ? "copy-" + checksum : name);
            try {
                Files.move(draft, build, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                // Another process may have stored it first.
                if (!Files.exists(build.resolve(USED))) {
                    throw e;
                }
            }
            Kept kept = find(build.getFileName().toString())
                    .orElseThrow(() -> new IOException(build + " was removed as soon as it was written"));
            removeOld();
            return kept;
        } finally {
            cleanup.close();
        }
    }

    /** Checksum of jars, independent of their location; for a single jar its SHA-256. */
    static String checksum(List<Path> classPath) throws IOException {
        List<String> checksums = new ArrayList<>();
        for (Path jar : classPath) {
            MessageDigest digest = sha256();
            try (InputStream in = Files.newInputStream(jar)) {
                in.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            }
            checksums.add(HexFormat.of().formatHex(digest.digest()));
        }
        return checksums.size() == 1 ? checksums.get(0) : checksum(String.join("\n", checksums));
    }

    /** Checksum of a text. */
    static String checksum(String text) {
        return HexFormat.of().formatHex(sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static List<Path> jars(Path build) throws IOException {
        try (Stream<Path> files = Files.list(build)) {
            return files.filter(each -> each.getFileName().toString().matches("(?s)\\d+-.*"))
                    .sorted()
                    .toList();
        }
    }

    private List<Path> list(String start) throws IOException {
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> builds = Files.list(folder)) {
            return builds.filter(each -> each.getFileName().toString().startsWith(start))
                    .toList();
        }
    }

    /** Removes the least recently used builds, and incomplete copies left by killed processes. */
    private void removeOld() throws IOException {
        for (Map.Entry<String, Integer> kind : MOST.entrySet()) {
            List<Path> newestFirst = list(kind.getKey()).stream()
                    .sorted(Comparator.comparing(BuildCache::time).reversed())
                    .toList();
            for (Path old : newestFirst.subList(Math.min(kind.getValue(), newestFirst.size()), newestFirst.size())) {
                removeUnlessUsed(old);
            }
        }
        Instant yesterday = Instant.now().minusSeconds(24 * 60 * 60);
        for (Path draft : list("draft-")) {
            if (time(draft).toInstant().isBefore(yesterday)) {
                removeQuietly(draft);
            }
        }
    }

    private void removeUnlessUsed(Path build) throws IOException {
        synchronized (IN_USE) {
            if (IN_USE.containsKey(build)) {
                return;
            }
            Optional<Held> held = Locks.tryLock(build.resolve(USED), false);
            if (held.isPresent()) {
                Held lock = held.get();
                try {
                    remove(build);
                } finally {
                    lock.close();
                }
            }
        }
    }

    private void remove(Path build) throws IOException {
        // No other process looks for it under its new name.
        Path leaving = folder.resolve("draft-" + UUID.randomUUID());
        try {
            Files.move(build, leaving, StandardCopyOption.ATOMIC_MOVE);
            removeQuietly(leaving);
        } catch (NoSuchFileException e) {
            // Another process was faster.
        }
    }

    private static FileTime time(Path build) {
        try {
            return Files.getLastModifiedTime(build);
        } catch (IOException e) {
            // Another process is removing it.
            return FileTime.fromMillis(0);
        }
    }

    static void removeQuietly(Path folder) {
        try {
            FileTree.remove(folder);
        } catch (IOException e) {
            // Removed by a later run.
        }
    }

    /** Returns the name of a copied jar without its number. */
    static String originalName(Path copy) {
        return copy.getFileName().toString().replaceFirst("\\d+-", "");
    }
}
