package dev.drydock.sim.cluster;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.UnknownOutcome;
import dev.drydock.protocol.WordedCommand;

/** Words what the clients of programs send and receive. It is brief, because the event at the node has the JSON. */
final class ProgramTrace {
    private ProgramTrace() {}

    static String text(Object detail) {
        return switch (detail) {
            case ClientRequest request ->
                switch (request.command()) {
                    case WordedCommand worded -> worded.verb();
                    case KeyValueCommand.Cas cas -> "cas";
                    default -> request.command().readOnly() ? "read" : "write";
                };
            case ClientReply sent -> text(sent.reply());
            case Reply.Answered answer ->
                answer.result() instanceof UnknownOutcome unknown ? unknown.reason() : "answer";
            case Reply.Refused refused -> refused.reason();
            default -> detail.toString();
        };
    }
}
