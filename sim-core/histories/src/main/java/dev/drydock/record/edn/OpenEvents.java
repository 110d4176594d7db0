package dev.drydock.record.edn;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The invocation that each process has not completed yet. */
final class OpenEvents {
    static final int NONE = -1;

    /** Nearly all histories number their processes from 0. */
    private final int[] usual = new int[1 << 12];

    private final Map<Integer, Integer> others = new HashMap<>();

    OpenEvents() {
        Arrays.fill(usual, NONE);
    }

    /** Sets the event of a process, which may be {@link #NONE}, and returns the one that it had. */
    int replace(int process, int event) {
        if (process >= 0 && process < usual.length) {
            int before = usual[process];
            usual[process] = event;
            return before;
        }
        Integer before = event == NONE ? others.remove(process) : others.put(process, event);
        return before == null ? NONE : before;
    }
}
