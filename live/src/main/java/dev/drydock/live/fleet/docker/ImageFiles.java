package dev.drydock.live.fleet.docker;

import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.RunOwner;
import dev.drydock.live.fleet.ShutdownGuard;
import dev.drydock.live.fleet.image.ElfFile;
import dev.drydock.live.fleet.image.NativeLibraries;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Takes the files of a program out of a user's image, which is never started: the program with its own loader and
 * libraries, or else its jars. So the image needs neither Java nor this machine's C library.
 */
final class ImageFiles {
    private static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/";
    private static final int MAX_LINKS = 20;

    private final DockerEngine engine;
    private final String image;
    private final String container;
    private final Path folder;

    private ImageFiles(DockerEngine engine, String image, String container, Path folder) {
        this.engine = engine;
        this.image = image;
        this.container = container;
        this.folder = folder;
    }

    /**
     * Copies the files into an empty folder, and returns them.
     *
     * @throws FleetException if the image lacks one
     */
    static List<Path> copy(DockerEngine engine, Installation program, Path folder) throws IOException {
        String image = program.image().orElseThrow();
        String run = "files-" + program.name() + "-" + ProcessHandle.current().pid();
        ShutdownGuard guard = new ShutdownGuard(() -> DockerRuns.remove(engine, run), 0);
        guard.watch();
        try {
            String container = guard.make(() -> engine.call(
                    "create a container from " + image,
                    () -> engine.client()
                            .createContainerCmd(image)
                            .withLabels(RunOwner.self().labels(run))
                            .withHostConfig(HostConfig.newHostConfig().withNetworkMode("none"))
                            .withCmd("never-started")
                            .exec()
                            .getId()));
            new ImageFiles(engine, image, container, folder).copy(program.name());
        } finally {
            guard.remove();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    private void copy(String program) throws IOException {
        if (fetch(searchPath(), program)) {
            copyLibraries(program);
        } else if (!copyJars(program)) {
            throw new FleetException("the image " + image + " must have the program " + program + " on its PATH, or "
                    + program + ".jar, but has neither: name another with --image");
        }
    }

    private List<Path> searchPath() {
        String[] variables = engine.call(
                "inspect " + image,
                () -> engine.client()
                        .inspectContainerCmd(container)
                        .exec()
                        .getConfig()
                        .getEnv());
        Stream<String> own = Stream.ofNullable(variables)
                .flatMap(Stream::of)
                .filter(each -> each.startsWith("PATH="))
                .map(each -> each.substring("PATH=".length()));
        return Stream.concat(own, Stream.of(PATH))
                .flatMap(each -> Stream.of(each.split(":", -1)))
                .filter(each -> each.startsWith("/"))
                .distinct()
                .map(Path::of)
                .toList();
    }

    private void copyLibraries(String program) throws IOException {
        ElfFile elf = ElfFile.read(folder.resolve(program))
                .orElseThrow(() -> new FleetException(program + " in the image " + image
                        + " must be a 64-bit Linux program, not a script: name another with --image"));
        if (elf.interpreter().isPresent() && !fetch(Path.of(elf.interpreter().get()), Installation.LOADER)) {
            throw lacks(elf.interpreter().get());
        }
        List<Path> folders = Stream.concat(NativeLibraries.folders(), Stream.of(Path.of("/usr/local/lib")))
                .toList();
        Deque<String> needed = new ArrayDeque<>(elf.needed());
        while (!needed.isEmpty()) {
            String name = String.valueOf(Path.of(needed.pop()).getFileName());
            if (!Files.exists(folder.resolve(name))) {
                if (!fetch(folders, name)) {
                    throw lacks(name);
                }
                ElfFile.read(folder.resolve(name)).ifPresent(library -> needed.addAll(library.needed()));
            }
        }
    }

    private FleetException lacks(String file) {
        return new FleetException("the program in the image " + image + " needs " + file
                + ", which is not in any of the usual folders: name another with --image");
    }

    /** Copies all jars of the folder that has the program's. Returns false if there is none. */
    private boolean copyJars(String program) throws IOException {
        Pattern own = Pattern.compile("(.*/)?" + Pattern.quote(program) + "(-\\d[\\d.]*)?\\.jar");
        Optional<Path> home = Optional.empty();
        try (TarArchiveInputStream all = open(Path.of("/")).orElseThrow()) {
            for (TarArchiveEntry entry = all.getNextEntry();
                    entry != null && home.isEmpty();
                    entry = all.getNextEntry()) {
                if (!entry.isSymbolicLink() && own.matcher(entry.getName()).matches()) {
                    home = Optional.of(Path.of("/", entry.getName()).normalize().getParent());
                }
            }
        }
        if (home.isEmpty()) {
            return false;
        }
        try (TarArchiveInputStream jars = open(home.get()).orElseThrow()) {
            for (TarArchiveEntry entry = jars.getNextEntry(); entry != null; entry = jars.getNextEntry()) {
                Path name = Path.of(entry.getName());
                if (entry.getSize() > 0
                        && name.getNameCount() <= 2
                        && entry.getName().endsWith(".jar")) {
                    Files.copy(jars, folder.resolve(name.getFileName()));
                }
            }
        }
        return true;
    }

    private boolean fetch(List<Path> folders, String name) throws IOException {
        for (Path each : folders) {
            if (fetch(each.resolve(name), name)) {
                return true;
            }
        }
        return false;
    }

    /** Copies a file, or what a link leads to, under this name. Returns false if there is no such file. */
    private boolean fetch(Path file, String name) throws IOException {
        Path at = file;
        for (int links = 0; links < MAX_LINKS; links++) {
            try (TarArchiveInputStream archive = open(at).orElse(null)) {
                TarArchiveEntry entry = archive == null ? null : archive.getNextEntry();
                if (entry == null || entry.isDirectory()) {
                    return false;
                } else if (!entry.isSymbolicLink()) {
                    Files.copy(archive, folder.resolve(name));
                    return folder.resolve(name).toFile().setExecutable(true);
                }
                at = at.resolveSibling(entry.getLinkName());
            }
        }
        return false;
    }

    private Optional<TarArchiveInputStream> open(Path path) {
        return engine.call("read " + path + " of " + image, () -> {
            try {
                InputStream in = engine.client()
                        .copyArchiveFromContainerCmd(container, path.toString())
                        .exec();
                return Optional.of(new TarArchiveInputStream(in));
            } catch (NotFoundException e) {
                return Optional.empty();
            }
        });
    }
}
