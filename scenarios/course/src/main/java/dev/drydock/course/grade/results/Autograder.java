package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Points;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.PendingFile;
import dev.drydock.scenario.library.JarFiles;
import dev.drydock.scenario.program.ProgramProvider;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;

/** Writes the zip that Gradescope takes: its two scripts, this Drydock's jars, and the rubric with what it names. */
public final class Autograder {
    private static final int EXECUTABLE = 0b1000_000_111_101_101;
    private static final int READABLE = 0b1000_000_110_100_100;

    private final ZipArchiveOutputStream zip;
    private final Set<String> written = new TreeSet<>();

    private Autograder(ZipArchiveOutputStream zip) {
        this.zip = zip;
    }

    /**
     * Returns the content of the zip.
     *
     * @throws InputException if a check's file is outside the lab's folder
     */
    public static PendingFile.Content of(Points points, Optional<Long> seed, boolean startsPrograms) {
        List<String> named =
                points.checks().stream().flatMap(check -> check.file().stream()).toList();
        for (String name : named) {
            if (Path.of(name).isAbsolute() || Path.of(name).normalize().startsWith("..")) {
                throw new InputException("the zip can only have files from the folder of " + points.file()
                        + " and below it, but a check names " + name + "; copy it there");
            }
        }
        String options = seed.map(number -> " --seed " + number).orElse("")
                + (startsPrograms ? " " + ProgramProvider.CONSENT : "");
        return out -> {
            ZipArchiveOutputStream zip = new ZipArchiveOutputStream(out);
            Autograder all = new Autograder(zip);
            all.add("setup.sh", EXECUTABLE, script("setup.sh", ""));
            all.add("run_autograder", EXECUTABLE, script("run_autograder", options));
            all.copy("lab/" + Points.FILE, points.file());
            for (String name : named) {
                all.copy("lab/" + Path.of(name).normalize(), points.beside(name));
            }
            all.addDrydock();
            zip.finish();
        };
    }

    private static byte[] script(String name, String options) throws IOException {
        try (InputStream in = Autograder.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("\r\n", "\n")
                    .replace("options=''", "options=" + CommandLineText.quoted(options.strip()))
                    .getBytes(StandardCharsets.UTF_8);
        }
    }

    /** The class path has folders only if Drydock runs from an editor or a test. Each stays apart, with its own lists. */
    private void addDrydock() throws IOException {
        int folders = 0;
        for (Path path : JarFiles.onClassPath()) {
            if (Files.isRegularFile(path)) {
                copy("lib/" + path.getFileName(), path);
            } else if (Files.isDirectory(path)) {
                String folder = "lib/classes-" + ++folders + "/";
                try (Stream<Path> all = Files.walk(path)) {
                    for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                        copy(folder + path.relativize(file), file);
                    }
                }
            }
        }
        for (String notice : List.of("LICENSE", "THIRD-PARTY.txt")) {
            Path file = Path.of(System.getProperty("drydock.home", "")).resolve(notice);
            if (System.getProperty("drydock.home") != null && Files.isRegularFile(file)) {
                copy(notice, file);
            }
        }
    }

    private void copy(String name, Path file) throws IOException {
        add(name.replace(File.separatorChar, '/'), READABLE, Files.readAllBytes(file));
    }

    private void add(String name, int mode, byte[] content) throws IOException {
        if (written.add(name)) {
            ZipArchiveEntry entry = new ZipArchiveEntry(name);
            entry.setUnixMode(mode);
            zip.setLevel(name.endsWith(".jar") ? 0 : 1);
            zip.putArchiveEntry(entry);
            zip.write(content);
            zip.closeArchiveEntry();
        }
    }
}
