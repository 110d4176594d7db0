package dev.drydock.engine.client;

import dev.drydock.protocol.text.TimeText;

/** What held up a request before it was answered: time-outs of nodes, lost messages, and refusals. */
final class Setbacks {
    private final long attemptNanos;
    private int timeouts;
    private int silentNode;
    private int lostRequests;
    private int lostAnswers;
    private int refusals;

    /**
     * @param attemptNanos how long the client waits for the answer to an attempt
     */
    Setbacks(long attemptNanos) {
        this.attemptNanos = attemptNanos;
    }

    /** Forgets everything, for the next request. */
    void clear() {
        timeouts = 0;
        lostRequests = 0;
        lostAnswers = 0;
        refusals = 0;
    }

    /** Records that a node, numbered from 0, did not answer in time. */
    void timedOut(int node) {
        timeouts++;
        silentNode = node;
    }

    /** Records that the network lost a message of this request. */
    void lost(boolean answer) {
        lostAnswers += answer ? 1 : 0;
        lostRequests += answer ? 0 : 1;
    }

    /** Records that a node refused the request, or knew no leader. */
    void refused() {
        refusals++;
    }

    /** Describes them in a clause; empty if the request was answered at the first attempt or after redirections. */
    String text() {
        if (timeouts > 0) {
            return cause() + "; the client tried again after its time-out of " + TimeText.seconds(attemptNanos)
                    + (timeouts > 1 ? ", " + timeouts + " times" : "");
        }
        return refusals == 0
                ? ""
                : "no node accepted it at first; the client tried again"
                        + (refusals > 1 ? " " + refusals + " times" : "");
    }

    private String cause() {
        int lost = lostRequests + lostAnswers;
        if (lost == 0) {
            return "n" + (silentNode + 1) + " did not answer";
        }
        return lost > 1 ? lost + " messages were lost" : lostRequests > 0 ? "a request was lost" : "an answer was lost";
    }
}
