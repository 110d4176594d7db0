package dev.drydock.cli.output;

import dev.drydock.record.files.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The checksum of an output in an extended attribute, for formats that have no place for one, such as CSV. */
final class FileStamp {
    private static final String NAME = "drydock.sha256";

    private FileStamp() {}

    /** Stamps a file with its present content, if its file system can. */
    static void put(Path file) {
        try {
            Files.setAttribute(file, "user:" + NAME, checksum(file));
        } catch (IOException | UnsupportedOperationException noAttributes) {
            return;
        }
    }

    /** Returns true if a file has content and a wrong stamp, or none although it could have one: many editors drop it. */
    static boolean mayBeEdited(Path file) {
        try {
            if (Files.size(file) == 0) {
                return false;
            } else if (Files.readAttributes(file, "user:*").get(NAME) instanceof byte[] stamp) {
                return !Arrays.equals(stamp, checksum(file));
            }
            // Only an attempt shows whether the file system takes one.
            Files.setAttribute(file, "user:" + NAME, new byte[1]);
            return true;
        } catch (IOException | UnsupportedOperationException noFileOrNoAttributes) {
            return false;
        }
    }

    private static byte[] checksum(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Digest.of(in).getBytes(StandardCharsets.US_ASCII);
        }
    }
}
