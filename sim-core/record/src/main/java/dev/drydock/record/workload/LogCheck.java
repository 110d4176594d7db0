package dev.drydock.record.workload;

import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ShortText;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Evidence;
import dev.drydock.record.Outcome;
import dev.drydock.record.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the logs of kafka, each by itself in a {@link KnownLog}. Polls and committed offsets may be stale. */
final class LogCheck extends WorkloadCheck {
    private final Map<String, KnownLog> logs = new LinkedHashMap<>();
    private final Contention contention = new Contention();
    private WorkloadOperation lastFinalPoll;
    private long polls;

    LogCheck() {
        super(WorkloadKind.KAFKA);
    }

    private KnownLog log(String key) {
        return logs.computeIfAbsent(key, any -> new KnownLog(ShortText.of(key, LONGEST_TEXT), this));
    }

    @Override
    public void begun(int client, long nanos, WorkloadCommand command) {
        if (command instanceof WorkloadCommand.Send send) {
            log(send.key()).sending(send.message());
            contention.begun(List.of(), List.of(send.key()));
        } else if (command instanceof WorkloadCommand.CommitOffsets commit) {
            commit.offsets().forEach((key, offset) -> log(key).committing(offset));
        }
    }

    @Override
    void take(WorkloadOperation operation) {
        WorkloadOperation kept = operation.withoutResult();
        lastFinalPoll = operation.last() ? kept : lastFinalPoll;
        if (operation.command() instanceof WorkloadCommand.Send send) {
            contention.ended(List.of(), List.of(send.key()));
        }
        if (operation.command() instanceof WorkloadCommand.Send send && operation.outcome() == Outcome.FAIL) {
            log(send.key()).refused(send.message(), kept);
        } else if (operation.outcome() == Outcome.OK) {
            answered(kept, (WorkloadResult) operation.result());
        }
    }

    private void answered(WorkloadOperation operation, WorkloadResult result) {
        if (operation.command() instanceof WorkloadCommand.Send send && result instanceof WorkloadResult.Offset given) {
            log(send.key()).acknowledged(given.offset(), send.message(), operation);
        } else if (operation.command() instanceof WorkloadCommand.Poll poll
                && result instanceof WorkloadResult.Polled polled) {
            polls++;
            polled.messages().forEach((key, entries) -> {
                if (!entries.isEmpty()) {
                    long from =
                            poll.offsets().getOrDefault(key, entries.getFirst().offset());
                    log(key).polled(from, entries, operation);
                }
            });
        } else if (result instanceof WorkloadResult.CommittedOffsets committed) {
            committed.offsets().forEach((key, offset) -> log(key).listed(offset, operation));
        }
    }

    @Override
    Optional<String> mismatch() {
        List<KnownLog.Slot> lost = lost();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        KnownLog.Slot first = lost.getFirst();
        violatedBy("lost message", first.witness);
        if (lastFinalPoll != null) {
            blame(List.of(first.witness, lastFinalPoll));
        }
        long known = logs.values().stream().mapToLong(KnownLog::size).sum();
        return Optional.of("lost message: no node's final polls returned " + first + ", although " + first.proof()
                + (lost.size() == 1
                        ? ""
                        : "; " + CountText.grouped(lost.size()) + " of " + CountText.grouped(known)
                                + " messages are lost"));
    }

    private List<KnownLog.Slot> lost() {
        return logs.values().stream().flatMap(KnownLog::lost).toList();
    }

    @Override
    public void measure(Map<String, Double> measures) {
        measures.put(WorkloadMeasures.LOST_VALUES, (double)
                logs.values().stream().mapToLong(KnownLog::countLost).sum());
    }

    @Override
    boolean counts(WorkloadCommand command) {
        return command instanceof WorkloadCommand.Send;
    }

    @Override
    String unit() {
        return "acknowledged message";
    }

    @Override
    Verdict conclusion(Evidence evidence) {
        Verdict held = held(
                evidence,
                "none of %s was lost or shared an offset, and " + CountText.grouped(polls, "poll")
                        + " returned them in order and without gaps");
        return contention.isLow() ? held.qualified(contention.remark("send")) : held;
    }
}
