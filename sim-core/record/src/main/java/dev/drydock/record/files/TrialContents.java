package dev.drydock.record.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Says what a file of trials contains. One that cannot be read contains nothing: another run may just have replaced it. */
public final class TrialContents {
    private TrialContents() {}

    /** Returns its head; empty if it is not complete. */
    public static Optional<TrialsHead> head(Path file) {
        try {
            return TrialsHead.of(file);
        } catch (RecordFileException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns the series of its trials. */
    static Set<Long> series(Path file) {
        Set<Long> series = new TreeSet<>();
        head(file)
                .ifPresentOrElse(
                        head -> series.addAll(head.series()), () -> keys(file, key -> series.add(key.series())));
        return series;
    }

    private static void keys(Path file, Consumer<TrialKey> keys) {
        try (FileChannel channel = FileChannel.open(file)) {
            TrialFrame.scan(channel, (key, position) -> {
                if (key.number() > 0) {
                    keys.accept(key);
                }
            });
        } catch (IOException unreadable) {
            return;
        }
    }
}
