package dev.drydock.report.answer;

import dev.drydock.record.VariantRecord;
import java.util.List;

/**
 * The values of a measure in words.
 *
 * @param details further clauses, which the answer has no room for; each must make sense alone
 * @param last the variants that the clause ends with, to which the next sentence can refer; may be empty
 */
record Statement(String clause, List<String> details, List<VariantRecord> last) {}
