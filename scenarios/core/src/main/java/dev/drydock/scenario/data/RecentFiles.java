package dev.drydock.scenario.data;

import dev.drydock.record.files.Digest;
import dev.drydock.scenario.text.Unclear;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the content of the last few data files. A scenario is read once for each variant; with the cache, all variants
 * share one copy of a long recording.
 */
public final class RecentFiles {
    private static final int MOST = 16;
    private static final Map<Key, Kept> LAST = new LinkedHashMap<>(MOST, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Key, Kept> eldest) {
            return size() > MOST;
        }
    };

    /**
     * Identifies cached content.
     *
     * @param content hash of the file's bytes
     * @param question what was read from it; must have {@code equals}
     */
    public record Key(String content, Object question) {
        /** Returns the key for a file with this content. */
        public static Key of(InputStream file, Object question) throws IOException {
            return new Key(Digest.of(file), question);
        }
    }

    /**
     * What was read from a file.
     *
     * @param answer immutable
     * @param notes what the reader ignored or assumed
     */
    public record Read(Object answer, List<Unclear> notes) {}

    private record Kept(SoftReference<Object> answer, List<Unclear> notes) {}

    private RecentFiles() {}

    /** Returns the cached result for this key, if there is one. */
    public static Optional<Read> get(Key key) {
        synchronized (LAST) {
            return Optional.ofNullable(LAST.get(key))
                    .flatMap(kept ->
                            Optional.ofNullable(kept.answer().get()).map(answer -> new Read(answer, kept.notes())));
        }
    }

    /** Caches a result. */
    public static void put(Key key, Read read) {
        synchronized (LAST) {
            LAST.put(key, new Kept(new SoftReference<>(read.answer()), read.notes()));
        }
    }
}
