package dev.drydock.check;

/** What a failed compare-and-set reveals about the object's value. */
public enum FailedCas {
    /**
     * The object held a value other than the expected one at some time during the operation, as the answer of a failed
     * compare-and-set implies ({@link dev.drydock.record.Action.Cas}). This is the stricter interpretation, and that of
     * Porcupine's etcd model.
     */
    OBSERVED,
    /**
     * Only that it had no effect, which is Jepsen's definition of {@code :fail}: Knossos removes it from the history.
     */
    IGNORED,
    /**
     * Unknown, because some histories record refused connections as failures too. {@link #IGNORED} decides; {@link
     * HistoryVerdict.Linearizable#wrongIfObserved} reports whether {@link #OBSERVED} would have given another result.
     */
    UNCERTAIN
}
