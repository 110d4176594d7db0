package dev.drydock.cli.output;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.Digest;
import dev.drydock.record.files.FileTree;
import dev.drydock.record.files.PendingFile;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.CsvReport;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * A single file that a command writes. It replaces only an empty file or an earlier output of the same kind. A link or a
 * device stays, and is written through.
 *
 * <p>A file that is made to be edited ends with a checksum, and is replaced only while that is right. One without a
 * checksum, as earlier releases wrote it, may have been edited, so a copy of it is kept. The same goes for any other
 * output whose {@link FileStamp} is wrong.
 */
public final class OutputFile {
    /** Reaches past the styles of a page, and to the end of any file that has a checksum. */
    private static final int BEGINNING = 1 << 20;

    private static final int MOST_LINKS = 40;
    private static final String CHECKSUM = "Drydock will not replace this file once you edit it. Checksum: ";

    /** Names of open streams. They are links to a regular file if the shell has redirected the stream. */
    private static final String STREAM = "/dev/std(out|err)|/(dev|proc/\\w+)/fd/\\d+";

    private final OutputKind kind;
    private final Path file;
    private final Path target;
    private final CommandLine command;

    private OutputFile(OutputKind kind, Path file, CommandLine command) {
        this.kind = kind;
        this.file = file;
        this.target = followed(file);
        this.command = command;
    }

    /**
     * Checks a file, and changes nothing. Call it before any work.
     *
     * @throws InputException if it contains something else, another argument names it too, or a run needs its name
     */
    public static OutputFile of(OutputKind kind, Path file, CommandLine command) {
        OutputFile output = new OutputFile(kind, file, command);
        if (Files.isDirectory(file)) {
            throw output.refusal("a file, not the folder " + file);
        } else if (!output.isStream()) {
            output.checkArguments();
            output.checkRunFolders();
            output.replaceableText();
        }
        return output;
    }

    /**
     * Creates the file's folder and tries to write there, so that a long run does not end with an error.
     *
     * @throws EnvironmentException if that fails
     */
    public OutputFile prepared() {
        if (!isStream()) {
            Path folder = target.toAbsolutePath().getParent();
            try {
                Files.createDirectories(folder);
            } catch (IOException e) {
                throw new EnvironmentException(
                        "cannot create " + folder + ", the folder of the file for " + kind.option, e);
            }
            PendingFile.of(target).close();
        }
        return this;
    }

    /** Returns the path as it was given. */
    public Path path() {
        return file;
    }

    /**
     * Refuses the file if it is one that the command needs for something else.
     *
     * @param use completes "FILE is", such as "an input of the scenario"
     */
    public void checkApartFrom(Path other, String use) {
        if (isSame(target, other)) {
            throw taken(use);
        }
    }

    /** Writes a table as CSV. */
    public void write(List<List<String>> rows) {
        write(out -> {
            StringBuilder text = new StringBuilder();
            for (List<String> row : rows) {
                CsvReport.row(text, row);
            }
            out.write(text.toString().getBytes(StandardCharsets.UTF_8));
        });
    }

