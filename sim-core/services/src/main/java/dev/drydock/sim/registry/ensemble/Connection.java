package dev.drydock.sim.registry.ensemble;

import dev.drydock.record.cause.Term;
import java.util.Optional;

/** A TCP connection from a client to a node of the registry. */
public final class Connection {
    private final Ensemble ensemble;
    private final int site;
    private final Member member;
    private final Runnable closed;
    private boolean acceptedByNode = true;
    private boolean wantedByClient = true;
    /** Null if no watch is set. */
    private Watch watch;

    private record Watch(int service, long revision, Runnable fired) {}

    /**
     * Opens a connection. A node that is down refuses it, and one that is paused accepts it in silence.
     *
     * @param closed is called when the client learns that the node has refused or closed it
     */
    public Connection(Ensemble ensemble, int site, Member member, Runnable closed) {
        this.ensemble = ensemble;
        this.site = site;
        this.member = member;
        this.closed = closed;
        if (member.node().isUp()) {
            member.connections().add(this);
        } else {
            close();
        }
    }

    /** Returns the node at its end. */
    public Member member() {
        return member;
    }

    /** Sends a message to the node. */
    public void toNode(Runnable message) {
        ensemble.send(
                site,
                member.index(),
                () -> member.handle(() -> {
                    if (acceptedByNode) {
                        message.run();
                    }
                }));
    }

    /** Sends a message to the client, unless the node has closed the connection. */
    public void toClient(Runnable message) {
        if (acceptedByNode) {
            ensemble.send(member.index(), site, () -> {
                if (wantedByClient) {
                    message.run();
                }
            });
        }
    }

    /** Closes the connection at the node. */
    public void close() {
        toClient(() -> {
            wantedByClient = false;
            closed.run();
        });
        acceptedByNode = false;
        member.connections().remove(this);
    }

    /** Closes the connection at the client. What it has sent still arrives. */
    public void abandon() {
        wantedByClient = false;
        member.connections().remove(this);
    }

    /**
     * Sets a watch at the node, in place of any other. It fires once, as soon as the node's list of a service is newer
     * than a revision.
     */
    public void watch(int service, long revision, Runnable fired) {
        watch = new Watch(service, revision, fired);
        notifyWatch();
    }

    long now() {
        return ensemble.now();
    }

    Optional<Term> cause(LookupFailure failure) {
        return failure.cause(ensemble, member, !acceptedByNode);
    }

    void notifyWatch() {
        if (watch != null && member.copy().revision(watch.service()) > watch.revision()) {
            Runnable fired = watch.fired();
            watch = null;
            fired.run();
        }
    }
}
