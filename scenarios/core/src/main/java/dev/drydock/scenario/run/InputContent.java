package dev.drydock.scenario.run;

import dev.drydock.record.files.Digest;
import dev.drydock.scenario.library.CodeFolder;
import dev.drydock.scenario.text.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.time.LocalDateTime;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** The content of an input as it was when a run began. Small files are held in memory, so later edits do not matter. */
final class InputContent {
    private static final int LARGEST_HELD = 4 << 20;
    private static final LocalDateTime PACKED = LocalDateTime.of(2000, 1, 1, 0, 0);

    private final Path file;
    private final byte[] held;
    private final long size;
    private final String sha256;

    private InputContent(Path file, byte[] held) throws IOException {
        this.file = file;
        this.held = held;
        this.size = held == null ? Files.size(file) : held.length;
        this.sha256 = copy(OutputStream.nullOutputStream());
    }

    /** Reads a file, or a pipe that has been read before. A folder of classes becomes a jar. */
    static InputContent of(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            return new InputContent(file, packed(file));
        }
        boolean large = Files.isRegularFile(file) && Files.size(file) > LARGEST_HELD;
        return new InputContent(file, large ? null : TextFile.bytes(file, Integer.MAX_VALUE));
    }

    static InputContent of(String text) throws IOException {
        return new InputContent(null, text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] packed(Path folder) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, Path> file : CodeFolder.files(folder).entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(PACKED);
                jar.putNextEntry(entry);
                Files.copy(file.getValue(), jar);
            }
        }
        return bytes.toByteArray();
    }

    long size() {
        return size;
    }

    String sha256() {
        return sha256;
    }

    /** Writes the content as it is now, and returns the SHA-256 of that. */
    String copy(OutputStream out) throws IOException {
        MessageDigest digest = Digest.sha256();
        OutputStream both = new DigestOutputStream(out, digest);
        if (held != null) {
            both.write(held);
        } else {
            try (InputStream in = Files.newInputStream(file)) {
                in.transferTo(both);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
