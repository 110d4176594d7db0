package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.record.files.FullDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Names of the files for JMH's own results: the one given by the user, with the name of each side before the extension,
 * and finally that name itself, for tools that need a fixed path.
 */
final class ResultFiles {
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
                Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)
                        .close();
            } catch (IOException e) {
                FullDisk.check(file, e);
                throw new InputException("JMH's results cannot be written to " + file + ": " + e.getMessage());
            }
        }
        return files;
    }
}
