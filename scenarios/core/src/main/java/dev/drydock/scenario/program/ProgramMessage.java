package dev.drydock.scenario.program;

import dev.drydock.protocol.Message;
import java.util.Optional;

/** A message that a program sends or receives. */
public interface ProgramMessage extends Message {
    /**
     * A request to a service such as seq-kv with its reply, both as people read them.
     *
     * @param remark a clause on what the reply hides; may be empty
     */
    record ServiceCall(String service, String request, String reply, String remark) {}

    /** Returns the call that this message ends; empty unless it is a service's reply. */
    Optional<ServiceCall> call();
}
