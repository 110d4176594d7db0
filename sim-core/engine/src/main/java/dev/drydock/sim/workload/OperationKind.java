package dev.drydock.sim.workload;

/** The kinds of operations. */
public enum OperationKind {
    READ,
    WRITE,
    /** Compare and set. */
    CAS
}
