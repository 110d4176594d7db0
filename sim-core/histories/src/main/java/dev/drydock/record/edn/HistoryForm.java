package dev.drydock.record.edn;

import java.util.List;

/**
 * How to interpret the operations of a history.
 *
 * @param functions the allowed values of {@code :f}, among {@code read}, {@code write} and {@code cas}
 * @param keyed true if every operation names its key, as {@code :key} or as the first of two elements of {@code :value}
 */
public record HistoryForm(List<String> functions, boolean keyed) {
    /** Reads and writes of one register. */
    public static final HistoryForm REGISTER = new HistoryForm(List.of("read", "write"), false);

    /** Reads, writes and compare-and-sets of one register. */
    public static final HistoryForm CAS_REGISTER = new HistoryForm(List.of("read", "write", "cas"), false);

    /** Reads, writes and compare-and-sets of many keys. */
    public static final HistoryForm KV = new HistoryForm(List.of("read", "write", "cas"), true);

    public HistoryForm {
        functions = List.copyOf(functions);
    }
}
