package dev.drydock.live.load;

import dev.drydock.engine.client.StoreClient;
import dev.drydock.live.load.KeyValueWire.KeyValueRequest;
import dev.drydock.live.outcome.FailedAttempts.How;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.protocol.Reply;
import dev.drydock.record.Outcome;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * One live client process. A failed or broken connection and an invalid answer count as no answer, like a message to a
 * crashed node in the simulator: the attempt times out. Only with a real system does a refused or reset connection end
 * the attempt at once, as with its preset. For the generator's loop.
 */
final class ClientProcess extends StoreClient {
    /** Index of its sequence of operations in the script. */
    final int loop;

    private final StoreClients clients;

    /** Number of operations begun. */
    private int operations;

    /** The operation in progress; null between operations. */
    private StartedOperation current;

    private Attempt asked;

    /** What is known about the last attempt if it times out. */
    private How silence;

    /** When the last attempt was sent. */
    private long sentAt;

    /** True if the last attempt has timed out. */
    private boolean timedOut;

    ClientProcess(StoreClients clients, int number, int loop) {
        super(clients.loop, number, clients.part.patience().timeoutNanos(), clients.search, clients.random);
        this.clients = clients;
        this.loop = loop;
    }

    /**
     * Begins an operation.
     *
     * @param intended when it should have begun, since the start of the run
     * @param until when it is given up
     */
    StartedOperation begin(Kind kind, int key, long intended, long until) {
        current = new StartedOperation(
                inRun(), ++operations, kind, key, new StartedOperation.Times(intended, Math.max(intended, now())));
        if (kind == Kind.CAS) {
            current.seen = clients.known(key);
        }
        boolean read = kind == Kind.READ;
        KeyValueRequest request = new KeyValueRequest(
                kind,
                clients.part.firstSession() + inRun(),
                nextSequence(read),
                StartedOperation.name(key),
                current.seen,
                read ? null : current.value(clients.part.valueBytes()));
        boolean near = read
                ? clients.part.contact().nearReads()
                : clients.part.contact().nearOthers();
        asked = new Attempt(request, near, until, new AtomicBoolean());
        return current;
    }

    /** Sends the first attempt of the current operation. */
    void ask() {
        ask(asked.anyNode(), current.kind == Kind.CAS, asked.giveUpAt());
    }

    /** Returns its number among the clients of all processes. */
    int inRun() {
        return clients.firstProcess + number();
    }

    /** Gives up the operation, because its caller's time is over. */
    void expire() {
        current.failed(How.EXPIRED, target(), now());
        expire(current.intended, sentAt);
    }

    /** Gives up the operation, because its server has crashed. */
    void drop() {
        current.failed(How.GONE, target(), now());
        abandon();
    }

    /** Returns true if an operation that has just been given up lacked time. */
    boolean ranOutOfTime() {
        return timedOut || left() <= 0;
    }

    @Override
    protected int first() {
        if (!asked.anyNode()) {
            clients.keepBusyLeader();
        }
        return clients.firstProcess > 0 ? firstThatAnswers() : super.first();
    }

    private long now() {
        return world().now();
    }

    @Override
    protected void send(int node) {
        if (asked.sent().get()) {
            // An earlier attempt has timed out at a real system, which would not recognise this one as the same.
            giveUp();
            return;
        }
        sentAt = now();
        timedOut = false;
        current.attempt(sentAt);
        silence = How.TIMED_OUT;
        int sent = current.attempts;
        Attempt attempt = asked;
        clients.send(number(), node, attempt, reply -> handle(node, attempt, reply), how -> {
            if (current != null && attempt.equals(asked) && current.attempts == sent) {
                silence = how;
                if (how == How.CLOSED) {
                    closed(attempt.sent().get());
                }
            }
        });
    }

    @Override
    protected void setBack(Setback setback) {
        How how = switch (setback) {
            case TIMED_OUT -> silence;
            case REDIRECTED -> How.REDIRECTED;
            case REFUSED -> How.REFUSED;
            case CLOSED -> How.CLOSED;
        };
        timedOut = setback == Setback.TIMED_OUT;
        current.failed(how, target(), now());
    }

    /** Handles a node's reply, which may belong to an earlier operation. */
    private void handle(int from, Attempt attempt, Reply reply) {
        if (current != null && attempt.equals(asked)) {
            receive(from, reply);
        }
    }

    @Override
    protected void completed(Outcome outcome, Optional<String> found) {
        if (current.kind == Kind.READ) {
            current.seen = found.map(value -> clients.learn(current.key, value)).orElse(null);
        } else if (outcome == Outcome.OK) {
            clients.learn(current.key, asked.request().value());
        }
        over(outcome);
        clients.completed(this);
    }

    @Override
    protected void givenUp(Outcome outcome) {
        over(outcome);
        clients.retired(this);
    }

    private void over(Outcome outcome) {
        current.outcome = outcome;
        current.ended = Math.max(current.invoked, now());
        clients.loop.metrics.ended(outcome, current.intended, current.ended);
        current = null;
        asked = null;
    }
}
