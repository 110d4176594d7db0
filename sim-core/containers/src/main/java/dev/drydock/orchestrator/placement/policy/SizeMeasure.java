package dev.drydock.orchestrator.placement.policy;

/** How amounts of several resources are combined into one size; each counts as a share of the largest machine's. */
public enum SizeMeasure {
    /** The sum of processor, memory and disk. */
    SUM,
    /** The largest of the three. */
    LARGEST,
    /** Processor only. */
    CPU,
    /** Memory only. */
    MEMORY
}
