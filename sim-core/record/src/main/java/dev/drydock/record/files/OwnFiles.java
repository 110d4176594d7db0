package dev.drydock.record.files;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which files of a folder Drydock may replace: those that are in its {@link FileList} and have not changed since.
 * All others are the user's. Names are relative to the folder, and have {@code /} between folders.
 */
public final class OwnFiles {
    private final Path folder;
    private final FileList list;
    private final boolean isStored;

    private OwnFiles(Path folder, FileList list, boolean isStored) {
        this.folder = folder;
        this.list = list;
        this.isStored = isStored;
    }

    /** Looks at the folder of a run, which need not exist. */
    public static OwnFiles in(Path folder) {
        return in(folder, any -> List.of());
    }

    /**
     * Looks at any folder.
     *
     * @param earlier finds, in a folder without a list, the files that look like those of an earlier version and are not
     *     those of a run
     */
    public static OwnFiles in(Path folder, Function<Path, List<String>> earlier) {
        Optional<FileList> stored = FileList.in(folder);
        FileList list = stored.orElseGet(FileList::new);
        Stream<String> unlisted = stored.isPresent()
                ? FileList.SIGNED.stream().filter(name -> FileSignatures.matches(folder, name))
                : Stream.concat(FileSignatures.recognisedIn(folder).stream(), earlier.apply(folder).stream());
        for (String name : unlisted.toList()) {
            try {
                list.add(folder, name, true);
            } catch (NoSuchFileException replaced) {
                list.files().remove(name);
            } catch (IOException problem) {
                throw RecordFileException.reading(folder.resolve(name), problem);
            }
        }
        return new OwnFiles(folder, list, stored.isPresent());
    }

    /** Returns the names in the list, whose files may have changed or gone. */
    public List<String> listed() {
        return List.copyOf(list.files().keySet());
    }

    /** Returns true if this file exists, and is as Drydock wrote it. */
    public boolean isOwn(String name) {
        FileList.Entry entry = list.files().get(name);
        Path file = folder.resolve(name);
        if (entry == null
                || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                || inPlaceOfFolder(name).isPresent()) {
            return false;
        }
        try {
            return FileList.SIGNED.contains(name)
                    ? FileSignatures.matches(folder, name)
                    : FileList.checksum(file).equals(entry.checksum());
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns what would have to go before a file of this name could be written, unless that is Drydock's own. */
    public Optional<Path> inTheWay(String name) {
        return inPlaceOfFolder(name)
                .or(() -> existing(name).filter(any -> !isOwn(name)))
                .or(this::inPlaceOfList);
    }

    /** Like the other method, for all names of these kinds. */
    public List<Path> inTheWay(Collection<RunFile> kinds) {
        Stream<Path> files = kinds.stream()
                .flatMap(kind -> Stream.concat(
                        inPlaceOfFolder(kind.prefix()).stream(),
                        kind.takenIn(folder).stream().flatMap(name -> inTheWay(name).stream())));
        return Stream.concat(files, inPlaceOfList().stream()).distinct().toList();
    }

    /** Says why a file that is in the way stays, as the first part of a sentence. */
    static String whyKept(Path file) {
        return file + " was not written by Drydock, or has been changed since";
    }

    /**
     * Throws an error that names these files of the user, if there are any.
     *
     * @param advice follows "move it, "
     */
    public static void refuse(List<Path> inTheWay, String advice) {
        if (!inTheWay.isEmpty()) {
            String others = inTheWay.stream().skip(1).map(Path::toString).collect(Collectors.joining(", "));
            throw new InputException(whyKept(inTheWay.getFirst()) + "; move it, " + advice
                    + (others.isEmpty() ? "" : ". The same goes for " + others));
        }
    }

    /** Like the other method, for a command that has the option {@code --out}. */
    public static void refuse(List<Path> inTheWay) {
        refuse(inTheWay, "or choose another folder with --out");
    }

    /** Returns a file that has the name of the list, and is something else. */
    Optional<Path> inPlaceOfList() {
        return existing(FileList.NAME).filter(any -> !isStored);
    }

    private Optional<Path> existing(String name) {
        return Optional.of(folder.resolve(name)).filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS));
    }

    /** Returns what has the name of one of a file's folders, and cannot serve as that. */
    private Optional<Path> inPlaceOfFolder(String name) {
        for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
            Optional<Path> other = existing(name.substring(0, slash)).filter(each -> !canHold(each, name));
            if (other.isPresent()) {
                return other;
            }
        }
        return Optional.empty();
    }

    /** A link to a folder is followed only for the files of a run, and only where they can be moved in one step. */
    private boolean canHold(Path parent, String name) {
        try {
            return Files.isDirectory(parent)
                    && Files.isWritable(parent)
                    && (!Files.isSymbolicLink(parent)
                            || ((name.endsWith("/") || RunFile.of(name).isPresent())
                                    && Files.getFileStore(parent).equals(Files.getFileStore(folder))));
        } catch (IOException unknown) {
            return false;
        }
    }

    FileList list() {
        return list;
    }

    /** Stores a list that was made from the look of the files, before any of them changes. */
    void store() {
        if (!isStored && !list.files().isEmpty()) {
            list.writeTo(folder);
        }
    }
}
