package dev.drydock.regression;

/** Verdict of a comparison of two builds. */
public enum BuildVerdict {
    NO_DIFFERENCE,
    SLOWER,
    FASTER,
    /** More measurements are needed. */
    UNCLEAR,
    /** The two builds do different work for one operation, so their times are not compared. */
    OTHER_WORK,
    /** No times were compared. */
    NOT_CHECKED
}
