package dev.drydock.program.node;

import dev.drydock.protocol.text.CountText;

/**
 * Notices messages that cause each other without end, as in gossip that passes on what it has seen before. They would take
 * hours to simulate, or never let time pass.
 */
final class Inflow {
    private static final long SECOND = 1_000_000_000;

    /** The most messages of nodes that one node may get in a second, and how many more each request of a client allows. */
    private static final int PER_SECOND = 20_000;

    private static final int PER_REQUEST = 200;

    private long second;
    private long messages;
    private long requests;

    void addRequest(long now) {
        moveTo(now);
        requests++;
    }

    /** @throws Violation if there are too many */
    void addMessage(long now) {
        moveTo(now);
        if (++messages > PER_SECOND + PER_REQUEST * requests) {
            throw new Violation(
                    "was flooded: in one simulated second it got " + CountText.grouped(messages, "message")
                            + " from nodes, and " + CountText.grouped(requests, "request")
                            + " from clients. Look for messages"
                            + " that cause each other without end, such as a value that is passed on although it is known. Maelstrom has no such limit");
        }
    }

    private void moveTo(long now) {
        if (now / SECOND != second) {
            second = now / SECOND;
            messages = 0;
            requests = 0;
        }
    }
}
