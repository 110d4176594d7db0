package dev.drydock.record;

import java.util.List;

/**
 * Adds a section to the report of a run: in the terminal, on the page and in JSON. Providers are found through {@link
 * java.util.ServiceLoader}. The record keeps the section of a plug-in, so a stored run shows it without the jar.
 */
public interface SectionProvider {
    /** The rank of a section that does not choose one: after the latencies and the servers, before the checks. */
    int USUAL_RANK = 550;

    /** Returns the name by which programs find it in JSON, such as {@code fairness}. */
    String name();

    /** Returns its heading. */
    String title();

    /**
     * Returns its place; lower ranks come first. On the page, the key figures have 200, the course of a trial 300, the
     * latencies 400, the servers 500, the checks 800 and the table of all measures 1000.
     */
    default int rank() {
        return USUAL_RANK;
    }

    /**
     * Returns its content; empty if it has nothing to say about this run.
     *
     * @param run with only the variants that have at least one trial
     */
    List<Block> blocks(RunRecord run);
}
