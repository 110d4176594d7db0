package dev.drydock.check.schedule.guided;

/**
 * Continues a schedule round by round. In each, one node is in charge: it is elected if the protocol has leaders, gets a
 * few requests, and reaches only some of the others. All else that it sends is lost or arrives rounds later. So few
 * events leave nodes with work that they have only begun, and with different views of it.
 */
final class Rounds extends Continuation {
    Rounds(Plan plan) {
        super(plan);
    }

    @Override
    void run() {
        int events = length();
        int end = driver.events.size() + events;
        for (int rounds = 0; rounds < events && driver.events.size() < end; rounds++) {
            int node = group.leader().filter(any -> dice.below(4) == 0).orElseGet(this::elected);
            serve(node);
            driver.look();
            if (chance(mix.read)) {
                readAt(dice.below(2) == 0 ? challenger() : node);
            }
            if (chance(driver.hasSlowDisks() ? Math.max(50, mix.troubled) : mix.troubled)) {
                trouble(Mix.any(dice, node, driver.observer.actor(), anyNode()));
            }
        }
    }

    private void trouble(int node) {
        if (mix.has(Fault.CORRUPTION) && driver.mayCorrupt(node) && dice.below(2) == 0) {
            troubles.corrupt(node);
        } else if (mix.has(Fault.CRASH)) {
            troubles.crash(troubles.victim(node));
        }
    }

    /** Tries to have another node elected; returns the one that is, or else the one that tried. */
    private int elected() {
        traffic.setAside();
        traffic.unstall();
        int node = challenger();
        if (group.node(node).leads().isPresent() && mix.has(Fault.CRASH)) {
            troubles.crash(node);
        }
        driver.start(any -> true);
        boolean contested = mix.has(Fault.CRASH) && dice.below(200) < mix.troubled;
        boolean[] voters = contested || dice.below(3) == 0 ? traffic.majority(node) : traffic.everyone();
        int winner = campaign(node, voters);
        return contested ? contest(winner, voters) : winner;
    }

    /** Restarts the voters, and lets a node that has heard nothing of the election ask them again. */
    private int contest(int winner, boolean[] voters) {
        traffic.setAside();
        int outsider = 0;
        for (int node = 1; node <= group.size(); node++) {
            if (!voters[node]) {
                outsider = outsider == 0 || dice.below(2) == 0 ? node : outsider;
            } else if (node != winner) {
                troubles.crash(node);
            }
        }
        boolean[] others = traffic.everyone();
        others[winner] = false;
        return outsider == 0 ? winner : campaign(outsider, others);
    }

    private int campaign(int node, boolean[] voters) {
        for (int tries = 0; tries < 3 && timers.fire(node) > 0; tries++) {
            if (traffic.elect(voters)) {
                driver.look();
                return driver.observer.actor();
            }
        }
        return node;
    }

    /** Returns a node other than the leader: often the one that led before it, whose work may be unfinished. */
    private int challenger() {
        int leader = group.leader().orElse(0);
        boolean rival = chance(mix.rivalry);
        int first = dice.below(group.size());
        int chosen = 0;
        for (int step = 0; step < group.size(); step++) {
            int node = 1 + (first + step) % group.size();
            if (node != leader
                    && (chosen == 0 || (rival && driver.observer.node(node).led > driver.observer.node(chosen).led))) {
                chosen = node;
            }
        }
        return chosen == 0 ? leader : chosen;
    }

    private void serve(int node) {
        boolean stalls = mix.has(Fault.SLOW_DISK) && mix.troubled > 0 && dice.below(2) == 0;
        if (stalls) {
            traffic.slowDisks();
        }
        if (dice.below(3) > 0 && traffic.release(node) && dice.below(3) > 0) {
            timers.fire(node);
        }
        for (int count = Mix.any(dice, 0, 1, 1, 1, 2, 3); count > 0; count--) {
            request(node);
        }
        if (dice.below(4) == 0) {
            traffic.release(node);
        }
        int size = Mix.any(dice, 1, 1, 2, 2, group.size() / 2 + 1, 1 + dice.below(group.size()));
        boolean[] audience = traffic.around(node, size);
        if (stalls) {
            traffic.stall(memberOf(audience));
        } else if (chance(mix.unanswered)) {
            traffic.announce(node, audience);
            return;
        }
        traffic.settle(audience);
        // A node that gets no answer repeats itself.
        if ((stalls || dice.below(3) == 0) && timers.fire(node) > 0) {
            driver.look();
            traffic.settle(audience);
        }
    }

    private int memberOf(boolean[] nodes) {
        int node = 0;
        while (!nodes[node]) {
            node = anyNode();
        }
        return node;
    }

    /** Asks a node to read before it has heard of what is in flight. */
    private void readAt(int node) {
        driver.shelve();
        if (mix.has(Fault.CLOCK_JUMP) && dice.below(2) == 0) {
            troubles.jumpClock(node);
        }
        clients.readLatest(node);
        traffic.settle(dice.below(2) == 0 ? traffic.majority(node) : traffic.everyone());
        driver.look();
    }

    private void request(int node) {
        if (mix.has(Fault.OPERATOR) && chance(mix.administered)) {
            clients.administer(node, mix.administration);
        } else if (chance(mix.read)) {
            clients.read(node);
        } else if (mix.has(Fault.RETRY) && dice.below(6) == 0) {
            clients.retry(node);
        } else {
            clients.write(node);
        }
    }
}