    /** Writes whole lines, and then their checksum if the file is made to be edited. */
    public void write(String text) {
        boolean hasChecksum = kind.isEditable() && !isStream();
        if (hasChecksum) {
            String old = replaceableText();
            if (!old.isBlank() && !old.contains(CHECKSUM) && !old.equals(text)) {
                keepCopy();
            }
        }
        write(out -> out.write((hasChecksum ? withChecksum(text) : text).getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Replaces the file in one step, and creates its folder.
     *
     * @throws InputException if something else has been saved there since the check
     * @throws EnvironmentException if it cannot be written
     */
    public void write(PendingFile.Content content) {
        if (!isStream()) {
            replaceableText();
            // The autograder's script writes a placeholder for Gradescope before each grading.
            boolean isStamped = !kind.isEditable() && kind != OutputKind.GRADESCOPE;
            if (isStamped && FileStamp.mayBeEdited(target)) {
                keepCopy();
            }
            PendingFile.writeWithFolders(target, content);
            if (isStamped) {
                FileStamp.put(target);
            }
            return;
        }
        try {
            if (target.toString().equals("/dev/stdout")) {
                // Opened anew, a redirected stream has its own position, and what is printed later overwrites it.
                content.writeTo(new FileOutputStream(FileDescriptor.out));
            } else {
                try (OutputStream out = Files.newOutputStream(target, StandardOpenOption.APPEND)) {
                    content.writeTo(out);
                }
            }
        } catch (IOException e) {
            throw new EnvironmentException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns true if writing would replace an earlier output. */
    public boolean hasContent() {
        return !isStream() && !replaceableText().isBlank();
    }

    /** Returns true for a pipe or a device, where each write adds to the earlier ones. */
    public boolean isStream() {
        return target.toString().matches(STREAM) || (Files.exists(target) && !Files.isRegularFile(target));
    }

    private void checkArguments() {
        for (ArgSpec argument : command.getCommandSpec().args()) {
            String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            if (!name.equals(kind.option) && paths(argument).stream().anyMatch(other -> isSame(target, other))) {
                throw taken("also given as " + name);
            }
        }
    }

    /** A parameter that is not declared as a path, such as a scenario, counts if there is a file of its name. */
    private static List<Path> paths(ArgSpec argument) {
        boolean isPath = List.of(argument.auxiliaryTypes()).contains(Path.class);
        return argument.stringValues().stream()
                .filter(word -> isPath || (argument.isPositional() && new File(word).exists()))
                .map(Path::of)
                .toList();
    }

    /** Looks at stored runs, and for {@code --junit} also at the one that the command is about to store. A history may replace the run's. */
    private void checkRunFolders() {
        OptionSpec out = command.getCommandSpec().findOption("--out");
        List<Path> coming = out == null || kind != OutputKind.JUNIT ? List.of() : paths(out);
        Path real = real(target);
        for (Path folder = real.getParent(); folder != null; folder = folder.getParent()) {
            boolean isRun = (Files.exists(folder.resolve(RunFolder.RUN)) && !real.equals(folder.resolve(RunFolder.RUN)))
                    || coming.stream().map(OutputFile::real).anyMatch(folder::equals);
            if (isRun
                    && RunFile.of(folder.relativize(real).toString().replace('\\', '/'))
                            .filter(use -> kind != OutputKind.HISTORY
                                    || (use != RunFile.HISTORY && use != RunFile.HISTORY_TABLE))
                            .isPresent()) {
                throw taken("a name that the run's folder needs");
            }
        }
    }

    /** Returns the beginning of the existing file, or nothing; throws if that file must stay. */
    private String replaceableText() {
        if (!Files.exists(target)) {
            return "";
        }
        String text;
        try (InputStream in = Files.newInputStream(target)) {
            // Git may have changed the ends of lines, which is no edit.
            text = new String(in.readNBytes(BEGINNING), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + file + " to see whether Drydock wrote it: " + e, e);
        }
        int checksum = kind.isEditable() ? text.indexOf(kind.comment + CHECKSUM) : -1;
        boolean isEdited = kind.isEditable()
                && text.contains(CHECKSUM)
                && (checksum < 0 || !text.equals(withChecksum(text.substring(0, checksum))));
        if (isEdited || !(text.isBlank() || kind.begins(text))) {
            throw refusal("a new file or an earlier " + kind.noun + " of Drydock's, but " + file
                    + (isEdited ? " has been edited" : " contains something else")
                    + "; choose another name, or remove that file");
        }
        return text;
    }

    private String withChecksum(String text) {
        return text + kind.comment + CHECKSUM + Digest.of(text).substring(0, 12) + "\n";
    }

    private void keepCopy() {
        Path copy = Path.of(target + ".old");
        for (int number = 2; Files.exists(copy, LinkOption.NOFOLLOW_LINKS); number++) {
            copy = Path.of(target + ".old" + number);
        }
        try {
            Files.copy(target, copy);
        } catch (IOException e) {
            throw RecordFileException.copying(file.toString(), copy, e);
        }
        Console.warn(command, "the earlier " + file + " may have been edited, so it is kept as " + copy);
    }

    private InputException taken(String use) {
        return refusal("a file of its own, but " + file + " is " + use + "; choose another name");
    }

    private InputException refusal(String wanted) {
        return new InputException(kind.option + " must name " + wanted);
    }

    private static boolean isSame(Path one, Path other) {
        return FileTree.isSame(real(one), real(other));
    }

    /** Resolves all links in a path whose end need not exist. */
    private static Path real(Path path) {
        Path absolute = followed(path).toAbsolutePath();
        try {
            return absolute.toRealPath();
        } catch (IOException notYetThere) {
            return absolute.getParent() == null || !(notYetThere instanceof NoSuchFileException)
                    ? absolute
                    : real(absolute.getParent()).resolve(absolute.getFileName()).normalize();
        }
    }

    /** Follows a link to a stream, or to a file that need not exist. */
    private static Path followed(Path file) {
        Path end = file;
        for (int links = 0; Files.isSymbolicLink(end) && !end.toString().matches(STREAM); links++) {
            if (links == MOST_LINKS) {
                throw new InputException(file + " must lead to a file, but its links form a loop; remove it");
            }
            try {
                end = end.resolveSibling(Files.readSymbolicLink(end));
            } catch (IOException e) {
                throw new EnvironmentException("cannot follow the link " + end + ": " + e, e);
            }
        }
        return end;
    }
}
