package dev.drydock.record.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The files for Prometheus and Grafana, which are in a folder {@value #MONITOR} within that of a run. */
public record MonitorFiles(RunFolder run) {
    public static final String MONITOR = "monitor";
    public static final String OPENMETRICS = "openmetrics.txt";
    public static final String CONFIGURATION = "prometheus.yml";
    public static final String TARGETS = "targets.json";
    public static final String TOKEN = "token";
    public static final String DASHBOARD = "dashboard.json";

    /** Part of the first lines of the configuration and the dashboard, by which they are recognised. */
    public static final String MARK = "Written by Drydock";

    public Path folder() {
        return run.file(MONITOR);
    }

    public Path file(String name) {
        return folder().resolve(name);
    }

    /**
     * Writes a file atomically.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void write(String name, PendingFile.Content content) {
        RunFolder.create(folder()).write(name, content);
    }

    /** Like the other method, for a text. */
    public void write(String name, String text) {
        write(name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Writes {@value #TOKEN} atomically, so that only the user can read it.
     *
     * @throws RecordFileException if it cannot be written
     */
    public void writeToken(String token) {
        try {
            // Temporary files are private from the start.
            Path hidden = Files.createTempFile(RunFolder.create(folder()).path(), "." + TOKEN, ".part");
            try {
                Files.move(Files.writeString(hidden, token), file(TOKEN), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(hidden);
            }
        } catch (IOException problem) {
            throw RecordFileException.writing(file(TOKEN), problem);
        }
    }

    /** Replaces some of the files while a live run lasts. One that the user has changed meanwhile stays, with a warning. */
    public void update(Consumer<MonitorFiles> writer, Consumer<String> warnings) {
        try (PendingFolder pending = PendingFolder.in(run, warnings)) {
            writer.accept(new MonitorFiles(pending.files()));
            pending.commit(name -> false);
        }
    }

    /**
     * Remembers the files that a live run replaces while it lasts. Those of an earlier run must outlive one that fails.
     *
     * @return puts them back, and removes the files and folders that were not there
     * @throws RecordFileException if a file cannot be read
     */
    public Runnable borrow() {
        MissingFolders missing = MissingFolders.of(folder());
        Map<String, Optional<String>> before = new LinkedHashMap<>();
        for (String name : List.of(TARGETS, DASHBOARD, TOKEN, CONFIGURATION)) {
            try {
                before.put(
                        name, Files.exists(file(name)) ? Optional.of(Files.readString(file(name))) : Optional.empty());
            } catch (IOException problem) {
                throw RecordFileException.reading(file(name), problem);
            }
        }
        return () -> restore(before, missing);
    }

    private void restore(Map<String, Optional<String>> before, MissingFolders missing) {
        try (PendingFolder pending = PendingFolder.in(run, warning -> {})) {
            MonitorFiles files = new MonitorFiles(pending.files());
            before.forEach((name, text) -> {
                if (text.isEmpty() || !pending.inspect(own -> own.isOwn(MONITOR + "/" + name))) {
                    return;
                }
                if (name.equals(TOKEN)) {
                    files.writeToken("");
                } else {
                    files.write(name, text.get());
                }
            });
            pending.commit(name -> RunFile.MONITOR.has(name) && !name.endsWith(OPENMETRICS));
        }
        try {
            missing.removeIfEmpty();
        } catch (IOException problem) {
            throw RecordFileException.writing(folder(), problem);
        }
    }
}
