package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.RecordForm;
import java.util.function.Predicate;

/**
 * One record of a sealed type, such as a kind of fault, whose keys are beside those of the record that includes it.
 *
 * @param key the key that tells the kinds apart
 * @param about describes the kind, if the value of its key belongs to the including record; otherwise empty
 * @param form the keys of the kind itself
 * @param includes whether a value is of this kind
 */
record IncludedKind(String key, String about, RecordForm<Record> form, Predicate<Object> includes) {}
