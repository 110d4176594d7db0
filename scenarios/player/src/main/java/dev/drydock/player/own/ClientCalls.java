package dev.drydock.player.own;

import dev.drydock.check.schedule.Transcript;
import dev.drydock.engine.node.ClientReply;
import dev.drydock.player.tape.Messages;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The requests of the clients of a play, with their answers. Those of a trial that it continues are left out. */
public final class ClientCalls {
    private final Messages messages;
    private final List<Call> calls = new ArrayList<>();
    private int read;

    /**
     * One request to one node; a repeated request is another call.
     *
     * @param asked the frame at which the node has it
     * @param answered the frame at which the client has the reply; -1 without one
     */
    public record Call(ClientRequest request, int node, int asked, int answered, Optional<ClientReply> reply) {

        /** The result, such as {@code done} or {@code x=1}; empty if the client waits, or was turned away. */
        public Optional<String> result() {
            return reply.map(ClientReply::reply)
                    .flatMap(each -> each instanceof Reply.Answered done
                            ? Optional.of(Transcript.of(done.result()))
                            : Optional.empty());
        }
    }

    ClientCalls(Messages messages) {
        this.messages = messages;
        read = messages.count();
    }

    /** All calls, oldest first. */
    public List<Call> all() {
        return List.copyOf(calls);
    }

    /** Reads the messages that are new at a frame. */
    void update(int frame) {
        for (; read < messages.count(); read++) {
            if (messages.content(read) instanceof ClientRequest request) {
                calls.add(new Call(request, messages.to(read), frame, -1, Optional.empty()));
            } else if (messages.content(read) instanceof ClientReply reply) {
                answer(reply, messages.from(read), frame);
            }
        }
    }

    private void answer(ClientReply reply, int node, int frame) {
        for (int place = calls.size() - 1; place >= 0; place--) {
            Call call = calls.get(place);
            if (call.reply().isEmpty()
                    && call.node() == node
                    && call.request().id().equals(reply.request())) {
                calls.set(place, new Call(call.request(), node, call.asked(), frame, Optional.of(reply)));
                return;
            }
        }
    }
}
