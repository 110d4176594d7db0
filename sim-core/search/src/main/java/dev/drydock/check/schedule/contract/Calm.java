package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.FairRun;
import dev.drydock.check.schedule.Word;
import dev.drydock.check.schedule.guided.Driver;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import java.util.List;
import java.util.function.IntSupplier;

/** A fair run of the running nodes of a schedule: every step is one of its events, and messages can take time. */
final class Calm extends FairRun {
    /** Clients wait until the longest timer can have fired this often. */
    private static final int TIMEOUTS = 10;

    private static final int ENDLESS = 50_000;

    private final Driver<?, ?> driver;
    private final long delayNanos;

    /** Messages arrive at once. */
    Calm(Driver<?, ?> driver) {
        this(driver, 0);
    }

    /** Every message takes this time, so timers that are due together fire before any of their messages arrives. */
    Calm(Driver<?, ?> driver, long delayNanos) {
        super(driver.group);
        this.driver = driver;
        this.delayNanos = delayNanos;
    }

    /** Ends all faults. */
    Calm mended() {
        driver.perform(new Action.Mend());
        driver.start(node -> true);
        return this;
    }

    /** Returns whether a new write is acknowledged in time. */
    boolean writes() {
        return serves(false, MAX_ROUNDS);
    }

    /** Returns whether a new read is answered in time, or the protocol serves none. */
    boolean reads() {
        return !group.style().servesReads() || serves(true, MAX_ROUNDS);
    }

    /** Asks for a read and a write for a while, of a group that need not be able to serve them. */
    void tries() {
        if (group.style().servesReads()) {
            serves(true, ROUNDS);
        }
        serves(false, ROUNDS);
    }

    /** Ends all faults, lets clients write, and waits until all members can have applied the same commands. */
    void heal() {
        if (!mended().writes()) {
            throw new Unmet.NoProgress(driver);
        }
        keepAsking(round -> fresh(false));
        rest(REPEATS_NANOS);
    }

    /** Fires timers for this time, and at least {@link #ROUNDS} of them, while no client asks. */
    void rest(long nanos) {
        restUntil(group.nowNanos() + nanos);
    }

    private boolean serves(boolean read, int rounds) {
        IntSupplier served = read ? group::answeredReads : group::acknowledged;
        settle();
        int before = served.getAsInt();
        return serves(rounds, round -> fresh(read), () -> served.getAsInt() > before);
    }

    /** Ends a schedule whose nodes have taken this number of steps without a new timeout or request, if that is endless. */
    private static void checkEnds(int steps) {
        if (steps > ENDLESS) {
            throw new Unmet("the messages never end, although no timer fires and no client asks");
        }
    }

    /** Sends a node the request of a new client. */
    ClientRequest send(int node, Command command) {
        ClientRequest request = driver.clients.newRequest(command);
        request(node, request);
        return request;
    }

    private ClientRequest fresh(boolean read) {
        return driver.clients.newRequest(read ? Word.read() : driver.clients.newWrite());
    }

    @Override
    protected boolean isShortForTimers(long nanos) {
        return nanos / TIMEOUTS < driver.longestTimerNanos();
    }

    @Override
    protected void request(int node, ClientRequest request) {
        driver.perform(new Action.Ask(node, request));
    }

    /** Also settles, since the story may go on with a fault after any round. */
    @Override
    protected boolean fireNext() {
        boolean fired = driver.fireNext(any -> true);
        settle();
        return fired;
    }

    @Override
    protected void settle() {
        if (delayNanos == 0) {
            for (int steps = 0; driver.advance(any -> true, (from, to) -> true); steps++) {
                checkEnds(steps);
            }
            return;
        }
        int steps = 0;
        while (true) {
            while (driver.syncOne(any -> true)) {
                checkEnds(++steps);
            }
            List<? extends Envelope<?>> arriving = group.messages().stream()
                    .filter(envelope -> driver.isUp(envelope.to().number()))
                    .toList();
            if (arriving.isEmpty()) {
                return;
            }
            steps += arriving.size();
            driver.perform(new Action.Pass(delayNanos));
            while (driver.nextTimeout(node -> true)
                    .filter(timeout -> driver.dueNanos(timeout) <= group.nowNanos())
                    .isPresent()) {
                driver.fireNext(any -> true);
                checkEnds(++steps);
            }
            arriving.forEach(one -> driver.perform(new Action.OneMessage(
                    Action.Fate.DELIVER, one.from().number(), one.to().number(), 1)));
            checkEnds(steps);
        }
    }
}
