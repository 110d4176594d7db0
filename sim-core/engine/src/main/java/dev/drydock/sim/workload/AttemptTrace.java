package dev.drydock.sim.workload;

import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.node.Holds;
import dev.drydock.sim.node.NodeWaits;
import dev.drydock.sim.node.Wait;

/** How far one attempt of an operation has come. Times are by the clock of the trial; -1 until they have passed. */
final class AttemptTrace {
    int node;

    /** The endpoint of the client, and the node that answered: another one if the request was passed on. */
    int site;

    int answerer;
    boolean writes;

    /** By how much the way there and back is longer than to a working node that the client avoided. */
    long detour;

    /** By how much retransmissions delayed the request and the reply. */
    long requestResent;

    long replyResent;

    /** The node's times of {@link Holds} when it handled the request; once that is answered, their growth since. */
    long held;

    long full;
    long delayed;

    /** For how long the card had been sending when the answer was given to it. */
    long cardBusy;

    long sent;
    long arrived;
    long handled;
    boolean turnedAway;

    /** Once it is turned away: how long after handling it the node sent that reply. */
    long withheld;

    /** When the node sent the answer. */
    long answered;

    /** How long the request waited for the processor. */
    long queued;

    /** What throttling and waiting for a core took: a part of {@link #queued}. */
    long queuedLost;

    /** How long the node's network card needed for earlier messages, when the node handled it and when it replied. */
    long ahead;

    long unsent;

    /** Once it is answered: for how long the node's processor was busy since the node handled it. */
    long worked;

    /** Only for a node in a container: the time that it had worked and lost when the attempt was sent. */
    long workedBefore;

    long lostBefore;

    /** The waits of the step that led to the answer. */
    final Wait last = new Wait();

    void send(int to, long now) {
        node = to;
        detour = 0;
        requestResent = 0;
        replyResent = 0;
        sent = now;
        handled = -1;
        turnedAway = false;
        answered = -1;
    }

    void handle(NodeWaits at, Diagnosis diagnosis, long now) {
        ahead = diagnosis.network.cardBacklog(node);
        Holds holds = diagnosis.accounts.holds;
        held = holds.held(node);
        full = holds.full(node);
        delayed = holds.delayed(node);
        unsent = 0;
        withheld = 0;
        worked = at.worked();
        handled = now;
        arrived = now - at.sinceArrival();
        queued = at.processor();
        queuedLost = at.processorLost();
    }

    void answer(NodeWaits at, Diagnosis diagnosis, long now) {
        answerer = at.node();
        unsent = diagnosis.unsent(answerer, site);
        cardBusy = Bandwidth.of(diagnosis.network).cardBusyNanos(answerer);
        Holds holds = diagnosis.accounts.holds;
        held = holds.held(node) - held;
        full = holds.full(node) - full;
        delayed = holds.delayed(node) - delayed;
        worked = diagnosis.nodes.get(node).worked() - worked;
        answered = now;

        last.set(at);
    }

    /** Returns true if a node has handled it and not answered. */
    boolean waitsAt(int index) {
        return node == index && handled >= 0 && answered < 0 && !turnedAway;
    }
}
