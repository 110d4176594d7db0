package dev.drydock.scenario.recount;

import dev.drydock.record.TrialRecord;
import dev.drydock.trial.TrialSpec;
import java.util.List;

/**
 * Counts some measures a second time, from the raw events of a trial and the definitions in {@code docs/reference-measures.md}. It must use
 * none of the product's meters or statistics. Its scenarios come from the rule {@code recount} of the grammar with the name of its class.
 */
interface Recount {

    /** Returns a regular expression for each measure that it counts, without the name of a service or workload. */
    List<String> measures();

    /** Runs a trial, adds its own counts, and returns the product's. */
    TrialRecord run(TrialSpec spec, long seed, Counted counted);

    /** Returns the number of scenarios that CI tries. */
    default int scenarios() {
        return 200;
    }
}
