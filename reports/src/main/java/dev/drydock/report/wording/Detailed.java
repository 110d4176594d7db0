package dev.drydock.report.wording;

import dev.drydock.record.RunRecord;
import dev.drydock.verdict.RunVerdict;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the variants whose details a page holds, so that the page of a large sweep stays small. */
public final class Detailed {
    /** Number of variants up to which all are shown. */
    public static final int MOST = 100;

    private Detailed() {}

    /** Returns their indices, ascending: all if they are few; else some that failed, and others from all over the sweep. */
    public static List<Integer> of(RunRecord run) {
        int all = run.variants().size();
        if (all <= MOST) {
            return IntStream.range(0, all).boxed().toList();
        }
        Stream<Integer> broken = IntStream.range(0, all)
                .boxed()
                .filter(i -> run.variants().get(i).trials().stream().anyMatch(RunVerdict::isBroken))
                .limit(MOST / 4);
        Stream<Integer> spread = IntStream.range(0, MOST / 4).mapToObj(i -> i * (all - 1) / (MOST / 4 - 1));
        return Stream.concat(broken, spread).distinct().sorted().toList();
    }

    /** Returns a sentence that says that there is a choice; empty if all variants are shown. */
    public static String note(RunRecord run) {
        int all = run.variants().size();
        return all <= MOST
                ? ""
                : "This section has " + of(run).size() + " of the " + Quantities.count((long) all)
                        + " variants; measures.csv has the numbers of all.";
    }
}
