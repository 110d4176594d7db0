package dev.drydock.live.load;

import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.WorkHeaders;
import dev.drydock.live.load.ResultLine.Arrived;
import dev.drydock.live.outcome.Symptom;
import dev.drydock.protocol.balance.Ended;
import java.util.function.Consumer;

/** A request to a balancer, from a load generator or from a server that calls another service. */
final class WorkRequest extends OutgoingRequest {
    private final LoadLoop loop;
    private final Sent sent;
    private final Consumer<Arrived> then;

    /** As far as its balancer has announced them. */
    private int attempts = 1;

    /**
     * What is known of a request when it is sent. Times are since the start of the run.
     *
     * @param id see {@link WorkHeaders#REQUEST}
     * @param latest when it is given up
     * @param patience how long it waits after its arrival if others need its connection
     * @param byServer true if it ends when its balancer answers, because a fault can keep a server from reading that
     */
    record Sent(long id, int balancer, long intended, long at, long latest, long patience, boolean byServer) {
        /** Returns its line if it is not answered by now. */
        Arrived unanswered(long now, int attempts) {
            long age = Math.max(0, now - intended);
            return line(-1, new WorkWire.WorkAnswer(Ended.TIMED_OUT, age, attempts, null), new Symptom(0, null, null));
        }

        private Arrived line(long ended, WorkWire.WorkAnswer answer, Symptom symptom) {
            return new Arrived(
                    intended,
                    at,
                    ended,
                    answer.how(),
                    answer.waited(),
                    answer.attempts(),
                    answer.server(),
                    balancer,
                    symptom,
                    id);
        }
    }

    WorkRequest(LoadLoop loop, Sent sent, HeaderText headers, Consumer<Arrived> then) {
        super(
                "POST",
                "/work",
                headers.with(WorkHeaders.REQUEST, sent.id()).with(WorkHeaders.ANNOUNCE, 1),
                NOTHING,
                loop.machineTime(sent.latest()));
        this.loop = loop;
        this.sent = sent;
        this.then = then;
    }

    @Override
    public void begun() {
        attempts++;
    }

    @Override
    public void answered(int status, Headers told, byte[] content) {
        WorkWire.WorkAnswer answer = WorkWire.read(status, told);
        long at = sent.byServer() ? WorkWire.answeredAt(told, System.nanoTime()) - loop.machineTime(0) : loop.now();
        then.accept(sent.line(
                Math.max(sent.at(), at), answer, answer.how() == Ended.OK ? null : WorkWire.symptom(status, told)));
    }

    @Override
    public void failed(boolean refused) {
        then.accept(sent.line(
                Math.max(sent.at(), loop.now()),
                new WorkWire.WorkAnswer(Ended.FAILED, 0, 0, null),
                new Symptom(0, null, Symptom.Broken.of(refused))));
    }

    @Override
    long crowdedDeadline() {
        return loop.machineTime(sent.intended() + sent.patience());
    }

    @Override
    void givenUp() {
        then.accept(unanswered());
    }

    /** Returns its line if no answer comes. */
    Arrived unanswered() {
        return sent.unanswered(loop.now(), attempts);
    }
}
