package dev.drydock.cli.view;

import dev.drydock.check.OperationText;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.Action;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.edn.EdnHistory;
import dev.drydock.record.edn.HistoryForm;
import dev.drydock.record.edn.HistoryFormatException;
import dev.drydock.record.files.RunFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An event that a live run has stored.
 *
 * @param node its name; empty for clients and the whole group
 * @param kind of a step in the player, or {@code fault}
 * @param mark how the overview marks it; empty for no mark
 * @param text what happened, without the name of the node
 */
record RecordedEvent(long nanos, String node, String kind, String mark, String text) {
    private static final String OF_CLIENT = "request";

    String title() {
        return node.isEmpty() ? text : node + " " + text;
    }

    boolean isOfClient() {
        return kind.equals(OF_CLIENT);
    }

    /**
     * Lists the events of a trial in order of time.
     *
     * @param withHistory the folder with the clients' operations of this trial; null if they were not stored
     */
    static List<RecordedEvent> of(TrialRecord trial, RunFolder withHistory) {
        List<RecordedEvent> events = new ArrayList<>();
        trial.timeline().forEach(event -> events.add(of(event)));
        for (FaultBand fault : trial.faults()) {
            events.add(new RecordedEvent(fault.fromNanos(), "", "fault", "remark", "fault: " + fault.what()));
            if (fault.untilNanos() < trial.simulatedNanos()) {
                events.add(
                        new RecordedEvent(fault.untilNanos(), "", "fault", "remark", "end of fault: " + fault.what()));
            }
        }
        if (withHistory != null) {
            Path start = withHistory.file(RunFolder.HISTORY_START);
            for (Operation operation : operations(Files.exists(start) ? start : withHistory.file(RunFolder.HISTORY))) {
                String client = "client " + operation.process();
                events.add(new RecordedEvent(
                        operation.invokedNanos(), "", OF_CLIENT, "", client + " asks: " + asked(operation.action())));
                if (operation.completedNanos() < Long.MAX_VALUE) {
                    events.add(new RecordedEvent(
                            operation.completedNanos(),
                            "",
                            OF_CLIENT,
                            "",
                            client + (operation.outcome() == Outcome.INFO ? " gives up: " : " is answered: ")
                                    + operation.action().key() + " " + OperationText.of(operation)));
                }
            }
        }
        events.sort(Comparator.comparingLong(RecordedEvent::nanos));
        return events;
    }

    private static String asked(Action action) {
        return switch (action) {
            case Action.Read read -> "read " + read.key();
            case Action.Write write -> "write " + write.key() + " = " + write.value();
            case Action.Cas cas -> "cas " + cas.key() + " from " + cas.expected() + " to " + cas.value();
        };
    }

    private static RecordedEvent of(TimelineEvent event) {
        String name = event.kind().name().toLowerCase(Locale.ROOT).replace('_', '-');
        String term = event.term() == 0 ? "" : " in term " + event.term();
        String node = event.node().equals("-") ? "" : event.node();
        String text = event.text().isEmpty() ? "" : ": " + event.text();
        return switch (event.kind()) {
            case LEARNER, FOLLOWER, PRE_CANDIDATE, CANDIDATE ->
                new RecordedEvent(event.timeNanos(), node, name, "", "becomes " + name + term);
            case LEADER -> new RecordedEvent(event.timeNanos(), node, name, name, "becomes leader" + term);
            case STARTED ->
                new RecordedEvent(
                        event.timeNanos(), node, "start", event.timeNanos() == 0 ? "" : "restart", "starts" + text);
            case CRASHED -> new RecordedEvent(event.timeNanos(), node, "crash", "crash", "crashes" + text);
            case HALTED -> new RecordedEvent(event.timeNanos(), node, "halt", "halt", "halts" + text);
            case PAUSED -> new RecordedEvent(event.timeNanos(), node, "pause", "pause", "is paused");
            case RESUMED -> new RecordedEvent(event.timeNanos(), node, "resume", "resume", "continues");
            case MEMBERS ->
                new RecordedEvent(event.timeNanos(), node, "remark", "members", "knows the members " + event.text());
            default -> new RecordedEvent(event.timeNanos(), node, "remark", "remark", name + text);
        };
    }

    private static List<Operation> operations(Path file) {
        if (!Files.exists(file)) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return EdnHistory.recorded(in, Optional.of(HistoryForm.KV))
                    .history()
                    .operations();
        } catch (IOException | HistoryFormatException e) {
            throw new EnvironmentException("cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
