package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.List;

/**
 * The faults of a stress schedule as in a harsh trial: all nodes work at once, most timers fire when they are due,
 * and one fault follows the other. Durations are counted in turns, so they suit any protocol's timers.
 */
final class Turns extends Generator {
    /** With more messages in flight than this, the oldest arrive or are lost. */
    private static final int CROWD = 48;

    /** The most messages that are late at a time. */
    private static final int MOST_LATE = 24;

    private enum Trouble {
        RIVAL(Fault.PARTITION),
        CRASH(Fault.CRASH),
        CRASH_ALL(Fault.CRASH),
        ISOLATE(Fault.PARTITION),
        ONE_WAY(Fault.PARTITION),
        CUT_LINK(Fault.PARTITION),
        PAUSE(Fault.PARTITION),
        STALL_DISK(Fault.SLOW_DISK),
        JUMP_CLOCK(Fault.CLOCK_JUMP);

        final Fault needs;

        Trouble(Fault needs) {
            this.needs = needs;
        }
    }

    /** A message that does not arrive before a turn. */
    private record Late(Envelope<?> envelope, int since, int until) {}

    private final List<Trouble> choices = new ArrayList<>();
    private final List<Late> late = new ArrayList<>();

    // The turn at which each trouble ends, by the numbers of nodes.
    private final int[][] cutUntil;
    private final int[] downUntil;
    private final int[] pausedUntil;
    private final int[] stalledUntil;

    /** The usual number of turns that a trouble lasts. */
    private final int lasting;

    // Percentages of turns.
    private final int requested;
    private final int troubled;
    private final int hurried;

    // Percentages of deliveries.
    private final int reordered;
    private final int lost;
    private final int duplicated;
    private final int delayed;

    /** The percentage of timeouts that need not be the first that is due. */
    private final int early;

    /** The percentage of the steps with one of the {@link #triggers} after which their node has trouble at once. */
    private final int ambushed;

    /** Bits of {@link Observer#news}. */
    private final int triggers;

    /** Whether a link that is cut loses messages, instead of keeping them for later. */
    private final boolean cutsLose;

    /** The percentage of the messages on such a link that are late instead. */
    private final int strayed;

    /** The percentage of late messages that arrive just when their receiver has written or asked the others. */
    private final int recalled;

    /** The percentage of rivals whose partition leaves the other nodes connected to both sides. */
    private final int bridged;

    private int turn;

    Turns(Plan plan) {
        super(plan);
        for (Trouble trouble : Trouble.values()) {
            int weight = switch (trouble) {
                case RIVAL -> Mix.any(dice, 0, 8, 16);
                case CRASH, ISOLATE -> Mix.any(dice, 1, 3, 8);
                default -> dice.below(2);
            };
            for (; weight > 0 && faults.contains(trouble.needs); weight--) {
                choices.add(trouble);
            }
        }
        int size = group.size();
        cutUntil = new int[size + 1][size + 1];
        downUntil = new int[size + 1];
        pausedUntil = new int[size + 1];
        stalledUntil = new int[size + 1];
        lasting = size * Mix.any(dice, 4, 10, 25);
        requested = Mix.any(dice, 8, 15, 30);
        troubled = Mix.any(dice, 1, 2, 5);
        hurried = Mix.any(dice, 0, 3, 10);
        reordered = Mix.any(dice, 0, 30, 100);
        lost = faults.contains(Fault.LOSS) ? Mix.any(dice, 0, 5, 25) : 0;
        duplicated = faults.contains(Fault.DUPLICATE) ? Mix.any(dice, 0, 3, 15) : 0;
        delayed = Mix.any(dice, 0, 10, 30);
        early = driver.timeMatters() ? 0 : Mix.any(dice, 0, 30, 100);
        ambushed = Mix.any(dice, 0, 10, 30);
        triggers = Mix.any(
                dice,
                Observer.WROTE,
                Observer.SENT,
                Observer.ANSWERED | Observer.ELECTED,
                Observer.ELECTED | Observer.BROADCAST);
        bridged = Mix.any(dice, 0, 50, 100);
        strayed = Mix.any(dice, 0, 0, 40);
        recalled = Mix.any(dice, 0, 10, 40);
        cutsLose = faults.contains(Fault.LOSS) && dice.below(2) == 0;
    }

