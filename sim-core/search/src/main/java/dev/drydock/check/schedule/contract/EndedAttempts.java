package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Dice;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.text.CountText;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Looks for attempts that a policy still counts after they have ended: their server would not be chosen again. */
final class EndedAttempts {
    private static final List<Ended> ENDS =
            List.of(Ended.OK, Ended.FAILED, Ended.REJECTED, Ended.TIMED_OUT, Ended.CANCELLED);
    private static final long MILLISECOND = 1_000_000;
    private static final int ATTEMPTS = 1_000;

    private final Policy policy;
    private final CheckedContext context = new CheckedContext(7);
    private final Dice dice = new Dice(9);

    private EndedAttempts(Policy policy) {
        this.policy = policy;
    }

    /** Finds how attempts have to end so that the policy goes on counting them. */
    static Finding finding(Supplier<Policy> policies) {
        Optional<String> problem = ENDS.stream()
                .filter(ended -> !new EndedAttempts(policies.get()).isChosenAgainAfter(ended))
                .findFirst()
                .map(ended -> "a server was not chosen again after " + ATTEMPTS + " attempts that ended with " + ended
                        + ": does finished() undo what started() counted?");
        return Finding.of(
                problem, CountText.grouped(ATTEMPTS, "attempt") + " for each of " + ENDS.size() + " ways to end");
    }

    private boolean isChosenAgainAfter(Ended ended) {
        policy.servers(Servers.alike(6), 0);
        int first = servedPick();
        for (int i = 0; i < ATTEMPTS; i++) {
            policy.started(first, context.now());
            context.pass(MILLISECOND);
            policy.finished(first, ended, MILLISECOND, context.now());
        }
        // Errors may keep a server out of use for a while; good answers compensate for them.
        for (int i = 0; i < ATTEMPTS; i++) {
            serve(first);
        }
        for (int i = 0; i < 3 * ATTEMPTS; i++) {
            if (servedPick() == first) {
                return true;
            }
        }
        return false;
    }

    private int servedPick() {
        int picked = policy.pick(
                new CheckedRequest(dice.below(Long.MAX_VALUE), 0, dice.below(10 * MILLISECOND), Policy.NOBODY),
                context);
        BrokenPromise.require(picked != Policy.NOBODY, "pick returned no server although all may be chosen");
        serve(picked);
        return picked;
    }

    private void serve(int server) {
        policy.started(server, context.now());
        context.pass(MILLISECOND);
        policy.reported(server, context.load(server), context.now());
        policy.finished(server, Ended.OK, MILLISECOND, context.now());
        for (int probed : context.takeProbes()) {
            policy.probed(probed, context.load(probed), context.now());
        }
    }
}
