package dev.drydock.program.node;

import dev.drydock.program.service.Handler;
import dev.drydock.program.service.ProgramService;
import dev.drydock.protocol.guest.Service;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A service as programs see it: a node that replies to the {@code src} of each request. */
record ServiceNode(ProgramService service) implements Service.Kind {

    @Override
    public String id() {
        return service.id();
    }

    @Override
    public Service create(long seed) {
        Handler handler = service.create(seed);
        return message -> reply(handler, (Envelope) message);
    }

    /** Ignores errors: a program may send one for each answer that it did not expect, and both would go on for ever. */
    private Optional<Object> reply(Handler handler, Envelope message) {
        ObjectNode request = message.fields();
        if (request.path("type").isString() && request.get("type").asString().equals("error")) {
            return Optional.empty();
        }
        ObjectNode reply = handler.handle(message.src(), request);
        reply.set("in_reply_to", request.has("msg_id") ? request.get("msg_id") : reply.nullNode());
        return Optional.of(Envelope.of(id(), message.src(), reply).answering(message, handler.remark()));
    }
}