    @Override
    void run() {
        int turns = group.size() * Mix.any(dice, 50, 100, 100, 200);
        for (; turn < turns; turn++) {
            takeTurn();
        }
    }

    private void takeTurn() {
        driver.start(node -> !group.isUp(node) && downUntil[node] <= turn);
        if (chance(troubled)) {
            trouble(dice.below(2) == 0 ? clients.leader(anyNode()) : anyNode());
        }
        int before = driver.events.size();
        if (chance(requested)) {
            clients.act();
        } else if (chance(hurried) || !advance()) {
            rest();
        }
        if (driver.events.size() > before) {
            react(driver.observer.actor(), driver.observer.news());
        }
    }

    /** With nothing else to do, a client or a timer has its turn. */
    private void rest() {
        if (chance(requested) || !fireTimer()) {
            clients.act();
        }
    }

    /** Aims requests and faults at the moments at which a node has just done something. */
    private void react(int node, int news) {
        if ((news & Observer.ANSWERED) != 0) {
            clients.servedBy(node);
        }
        if ((news & (Observer.ELECTED | Observer.BROADCAST)) != 0 && chance(requested)) {
            clients.actAt(node);
        }
        if ((news & (Observer.WROTE | Observer.BROADCAST)) != 0) {
            recall(node);
        }
        if ((news & triggers) != 0 && chance(ambushed)) {
            trouble(node);
        }
    }

    /** Delivers some of the late messages for a node, which may take them for answers to what it has just sent. */
    private void recall(int node) {
        for (Late each : List.copyOf(late)) {
            if (each.envelope().to().number() == node && turn - each.since() > lasting && chance(recalled)) {
                late.remove(each);
                int place = group.messages().indexOf(each.envelope());
                if (place >= 0) {
                    driver.deliver(place);
                }
            }
        }
    }

    private void delay(Envelope<?> message) {
        if (late.size() == MOST_LATE) {
            late.remove(dice.below(MOST_LATE));
        }
        late.add(new Late(message, turn, turn + 1 + dice.below((recalled > 0 ? 16 : 4) * lasting)));
    }

    private void trouble(int node) {
        if (choices.isEmpty()) {
            return;
        }
        int until = turn + 1 + dice.below(2 * lasting);
        Trouble trouble = choices.get(dice.below(choices.size()));
        switch (trouble) {
            case RIVAL -> rival(node, until);
            case CRASH -> crash(node, dice.below(4) == 0 ? until : turn);
            case CRASH_ALL -> {
                for (int each = 1; each <= group.size(); each++) {
                    crash(each, turn);
                }
            }
            case ISOLATE -> split(node, until, true, true);
            case ONE_WAY -> {
                boolean outwards = dice.below(2) == 0;
                split(node, until, outwards, !outwards);
            }
            case CUT_LINK -> {
                int other = anyNode();
                cutUntil[node][other] = until;
                cutUntil[other][node] = until;
            }
            case PAUSE -> pausedUntil[node] = until;
            case STALL_DISK -> stalledUntil[node] = until;
            case JUMP_CLOCK -> troubles.jumpClock(node);
        }
        if (trouble.needs == Fault.PARTITION || trouble.needs == Fault.SLOW_DISK) {
            driver.count(trouble.needs);
        }
    }

    /** Lets another node time out until it turns to the others, while it cannot reach all of them. */
    private void rival(int node, int until) {
        int rival = 1 + (node + dice.below(Math.max(1, group.size() - 1))) % group.size();
        int absent = dice.below(2) == 0 ? node : anyNode();
        split(absent == rival ? node : absent, until, true, true);
        if (chance(bridged)) {
            // Only the rival is cut off from them, so the others hear both sides.
            for (int from = 1; from <= group.size(); from++) {
                for (int to = 1; to <= group.size(); to++) {
                    cutUntil[from][to] = from == rival || to == rival ? cutUntil[from][to] : 0;
                }
            }
        }
        if (!driver.timeMatters()) {
            driver.fireUntilActive(rival);
        }
    }

