package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FullDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Names of the files for JMH's own results: the one given by the user, with the name of each side before the extension,
 * and finally that name itself, for tools that need a fixed path.
 */
final class ResultFiles {
    /** An empty file, or the beginning of JMH's JSON, CSV, text or LaTeX. */
    private static final Pattern RESULTS = Pattern.compile("\\s*(\\z|\\[\\s*(]|\\{\\s*\"jmhVersion\")"
            + "|\"Benchmark\"[,;]\"Mode\"|Benchmark .*Mode|\\\\begin\\{tabular}.*\\s+.*\\\\texttt\\{Benchmark})");

    private ResultFiles() {}

    /** Checks before any measurement that the files are writable. */
    static List<Path> of(Path asked, List<Side> sides) {
        List<Path> files = new ArrayList<>();
        String name = asked.getFileName().toString();
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        for (Side side : sides) {
            String part = side.name().replaceAll("[^\\w.-]", "_");
            Path file = asked.resolveSibling(name.substring(0, dot) + "-" + part + name.substring(dot));
            for (int i = 2; files.contains(file); i++) {
                file = asked.resolveSibling(name.substring(0, dot) + "-" + part + "-" + i + name.substring(dot));
            }
            files.add(file);
        }
        files.add(asked);
        Path folder = asked.toAbsolutePath().getParent();
        if (!Files.isDirectory(folder)) {
            throw new InputException("JMH's results cannot be written to " + asked + ": there is no folder " + folder);
        }
        for (Path file : files) {
            try {
                requireResults(file);
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                        .close();
            } catch (IOException e) {
                FullDisk.check(file, e);
                throw new InputException("JMH's results cannot be written to " + file + ": " + e.getMessage());
            }
        }
        return files;
    }

    private static void requireResults(Path file) throws IOException {
        // A name such as /dev/stdout leads to a regular file if the shell has redirected the stream.
        if (!Files.isRegularFile(file) || file.toString().matches("/dev/(std|fd/).*")) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            if (!RESULTS.matcher(new String(in.readNBytes(256), StandardCharsets.UTF_8))
                    .lookingAt()) {
                throw new InputException("JMH's results must go to a new file or replace earlier results, but " + file
                        + " contains something else; choose another name with -rff");
            }
        }
    }
}
