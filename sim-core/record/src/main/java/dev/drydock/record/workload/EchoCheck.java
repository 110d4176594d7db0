package dev.drydock.record.workload;

import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Evidence;
import dev.drydock.record.Verdict;

/** Checks that every text comes back unchanged. */
final class EchoCheck extends WorkloadCheck {

    EchoCheck() {
        super(WorkloadKind.ECHO);
    }

    @Override
    void take(WorkloadOperation operation) {
        if (operation.command() instanceof WorkloadCommand.Echo(String sent)
                && operation.result() instanceof WorkloadResult.Echoed(String back)
                && !back.equals(sent)) {
            wrong(
                    operation,
                    operation.node() + " returned \"" + ShortText.of(back, LONGEST_TEXT) + "\" to " + operation.client()
                            + ", which had sent \"" + sent + "\"",
                    operation);
        }
    }

    @Override
    String unit() {
        return "text";
    }

    @Override
    Verdict conclusion(Evidence evidence) {
        return held(evidence, "%s came back unchanged");
    }
}