    private void crash(int node, int until) {
        troubles.stop(node);
        downUntil[node] = until;
    }

    /** Replaces the partition with one in which this node is in a minority. */
    private void split(int node, int until, boolean outwards, boolean inwards) {
        boolean[] minority = new boolean[group.size() + 1];
        minority[node] = true;
        for (int more = dice.below(4) == 0 ? 0 : group.size() / 2 - 1; more > 0; more--) {
            minority[anyNode()] = true;
        }
        for (int from = 1; from <= group.size(); from++) {
            for (int to = 1; to <= group.size(); to++) {
                cutUntil[from][to] =
                        minority[from] != minority[to] && (minority[from] ? outwards : inwards) ? until : 0;
            }
        }
    }

    /** Finishes a write or moves a message; returns false if none can. */
    private boolean advance() {
        List<? extends Envelope<?>> messages = group.messages();
        late.removeIf(each -> each.until() <= turn);
        int[] ready = new int[messages.size()];
        int count = 0;
        for (int place = 0; place < messages.size(); place++) {
            Envelope<?> message = messages.get(place);
            int to = message.to().number();
            if (to > group.size() || isLate(message)) {
                continue;
            }
            boolean isCut = cutUntil[message.from().number()][to] > turn || !group.isUp(to);
            boolean isCrowdedOut = place < messages.size() - CROWD;
            if (isCut && late.size() < MOST_LATE && chance(strayed)) {
                delay(message);
            } else if (((isCut && cutsLose) || (isCrowdedOut && faults.contains(Fault.LOSS))) && driver.lose(place)) {
                return advance();
            } else if (group.isUp(to) && (isCrowdedOut || (!isCut && pausedUntil[to] <= turn))) {
                ready[count++] = place;
            }
        }
        if ((count == 0 || dice.below(2) == 0) && finishWrite()) {
            return true;
        } else if (count == 0) {
            return false;
        }
        int place = ready[chance(reordered) ? dice.below(count) : 0];
        move(place, messages.get(place));
        return true;
    }

    private void move(int place, Envelope<?> message) {
        if (chance(lost) && driver.lose(place)) {
            return;
        }
        boolean isCopied = chance(duplicated);
        if (isCopied) {
            driver.inflict(Fault.DUPLICATE, group.meeting(Action.Fate.DUPLICATE, place));
        }
        boolean isDelayed = chance(isCopied ? 50 : delayed);
        if (isDelayed) {
            delay(message);
        }
        if (isCopied || !isDelayed) {
            driver.deliver(place);
        }
    }

    @SuppressWarnings("ReferenceEquality") // An equal message that was sent later is on time.
    private boolean isLate(Envelope<?> message) {
        for (Late each : late) {
            if (each.envelope() == message) {
                return true;
            }
        }
        return false;
    }

    private boolean finishWrite() {
        int writer = driver.writerFrom(anyNode(), node -> Math.max(stalledUntil[node], pausedUntil[node]) <= turn);
        return writer > 0 && driver.perform(new Action.Sync(writer));
    }

    /** Fires a timer on a node that is not paused, usually the first that is due; returns whether there is one. */
    private boolean fireTimer() {
        if (!chance(early)) {
            return driver.fireNext(node -> pausedUntil[node] <= turn);
        }
        int first = 0;
        TimerName name = null;
        long least = Long.MAX_VALUE;
        for (int node = 1; node <= group.size(); node++) {
            for (TimerName timer : group.node(node).timers()) {
                long rank = dice.below(1_000);
                if (pausedUntil[node] <= turn && rank < least) {
                    first = node;
                    name = timer;
                    least = rank;
                }
            }
        }
        return name != null && driver.fire(first, name);
    }
}
