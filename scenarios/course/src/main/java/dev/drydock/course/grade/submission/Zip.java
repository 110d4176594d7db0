package dev.drydock.course.grade.submission;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** An open zip, whose files are unpacked one by one when they are needed. */
final class Zip implements AutoCloseable {
    private static final int EXECUTABLE = 0b001_000_000;

    private final ZipFile zip;

    /** @throws InputException if it cannot be read as a zip */
    Zip(Path file) {
        try {
            zip = ZipFile.builder().setPath(file).get();
        } catch (IOException | RuntimeException damaged) {
            throw new InputException("it is damaged, or is not a zip");
        }
    }

    /** Lists its files, without links. Their names may {@linkplain FileNames#leadsOutside lead outside}. */
    List<Upload> files() {
        return Collections.list(zip.getEntries()).stream()
                .filter(entry -> !entry.isUnixSymlink())
                .map(entry -> new Upload(name(entry), 0, scratch -> unpack(entry, scratch)))
                .filter(file -> !file.name().isEmpty() && !file.name().endsWith("/"))
                .sorted(Comparator.comparing(Upload::name))
                .toList();
    }

    /** Lists the names of all entries, including folders and links. */
    List<String> names() {
        return Collections.list(zip.getEntries()).stream().map(Zip::name).toList();
    }

    /** Many archivers write UTF-8 without saying so. Windows writes the code page of DOS, and sometimes backslashes. */
    private static String name(ZipArchiveEntry entry) {
        boolean isDos = entry.getNameSource() == ZipArchiveEntry.NameSource.NAME
                && new String(entry.getRawName(), StandardCharsets.UTF_8).contains("\uFFFD");
        String name = isDos ? new String(entry.getRawName(), Charset.forName("IBM437")) : entry.getName();
        return FileNames.printable(name.replace('\\', '/'))
                .replaceAll("/+", "/")
                .replaceAll("(?<=^|/)\\./", "");
    }

    private Path unpack(ZipArchiveEntry entry, Scratch scratch) throws IOException {
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw new InputException("a zip must not have a password");
        } else if (!List.of(
                        ZipMethod.STORED.getCode(), ZipMethod.DEFLATED.getCode(), ZipMethod.ENHANCED_DEFLATED.getCode())
                .contains(entry.getMethod())) {
            throw new InputException("a zip must be compressed with the usual method, Deflate");
        }
        scratch.checkRoom(entry.getSize());
        try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            Path file = scratch.store(in);
            if (in.getChecksum().getValue() != entry.getCrc()) {
                throw new InputException("it is damaged");
            }
            file.toFile().setExecutable((entry.getUnixMode() & EXECUTABLE) != 0);
            return file;
        }
    }

    @Override
    public void close() {
        ZipFile.closeQuietly(zip);
    }
}
