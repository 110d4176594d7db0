package dev.drydock.scenario.recount;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** A request or an operation, from its start until its answer, or until it was given up. */
record Asked(long start, long end, boolean answered) {

    static final long NEVER = Long.MAX_VALUE;

    /**
     * Returns the periods from a moment at which one was waiting until the next answer to any.
     *
     * @param lessPause true to leave out the last pause of each, in which none was waiting
     */
    static List<Asked> outages(List<Asked> all, boolean lessPause) {
        TreeSet<Long> answers = new TreeSet<>(List.of(NEVER));
        all.stream().filter(Asked::answered).forEach(each -> answers.add(each.end));
        List<Asked> outages = new ArrayList<>();
        for (long answer : answers) {
            long previous = answers.first() == answer ? -1 : answers.lower(answer);
            List<Asked> waiting = all.stream()
                    .filter(each -> each.start <= answer && each.end > previous)
                    .toList();
            long pause = lessPause && answer != NEVER ? lastPause(waiting, answer) : 0;
            waiting.stream()
                    .mapToLong(Asked::start)
                    .min()
                    .ifPresent(first ->
                            outages.add(new Asked(Math.max(first, previous), answer - pause, answer != NEVER)));
        }
        return outages;
    }

    private static long lastPause(List<Asked> waiting, long answer) {
        long resumed = waiting.stream()
                .filter(each -> each.end >= answer)
                .mapToLong(Asked::start)
                .min()
                .orElseThrow();
        return Math.max(
                0,
                resumed
                        - waiting.stream()
                                .mapToLong(Asked::end)
                                .filter(end -> end < answer)
                                .max()
                                .orElse(resumed));
    }

    /** Counts the longest outage as docs/results.md defines it, and returns true if it is a lower bound. */
    static boolean countLongest(String name, List<Asked> outages, boolean anyMeasured, Counted counted) {
        long longest = 0;
        boolean open = false;
        for (Asked outage : outages.stream()
                .filter(each -> each.start < counted.end)
                .sorted(Comparator.comparingLong(Asked::end))
                .toList()) {
            long inLoad = counted.measured(outage.start, outage.end);
            boolean unended = !outage.answered || (outage.end > counted.end && inLoad > longest);
            open |= unended;
            longest = Math.max(longest, inLoad + (unended ? 0 : Math.max(0, outage.end - counted.end)));
        }
        if (anyMeasured || longest > 0) {
            counted.put(name, (double) longest, open);
        }
        return open;
    }
}
