package dev.drydock.scenario.remark;

/** Finds one kind of settings that have no effect. */
@FunctionalInterface
interface RemarkRule {
    /** Checks one variant and adds a remark for each such setting. */
    void check(VariantView view);
}
