package dev.drydock.player.scene;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Reply;
import dev.drydock.record.TraceEvent;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.disk.CheckpointRecord;
import dev.drydock.sim.trace.DetailListener;
import dev.drydock.trial.TrialSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Describes the events of a trace in the player's words. */
public final class TraceText implements DetailListener {
    /** Null without a group, and for programs, whose trace has their own JSON. */
    private final ProtocolSpec<?, ?, ?> protocol;

    private final BiConsumer<TraceEvent, Supplier<String>> listener;

    // The last request of each client, which gives a reply its meaning.
    private final Map<String, ClientRequest> byName = new TreeMap<>();
    private final Map<Long, ClientRequest> bySession = new TreeMap<>();

    /** Passes each event on unchanged, to a listener that may ask for its words during the call. */
    public TraceText(TrialSpec trial, BiConsumer<TraceEvent, Supplier<String>> listener) {
        this.protocol = trial.cluster()
                .<ProtocolSpec<?, ?, ?>>map(cluster -> cluster.group().protocol())
                .filter(each -> !each.runsPrograms())
                .orElse(null);
        this.listener = listener;
    }

    @Override
    public void accept(TraceEvent event, Object detail) {
        if (event.what() == TraceEvent.What.REQUEST && detail instanceof ClientRequest request) {
            byName.put(event.node(), request);
            bySession.put(request.id().session(), request);
        }
        listener.accept(
                event,
                () -> protocol == null || detail instanceof String
                        ? event.detail()
                        : RecordText.of(text(event, detail)));
    }

    private String text(TraceEvent event, Object detail) {
        return switch (detail) {
            case ClientRequest request -> ClientText.request(request);
            case Reply reply -> reply(byName.get(event.node()), reply);
            case ClientReply sent -> {
                ClientRequest last = bySession.get(sent.request().session());
                yield reply(last != null && last.id().equals(sent.request()) ? last : null, sent.reply());
            }
            case Applied applied -> "entry " + applied.index() + ": " + ClientText.request(applied.request());
            case CheckpointRecord all -> StepText.replacesJournal(all.records());
            default -> displayed(event, detail);
        };
    }

    private static String reply(ClientRequest request, Reply reply) {
        return ClientText.reply(request == null ? null : request.command(), reply);
    }

    @SuppressWarnings("unchecked") // Only messages of this protocol are sent between its nodes.
    private String displayed(TraceEvent event, Object detail) {
        try {
            Display<?, Message> display =
                    (Display<?, Message>) protocol.provider().display();
            return event.what() == TraceEvent.What.PERSIST && detail instanceof JournalRecord record
                    ? display.record(record)
                    : detail instanceof Message message ? display.message(message) : event.detail();
        } catch (RuntimeException failure) {
            // The exception would otherwise end the trial, as if a node had thrown it.
            return event.detail() + " (its Display threw " + failure + ")";
        }
    }
}
