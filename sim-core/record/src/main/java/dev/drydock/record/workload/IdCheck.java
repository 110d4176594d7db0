package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;
import java.util.HashMap;
import java.util.Map;

/** Checks that no id is given out twice. */
final class IdCheck extends WorkloadCheck {
    private final Map<String, WorkloadOperation> given = new HashMap<>();
    private long repeated;

    IdCheck() {
        super(WorkloadKind.UNIQUE_IDS);
    }

    @Override
    void take(WorkloadOperation operation) {
        if (operation.result() instanceof WorkloadResult.Id(String id)) {
            WorkloadOperation first = given.putIfAbsent(id, operation);
            if (first != null && repeated++ == 0) {
                wrong(
                        operation,
                        operation.node() + " gave the id " + ShortText.of(id, LONGEST_TEXT) + " to "
                                + operation.client()
                                + ", but " + first.node() + " had given it to client " + first.process() + " at "
                                + TimeText.seconds(first.endedNanos(), 3),
                        first,
                        operation);
            }
        }
    }

    @Override
    String extent() {
        return repeated < 2
                ? ""
                : "; " + CountText.grouped(repeated) + " of " + CountText.grouped(given.size() + repeated)
                        + " ids were duplicates";
    }

    @Override
    String unit() {
        return "id";
    }

    @Override
    Verdict conclusion(Evidence evidence) {
        return held(evidence, "no duplicate among %s");
    }
}
