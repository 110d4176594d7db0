package dev.drydock.player.own;

import dev.drydock.check.schedule.Group;
import dev.drydock.player.own.ClientCalls.Call;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.RequestId;
import java.util.Optional;

/**
 * Decides the condition {@code progress}: all nodes start, all links work, timers fire in the order in which they are due,
 * and clients write to the leader, or to each node in turn, until a write is acknowledged.
 */
final class Recovery {
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /** Timers may be due at once for ever, and then no time passes. */
    private static final int MOST_ROUNDS = 20_000;

    /** Without any timer, clients try this often. */
    private static final int IDLE_ROUNDS = 30;

    /** Far from the numbers of the clients of a script or a trial. */
    private static final long FIRST_CLIENT = 1_000_000_000;

    private Recovery() {}

    /** Uses up a stage, and returns why its group acknowledges no new write; empty if it does. */
    static Optional<String> obstacle(Stage stage, Replicated replicated) {
        stage.tape().afterEachStep(() -> {});
        try {
            return acknowledges(stage, replicated)
                    ? Optional.empty()
                    : Optional.of("from here on no new write is acknowledged within 10 s, although all nodes run and no"
                            + " message is lost");
        } catch (RuntimeException failure) {
            return Optional.of("once all nodes run and no message is lost, " + failure.getMessage());
        }
    }

    private static boolean acknowledges(Stage stage, Replicated replicated) {
        Group<?, ?> group = stage.group();
        ClientCalls calls = new ClientCalls(stage.tape().messages());
        group.mend();
        group.startAll();
        long end = group.nowNanos() + PATIENCE_NANOS;
        int idle = 0;
        for (int round = 0; round < MOST_ROUNDS && idle < IDLE_ROUNDS && group.nowNanos() < end; round++) {
            group.settleAll();
            Command write = replicated.write(replicated.beforeValue + "progress" + round);
            group.request(
                    group.leader().orElse(1 + round % group.size()),
                    new ClientRequest(new RequestId(FIRST_CLIENT + round, 1), write));
            group.settleAll();
            calls.update(0);
            if (calls.all().stream().map(Call::result).anyMatch(Optional::isPresent)) {
                return true;
            }
            idle = group.fireNext() ? 0 : idle + 1;
        }
        return false;
    }
}
