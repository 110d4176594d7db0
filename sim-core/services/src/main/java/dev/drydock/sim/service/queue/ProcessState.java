package dev.drydock.sim.service.queue;

import dev.drydock.engine.balance.QueueWitness.Turn;

/** Follows the state of a server's process, and reports each change to the ledger. */
final class ProcessState {
    private final Ledger ledger;
    private final int server;
    private boolean down;
    private boolean exiting;
    private boolean frozen;
    private boolean cutOff;
    private boolean stopping;

    ProcessState(Ledger ledger, int server) {
        this.ledger = ledger;
        this.server = server;
    }

    /** Notes that its next end is no crash. */
    void exits() {
        exiting = true;
    }

    void ended() {
        if (!down) {
            ledger.turned(server, exiting ? Turn.EXITS : Turn.CRASHES);
        }
        down = true;
        exiting = false;
        frozen = false;
        cutOff = false;
        stopping = false;
    }

    void runs(boolean isFrozen, boolean isCutOff, boolean isStopping) {
        if (down) {
            down = false;
            ledger.turned(server, Turn.RESTARTS);
        }
        frozen = follow(frozen, isFrozen, Turn.FREEZES, Turn.RESUMES);
        cutOff = follow(cutOff, isCutOff, Turn.CUT_OFF, Turn.REACHABLE);
        stopping = follow(stopping, isStopping, Turn.STOPS, Turn.CONTINUES);
    }

    private boolean follow(boolean before, boolean now, Turn begins, Turn ends) {
        if (now != before) {
            ledger.turned(server, now ? begins : ends);
        }
        return now;
    }
}
