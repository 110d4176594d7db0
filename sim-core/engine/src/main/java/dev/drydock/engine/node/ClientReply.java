package dev.drydock.engine.node;

import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;

/** A reply to a client's request. */
public record ClientReply(RequestId request, Reply reply) {

    /** Returns the approximate size in a message. */
    public int bytes() {
        return 16
                + switch (reply) {
                    case Reply.Answered(Result result) -> result.bytes();
                    case Reply.NotLeader notLeader -> 4;
                    case Reply.Refused refused -> refused.reason().length();
                };
    }
}
