package dev.drydock.imports.draft;

import dev.drydock.record.files.Gzip;
import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.UnreadableFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file or a pipe to import.
 *
 * @param start its first 256 KiB, unpacked and without a byte-order mark; empty if it cannot be read
 */
public record InputFile(Path path, String start) {
    private static final int START_BYTES = 256 << 10;
    private static final int LARGEST_PIPE = 256 << 20;

    public static InputFile of(Path path) {
        try (InputStream in = new InputFile(path, "").open()) {
            byte[] bytes = in.readNBytes(START_BYTES);
            boolean wide = bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE;
            String text = new String(bytes, wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8);
            return new InputFile(path, text.startsWith("\uFEFF") ? text.substring(1) : text);
        } catch (IOException e) {
            return new InputFile(path, "");
        }
    }

    public Place at(int line) {
        return new Place(path.toString(), line);
    }

    /** Reads the whole text, or throws an {@code InputException} with the reason. */
    public String text(long largestBytes) {
        try {
            return TextFile.readData(path, largestBytes);
        } catch (UnreadableFile e) {
            throw at(e.line()).error(e.reason());
        }
    }

    /** Opens the unpacked bytes, for files that are too large to keep in memory. */
    public InputStream open() throws IOException {
        return Files.isRegularFile(path)
                ? Gzip.open(path)
                : Gzip.unpacked(new ByteArrayInputStream(TextFile.bytes(path, LARGEST_PIPE)));
    }
}
