package dev.drydock.check.schedule.contract;

import static dev.drydock.check.schedule.contract.BrokenPromise.require;

import dev.drydock.check.schedule.Dice;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Policy.Hears;
import dev.drydock.protocol.balance.Servers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A balancer to which anything happens that may happen: requests arrive, attempts end in every way, servers are added,
 * removed and reweighted while attempts are under way, loads are reported and probes answered.
 */
final class BalancerWalk {
    private static final int MOST_SERVERS = 40;
    private static final long LONGEST_STEP = 10_000_000;
    private static final List<Ended> ENDS =
            List.of(Ended.OK, Ended.OK, Ended.OK, Ended.FAILED, Ended.REJECTED, Ended.TIMED_OUT, Ended.CANCELLED);

    /** An attempt under way. */
    private record Attempt(int server, long started) {}

    private final Policy policy;
    private final List<Hears> hears;
    private final boolean retries;
    private final Dice dice;
    private final CheckedContext context;
    private final List<Attempt> underWay = new ArrayList<>();
    private final List<Servers.Server> all = new ArrayList<>();
    private final List<Integer> picks = new ArrayList<>();
    private Servers servers;

    /** @param retries whether some requests name a server that they should avoid */
    BalancerWalk(Policy policy, List<Hears> hears, long seed, boolean retries) {
        this.policy = policy;
        this.hears = hears;
        this.retries = retries;
        this.dice = new Dice(seed);
        this.context = new CheckedContext(seed + 1);
    }

    /**
     * Makes this number of steps and returns the chosen servers.
     *
     * @throws BrokenPromise if a choice is wrong
     */
    List<Integer> run(int steps) {
        change();
        for (int step = 0; step < steps; step++) {
            context.pass(dice.below(LONGEST_STEP));
            int kind = dice.below(100);
            if (kind < 50) {
                request();
            } else if (kind < 85) {
                end();
            } else if (kind < 90) {
                change();
            } else {
                answerProbes();
            }
        }
        return picks;
    }

    /** Returns the information that the policy has asked for without declaring it. */
    List<Hears> undeclared() {
        return context.used().stream().filter(used -> !hears.contains(used)).toList();
    }

    private void request() {
        int avoid = retries && dice.below(3) == 0 ? dice.below(all.size()) : Policy.NOBODY;
        int picked = policy.pick(
                new CheckedRequest(dice.below(Long.MAX_VALUE), dice.below(2), dice.below(5 * LONGEST_STEP), avoid),
                context);
        picks.add(picked);
        if (servers.isEmpty()) {
            require(picked == Policy.NOBODY, "pick returned " + picked + " although no server may be chosen");
            return;
        }
        require(servers.contains(picked), "pick returned " + picked + ", but may choose only among " + servers);
        require(
                picked != avoid || servers.count() == 1,
                "pick returned " + picked + ", which the request should avoid, although it could choose among "
                        + servers);
        // A caller may send an attempt elsewhere than the policy said.
        start(dice.below(20) == 0 ? servers.at(dice.below(servers.count())) : picked);
    }

    private void start(int server) {
        policy.started(server, context.now());
        underWay.add(new Attempt(server, context.now()));
        context.started(server);
    }

    private void end() {
        if (underWay.isEmpty()) {
            return;
        }
        Attempt attempt = underWay.remove(dice.below(underWay.size()));
        Ended ended = ENDS.get(dice.below(ENDS.size()));
        int server = attempt.server();
        context.finished(server);
        if (hears.contains(Hears.LOAD) && ended == Ended.OK) {
            policy.reported(server, context.load(server), context.now());
        }
        policy.finished(server, ended, context.now() - attempt.started(), context.now());
        if (hears.contains(Hears.IDLENESS) && context.isIdle(server)) {
            policy.idle(server, context.now());
        }
    }

    private void answerProbes() {
        for (int server : context.takeProbes()) {
            if (dice.below(4) > 0) {
                policy.probed(server, context.load(server), context.now());
            }
        }
    }

    /** Adds servers, changes the weights of some, and makes others eligible. */
    private void change() {
        int count = Math.max(1, Math.min(MOST_SERVERS, all.size() + dice.below(4)));
        for (int number = 0; number < count; number++) {
            if (number == all.size()) {
                all.add(server(number));
            } else if (dice.below(10) == 0) {
                all.set(number, server(number));
            }
        }
        int share = dice.below(5);
        int[] eligible = IntStream.range(0, all.size())
                .filter(number -> dice.below(4) < share)
                .toArray();
        servers = Servers.of(all, eligible);
        policy.servers(servers, context.now());
    }

    private Servers.Server server(int number) {
        return new Servers.Server("s" + number, 1 + dice.below(4), number % 3);
    }
}
