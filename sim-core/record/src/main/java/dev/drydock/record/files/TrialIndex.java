package dev.drydock.record.files;

import java.util.HashMap;
import java.util.Map;

/** Maps the keys of trials to numbers above 0. It is on disk; memory holds one entry for 512 trials of a series. */
final class TrialIndex {
    private static final int PAGE = 512;

    private final ScratchFile file;
    private final Map<TrialKey, Long> pages = new HashMap<>();

    TrialIndex(ScratchFile file) {
        this.file = file;
    }

    void put(TrialKey key, long value) {
        file.write(pages.computeIfAbsent(page(key), some -> file.reserve(PAGE)) + key.number() % PAGE, value);
    }

    /** Returns 0 if the key has no value. */
    long get(TrialKey key) {
        Long page = pages.get(page(key));
        return page == null ? 0 : file.get(page + key.number() % PAGE, 1)[0];
    }

    private static TrialKey page(TrialKey key) {
        return new TrialKey(key.series(), key.number() / PAGE);
    }
}
