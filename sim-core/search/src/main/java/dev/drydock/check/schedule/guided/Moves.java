package dev.drydock.check.schedule.guided;

import java.util.function.IntConsumer;

/**
 * Continues a schedule at random. It takes the steps that a person writes in a script, such as a timeout and then the
 * messages among a majority, so that few events go a long way.
 */
final class Moves extends Continuation {
    Moves(Plan plan) {
        super(plan);
    }

    /** Runs two phases, each with a mix of its own. */
    @Override
    void run() {
        phase();
        new Moves(plan).phase();
    }

    private void phase() {
        int events = length();
        int end = driver.events.size() + events;
        driver.unshelve();
        if (mix.has(Fault.PARTITION) && dice.below(2) == 0) {
            traffic.partition(dice.below(2) == 0 ? server() : someNode());
        }
        if (mix.has(Fault.SLOW_DISK) && dice.below(2) == 0) {
            traffic.stall(dice.below(2) == 0 ? server() : someNode());
        }
        if (dice.below(3) == 0) {
            ambush(driver.observer.actor());
        }
        for (int moves = 0; moves < events && driver.events.size() < end; moves++) {
            make(mix.move(dice));
            driver.look();
        }
    }

    private void make(Mix.Move move) {
        switch (move) {
            case TRAFFIC -> flow(someNode());
            case TIMEOUT -> timeout(anyNode());
            case CAMPAIGN -> campaign(anyNode());
            case WRITE -> follow(server(), clients::write);
            case READ -> follow(server(), clients::read);
            case READ_ELSEWHERE -> readElsewhere(server());
            case READ_EVERYWHERE -> readEverywhere();
            case RETRY -> follow(server(), clients::retry);
            case ADMINISTER -> follow(server(), node -> clients.administer(node, mix.administration));
            case START -> driver.start(node -> !group.isUp(node) && dice.below(4) > 0);
            case PARTITION -> traffic.partition(someNode());
            case LOSE -> traffic.lose();
            case DUPLICATE -> traffic.duplicate();
            case CRASH -> troubles.crash(troubles.victim(someNode()));
            case SLOW_DISK -> traffic.stall(someNode());
            case CORRUPT -> troubles.corrupt(someNode());
            case JUMP_CLOCK -> troubles.jumpClock(server());
        }
    }

    private void follow(int node, IntConsumer cause) {
        int before = driver.events.size();
        cause.accept(node);
        if (driver.events.size() > before && chance(mix.followed)) {
            flow(node);
        }
    }

    private void flow(int node) {
        if (traffic.flow(node)) {
            driver.look();
            ambush(driver.observer.actor());
        }
    }

    /** Lets the others acknowledge a write without this node, and then asks it to read. */
    private void readElsewhere(int node) {
        traffic.bypass(node);
        clients.write(group.leader().orElseGet(this::anyNode));
        traffic.bypass(node);
        if (mix.has(Fault.CLOCK_JUMP)) {
            troubles.jumpClock(node);
        }
        follow(node, clients::read);
    }

    /** Lets a write get some way, and then asks one node after the other to read. */
    private void readEverywhere() {
        follow(server(), clients::write);
        int first = dice.below(group.size());
        for (int step = 0; step < group.size(); step++) {
            int node = 1 + (first + step) % group.size();
            clients.readLatest(node);
            traffic.flow(node);
        }
    }

    /** Troubles a node that has just changed its role, written or applied something. */
    private void ambush(int node) {
        if (group.node(node).leads().isPresent()) {
            switch (dice.below(6)) {
                case 0, 1 -> clients.write(node);
                case 2 -> clients.read(node);
                case 3, 4 -> {
                    if (mix.has(Fault.OPERATOR)) {
                        clients.administer(node, mix.administration);
                    }
                }
                default -> {}
            }
        }
        if (mix.has(Fault.LOSS) && dice.below(2) == 0) {
            traffic.loseAll();
        }
        int victim = troubles.victim(node);
        if (mix.has(Fault.CRASH) && dice.below(3) < (group.node(victim).awaitsSync() ? 2 : 1)) {
            troubles.crash(victim);
        }
        if (mix.has(Fault.PARTITION) && dice.below(3) == 0) {
            traffic.partition(node);
        }
    }

    private void timeout(int node) {
        int fired = timers.fire(node);
        if (fired > 0 && chance(mix.followed)) {
            flow(fired);
        }
    }

    /** Lets a node time out a few times and talk to one majority, until there is a new leader. */
    private void campaign(int node) {
        boolean[] majority = traffic.majority(node);
        if (mix.has(Fault.LOSS) && dice.below(2) == 0) {
            traffic.loseAll();
        }
        if (group.node(node).leads().isPresent() && mix.has(Fault.CRASH)) {
            troubles.crash(node);
        }
        for (int tries = 0; tries < 3 && timers.fire(node) > 0; tries++) {
            if (traffic.elect(majority)) {
                driver.look();
                int leader = driver.observer.actor();
                switch (dice.below(4)) {
                    case 0 -> ambush(leader);
                    case 1 -> flow(leader);
                    case 2 -> {
                        if (mix.has(Fault.LOSS)) {
                            traffic.loseAll();
                        }
                    }
                    default -> {
                        if (mix.has(Fault.CLOCK_JUMP)) {
                            readElsewhere(server());
                        }
                    }
                }
                return;
            }
        }
    }

    /** Returns a node for a request: usually one that takes itself for the leader, rightly or not. */
    private int server() {
        int first = anyNode();
        int leader = dice.below(5) > 0
                ? driver.firstFrom(first + 1, node -> group.node(node).leads().isPresent())
                : 0;
        return leader > 0 ? leader : first;
    }

    /** Returns the node that acted last, or any. */
    private int someNode() {
        return dice.below(3) == 0 ? driver.observer.actor() : anyNode();
    }
}
