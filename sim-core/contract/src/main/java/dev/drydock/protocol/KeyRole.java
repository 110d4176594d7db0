package dev.drydock.protocol;

/** What a key of a scenario describes, and so whether a cure may change it. */
public enum KeyRole {
    /** Something to configure, such as a timeout or a policy. */
    SETTING,
    /** Something to pay for, such as servers. A cure only raises it, and prefers a setting. */
    CAPACITY,
    /** A fact, such as the load, the work or a fault. A cure never changes it. */
    WORLD,
    /** A guarantee of consistency, order or durability, such as a quorum. A cure never weakens it. */
    SAFETY,
    /** A part of the experiment, such as its seed or its duration. A cure never changes it. */
    EXPERIMENT
}
