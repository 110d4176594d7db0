package dev.drydock.record.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The list of the files that Drydock has written into a folder. It is stored there as {@value #NAME}: a heading, and for
 * each file a line such as {@code written 4736-9c01f3b2 measures.csv}, with its size and its CRC-32C.
 *
 * @param files by their names, which are relative to the folder and have {@code /} between folders
 */
record FileList(SortedMap<String, Entry> files) {
    static final String NAME = ".drydock.files";

    /**
     * Files that are listed without a checksum, and known by their {@link FileSignatures}. So a run renews a record that is
     * damaged or that the Java API wrote, and gigabytes of trials are not read again.
     */
    static final List<String> SIGNED = List.of(RunFolder.RUN, RunFolder.LATENCIES, RunFolder.STORED_TRIALS);

    private static final String HEADING = "# Files that Drydock wrote here. It replaces no others.";
    private static final Pattern LINE = Pattern.compile("(written|presumed) (\\S+) (.+)");

    /** A folder may come from elsewhere, so its list must not name anything outside it. */
    private static final Pattern OUTSIDE = Pattern.compile("(^|/)\\.{0,2}(/|$)|[\\\\\\x00]|^\\w:");

    /** @param isPresumed true if the file was there before the list, and only looks like one of Drydock's */
    record Entry(String checksum, boolean isPresumed) {}

    FileList() {
        this(new TreeMap<>());
    }

    /** Reads the list of a folder, without any damaged lines; empty if there is none, or the file is something else. */
    static Optional<FileList> in(Path folder) {
        Path file = folder.resolve(NAME);
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            FileList list = new FileList();
            text.lines()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .filter(line -> !OUTSIDE.matcher(line.group(3)).find())
                    .forEach(line -> list.files.put(
                            line.group(3),
                            new Entry(line.group(2), line.group(1).equals("presumed"))));
            return Optional.of(list).filter(any -> text.startsWith(HEADING));
        } catch (IOException problem) {
            throw RecordFileException.reading(file, problem);
        }
    }

    /** Lists a file of a folder as it is now. */
    void add(Path folder, String name, boolean isPresumed) throws IOException {
        files.put(
                name,
                SIGNED.contains(name) ? new Entry("-", false) : new Entry(checksum(folder.resolve(name)), isPresumed));
    }

    static String checksum(Path file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            long size = in.transferTo(OutputStream.nullOutputStream());
            return size + "-" + Long.toHexString(in.getChecksum().getValue());
        }
    }

    void writeTo(Path folder) {
        StringBuilder text = new StringBuilder(HEADING + "\n");
        files.forEach((name, entry) ->
                text.append((entry.isPresumed() ? "presumed " : "written ") + entry.checksum() + " " + name + "\n"));
        PendingFile.write(folder.resolve(NAME), out -> out.write(text.toString().getBytes(StandardCharsets.UTF_8)));
    }
}
