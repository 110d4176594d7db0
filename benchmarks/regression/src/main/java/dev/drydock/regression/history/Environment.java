package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Conditions;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.OldBytes;

/**
 * What may change a quantity although no build does. Results can be compared as they are if theirs are equal.
 *
 * @param machine empty if the quantity does not depend on it
 */
record Environment(Conditions conditions, String machine, Method method) {

    /** How Drydock has measured. */
    enum Method {
        CURRENT,
        /** Before 0.6.0. */
        OLD,
        /** Bytes from before bursts were counted. */
        WITHOUT_BURSTS
    }

    static Environment ofTimes(ComparedBenchmark result) {
        boolean old = result.counts().values().stream().anyMatch(Count::withJmh);
        return new Environment(result.conditions(), result.machine(), old ? Method.OLD : Method.CURRENT);
    }

    static Environment of(Count count, ComparedBenchmark result) {
        Method old = OldBytes.lacksBursts(result.at()) ? Method.WITHOUT_BURSTS : Method.OLD;
        return new Environment(result.conditions(), "", count.withJmh() ? old : Method.CURRENT);
    }
}
