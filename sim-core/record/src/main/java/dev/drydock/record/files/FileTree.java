package dev.drydock.record.files;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Lists and deletes files in a folder while other runs may create and delete files there. */
public final class FileTree {
    private FileTree() {}

    /**
     * Lists the files in a folder, sorted and relative to it, with {@code /} between folders.
     *
     * @param hidden prefix of the names of folders to skip
     */
    static List<String> files(Path folder, String hidden) throws IOException {
        List<String> files = new ArrayList<>();
        Files.walkFileTree(folder, new Visitor() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                boolean isHidden =
                        !each.equals(folder) && each.getFileName().toString().startsWith(hidden);
                return isHidden ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!attributes.isDirectory()) {
                    files.add(folder.relativize(file).toString().replace('\\', '/'));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(null);
        return files;
    }

    /** Lists whatever is this many levels below a folder, in the same form; nothing of a folder that cannot be read. */
    static List<String> names(Path folder, int depth) {
        return Stream.ofNullable(folder.toAbsolutePath().toFile().list())
                .flatMap(Stream::of)
                .sorted()
                .flatMap(name -> depth == 1
                        ? Stream.of(name)
                        : names(folder.resolve(name), depth - 1).stream().map(below -> name + "/" + below))
                .toList();
    }

    /**
     * Finds files and folders that meet a condition, the start included. It skips what is deleted during the search,
     * where {@link Files#find} fails.
     *
     * @param depth number of levels to search; 1 for the folder's own files
     * @return in no particular order; empty if the start does not exist
     */
    public static List<Path> find(Path start, int depth, BiPredicate<Path, BasicFileAttributes> wanted)
            throws IOException {
        List<Path> found = new ArrayList<>();
        Files.walkFileTree(start, EnumSet.noneOf(FileVisitOption.class), depth, new Visitor() {
            @Override
            public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                return visitFile(each, attributes);
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (wanted.test(file, attributes)) {
                    found.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return found;
    }

    /** Resolves symbolic links. The file itself need not exist. */
    public static Path real(Path path) {
        Path absolute = path.toAbsolutePath();
        try {
            return absolute.toRealPath();
        } catch (IOException missing) {
            return absolute.getParent() == null
                    ? absolute
                    : real(absolute.getParent()).resolve(absolute.getFileName()).normalize();
        }
    }

    /** Returns true if two paths are equal, or lead to one existing file or folder. */
    public static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }

    /** Deletes a folder and its content; does nothing if it does not exist. */
    public static void remove(Path folder) throws IOException {
        Files.walkFileTree(folder, new Visitor() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path each, IOException problem) throws IOException {
                Files.deleteIfExists(each);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Skips files that were deleted before they were visited. */
    private static class Visitor extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException problem) throws IOException {
            if (problem instanceof NoSuchFileException) {
                return FileVisitResult.CONTINUE;
            }
            throw problem;
        }
    }
}
