package dev.drydock.record.edn;

/** Where a record is, in every unit: which of them tells records apart is known only at the end of the file. */
record RecordPlace(int line, long index, int entry) {

    /** Returns it in words. A record without an index is named by its entry. */
    String in(PlaceUnit unit) {
        if (unit == PlaceUnit.LINE) {
            return unit.of(line);
        }
        return unit == PlaceUnit.INDEX && index != ClientEvent.UNKNOWN
                ? unit.word() + " " + index
                : PlaceUnit.ENTRY.of(entry);
    }
}
