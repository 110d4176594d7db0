package dev.drydock.live.fleet.image;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the system libraries, including the loader, that the programs and libraries in a folder need. */
public final class NativeLibraries {
    private static final List<String> FOLDERS = List.of("/lib64", "/usr/lib64", "/lib", "/usr/lib");

    private final Deque<Path> unread = new ArrayDeque<>();
    private final Set<String> own;

    /** Makes the message for a library that cannot be found. */
    private final UnaryOperator<String> missing;

    private final SortedSet<Path> found = new TreeSet<>();
    private final Set<String> seen = new HashSet<>();

    private NativeLibraries(Set<String> own, UnaryOperator<String> missing) {
        this.missing = missing;
        this.own = own;
    }

    /**
     * Returns the libraries that a Java runtime needs, each by the path where the loader searches for it.
     *
     * @throws FleetException when one cannot be found
     */
    public static List<Path> of(Path runtime) {
        try (Stream<Path> walk = Files.walk(runtime)) {
            return of(
                    walk.filter(Files::isRegularFile).toList(),
                    name -> "this machine's Java needs " + name + ", which is not in any of the usual folders; "
                            + JavaRuntime.ANOTHER_IMAGE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns the libraries that an installed program needs.
     *
     * @throws FleetException when one cannot be found
     */
    public static List<Path> of(Installation program) throws IOException {
        return of(
                program.files(),
                name -> program.name() + " needs " + name
                        + ", which is not in any of the usual folders; install it, or use --fleet local");
    }

    private static List<Path> of(List<Path> files, UnaryOperator<String> missing) throws IOException {
        NativeLibraries libraries = new NativeLibraries(
                files.stream().map(file -> file.getFileName().toString()).collect(Collectors.toSet()), missing);
        libraries.unread.addAll(files);
        libraries.follow();
        return List.copyOf(libraries.found);
    }

    private void follow() throws IOException {
        while (!unread.isEmpty()) {
            Optional<ElfFile> elf = ElfFile.read(unread.pop());
            if (elf.isPresent()) {
                elf.get().interpreter().map(Path::of).ifPresent(this::add);
                for (String name : elf.get().needed()) {
                    if (!own.contains(name) && seen.add(name)) {
                        add(find(name));
                    }
                }
            }
        }
    }

    private void add(Path library) {
        if (found.add(library)) {
            seen.add(library.getFileName().toString());
            unread.push(library);
        }
    }

    private Path find(String name) {
        return folders()
                .map(folder -> folder.resolve(name))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new FleetException(missing.apply(name)));
    }

    /** Returns the folders in which the loader searches for libraries. */
    public static Stream<Path> folders() {
        String processor = System.getProperty("os.arch").equals("amd64") ? "x86_64" : System.getProperty("os.arch");
        return Stream.concat(
                        Stream.of("/lib/" + processor + "-linux-gnu", "/usr/lib/" + processor + "-linux-gnu"),
                        FOLDERS.stream())
                .map(Path::of);
    }
}
