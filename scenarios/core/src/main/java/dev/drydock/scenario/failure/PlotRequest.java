package dev.drydock.scenario.failure;

import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.workload.TransactionStep;
import dev.drydock.protocol.workload.WorkloadCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A request at a fixed time, with the node that is asked first. */
record PlotRequest(long at, NodeId to, Command command) {
    /** Returns it with other values. The amounts of a counter are no mere names, and stay. A poll begins at 0, as offsets shift. */
    PlotRequest renamed(UnaryOperator<String> value) {
        Command other = switch (command) {
            case KeyValueCommand.Put put -> new KeyValueCommand.Put(put.key(), value.apply(put.value()));
            case KeyValueCommand.Cas cas ->
                new KeyValueCommand.Cas(cas.key(), value.apply(cas.expected()), value.apply(cas.value()));
            case WorkloadCommand.Broadcast message ->
                new WorkloadCommand.Broadcast(Long.parseLong(value.apply(message.argument())));
            case WorkloadCommand.AddElement element ->
                new WorkloadCommand.AddElement(Long.parseLong(value.apply(element.argument())));
            case WorkloadCommand.Send send -> new WorkloadCommand.Send(send.key(), renamed(send.message(), value));
            case WorkloadCommand.Poll poll ->
                new WorkloadCommand.Poll(
                        poll.offsets().keySet().stream().collect(Collectors.toMap(key -> key, key -> 0L)));
            case WorkloadCommand.Transaction transaction ->
                new WorkloadCommand.Transaction(transaction.steps().stream()
                        .map(step -> renamed(step, value))
                        .toList());
            default -> command;
        };
        return new PlotRequest(at, to, other);
    }

    private static TransactionStep renamed(TransactionStep step, UnaryOperator<String> value) {
        return switch (step) {
            case TransactionStep.Append append ->
                new TransactionStep.Append(step.key(), renamed(append.element(), value));
            case TransactionStep.Write write -> new TransactionStep.Write(step.key(), renamed(write.value(), value));
            default -> step;
        };
    }

    private static long renamed(long number, UnaryOperator<String> value) {
        return Long.parseLong(value.apply(Long.toString(number)));
    }

    /** Returns the keys that it uses. */
    Collection<String> keys() {
        return switch (command) {
            case WorkloadCommand.Poll poll -> poll.offsets().keySet();
            case WorkloadCommand.CommitOffsets commit -> commit.offsets().keySet();
            case WorkloadCommand.ListCommittedOffsets list -> list.keys();
            case WorkloadCommand.Transaction transaction ->
                transaction.steps().stream()
                        .map(step -> Long.toString(step.key()))
                        .toList();
            default -> List.of(command.touches());
        };
    }

    /** Returns the number of its steps; 1 unless it is a transaction. */
    int steps() {
        return command instanceof WorkloadCommand.Transaction transaction
                ? transaction.steps().size()
                : 1;
    }

    /** Returns a transaction without one of its steps. */
    PlotRequest withoutStep(int step) {
        List<TransactionStep> rest = new ArrayList<>(((WorkloadCommand.Transaction) command).steps());
        rest.remove(step);
        return new PlotRequest(at, to, new WorkloadCommand.Transaction(rest));
    }

    /** Returns a write in place of a compare-and-set, which needs no earlier write to succeed. */
    PlotRequest unconditional() {
        return command instanceof KeyValueCommand.Cas cas
                ? new PlotRequest(at, to, new KeyValueCommand.Put(cas.key(), cas.value()))
                : this;
    }
}
