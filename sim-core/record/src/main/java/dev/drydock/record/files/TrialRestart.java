package dev.drydock.record.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * Deletes the files from which a later run could take back what a restart has replaced: in the run's own folder those
 * with trials of the run, and in other folders those with a trial that has now come out differently.
 */
public final class TrialRestart {
    private final Map<Path, Set<Long>> own = new LinkedHashMap<>();
    private final List<Path> others;
    private final Set<Long> restarted = new TreeSet<>();

    /**
     * Prepares a restart; it deletes nothing yet.
     *
     * @param own files in the folder of the run
     * @param others files in the other folders in which the run would have looked
     */
    public TrialRestart(List<Path> own, List<Path> others) {
        own.forEach(file -> this.own.put(file, TrialContents.series(file)));
        this.others = List.copyOf(others);
    }

    /**
     * Deletes the run's own files that have trials of these series, before those are simulated again.
     *
     * @return true if there were any
     */
    public synchronized boolean begin(Set<Long> series) {
        restarted.addAll(series);
        List<Path> replaced = own.keySet().stream()
                .filter(file -> !Collections.disjoint(own.get(file), series))
                .toList();
        TrialFiles.delete(replaced);
        replaced.forEach(own::remove);
        return !replaced.isEmpty();
    }

    /** Returns the files of other folders that have a trial which differs from that in a store of fresh ones. */
    public synchronized List<Path> contradictedBy(TrialStore fresh) {
        return others.stream()
                .filter(file -> !Collections.disjoint(TrialContents.series(file), restarted))
                .filter(file -> differs(file, fresh))
                .toList();
    }

    private static boolean differs(Path file, TrialStore fresh) {
        try (FileChannel channel = FileChannel.open(file)) {
            LongStream.Builder shared = LongStream.builder();
            TrialFrame.scan(channel, (key, position) -> {
                if (fresh.fileOf(key).isPresent()) {
                    shared.add(position);
                }
            });
            for (long position : shared.build().toArray()) {
                if (TrialFrame.read(channel, position)
                        .filter(frame -> !fresh.matches(frame.key(), frame.bytes()))
                        .isPresent()) {
                    return true;
                }
            }
            return false;
        } catch (IOException unreadable) {
            return false;
        }
    }
}
