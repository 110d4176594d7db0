package dev.drydock.live.server;

import dev.drydock.live.plan.CallsPlan;
import dev.drydock.protocol.balance.Ended;
import java.util.function.Consumer;

/** The calls of one job, by the same rules as in the simulator. For the loop's thread. */
final class JobCalls {
    private final CallsPlan plan;
    private final Sender sender;
    private final int[] answered;
    private final int[] failed;

    /** Null once the job no longer waits. */
    private Consumer<Ended> then;

    private int satisfied;

    /** Sends one request of a call, both from 0. Its end may be reported at once. */
    interface Sender {
        void send(int call, int part, Consumer<Ended> then);
    }

    JobCalls(CallsPlan plan, Sender sender) {
        this.plan = plan;
        this.sender = sender;
        this.answered = new int[plan.calls().size()];
        this.failed = new int[answered.length];
    }

    /** Starts the calls. They succeed when each has the answers that it needs, and fail as soon as one cannot get them. */
    void start(Consumer<Ended> listener) {
        then = listener;
        for (int call = 0; call < (plan.inTurn() ? 1 : answered.length); call++) {
            send(call);
        }
    }

    /** Starts no further call. Requests that were sent go on. */
    void abandon() {
        then = null;
    }

    private void send(int call) {
        for (int part = 0; part < plan.calls().get(call).count(); part++) {
            sender.send(call, part, ended -> done(call, ended));
        }
    }

    private void done(int call, Ended ended) {
        CallsPlan.Call what = plan.calls().get(call);
        if (ended != Ended.OK) {
            if (++failed[call] > what.count() - what.needed()) {
                decide(Ended.FAILED);
            }
        } else if (++answered[call] == what.needed()) {
            if (++satisfied == answered.length) {
                decide(Ended.OK);
            } else if (plan.inTurn() && then != null) {
                send(call + 1);
            }
        }
    }

    private void decide(Ended ended) {
        Consumer<Ended> waiting = then;
        then = null;
        if (waiting != null) {
            waiting.accept(ended);
        }
    }
}
