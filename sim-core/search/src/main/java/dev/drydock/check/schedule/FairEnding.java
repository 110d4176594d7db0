package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.RequestId;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Lets a group run without faults until a new write is acknowledged: all nodes start, all links work, timers fire in the
 * order in which they are due, and clients write to the leader, or to each node in turn.
 */
public final class FairEnding {
    /** The name of the law that this must be possible. */
    public static final String LAW = "Progress";

    private static final long PATIENCE_SECONDS = 10;
    private static final long PATIENCE_NANOS = PATIENCE_SECONDS * 1_000_000_000;
    /** The patience is longer if it would not cover the longest timer this often; a word in {@link #NO_PROGRESS}. */
    private static final int TIMEOUTS = 4;
    /** Timers may be due at once for ever, and then no time passes. */
    private static final int MAX_ROUNDS = 20_000;
    /** Without any timer, clients try this often. */
    private static final int IDLE_ROUNDS = 30;
    /** Far from the numbers of the clients of a script or a trial. */
    private static final long FIRST_CLIENT = 1_000_000_000;

    /** Describes a violation of {@link #LAW}. */
    public static final String NO_PROGRESS = String.format(
            Locale.ROOT,
            "from here on no new write is acknowledged, although all nodes run and no message is lost (the wait ends"
                    + " after %d s or four times the longest timer, or after %,d timeouts)",
            PATIENCE_SECONDS,
            MAX_ROUNDS);

    private FairEnding() {}

    /** Returns true if a group that replicates {@link Word}s acknowledges a new write. */
    public static boolean acknowledgesWrite(Group<?, ?> group) {
        return acknowledgesWrite(group, Word::write, () -> group.laws().hasAcknowledged(FIRST_CLIENT));
    }

    /**
     * Returns true if a group acknowledges a new write.
     *
     * @param write returns the command that writes a text
     * @param acknowledged whether one of the writes since this call has been acknowledged
     */
    public static boolean acknowledgesWrite(
            Group<?, ?> group, Function<String, Command> write, BooleanSupplier acknowledged) {
        group.mend();
        group.startAll();
        long began = group.nowNanos();
        int idle = 0;
        for (int round = 0; round < MAX_ROUNDS && idle < IDLE_ROUNDS && isPatient(group, began); round++) {
            group.settleAll();
            group.request(
                    group.leader().orElse(1 + round % group.size()),
                    new ClientRequest(new RequestId(FIRST_CLIENT + round, 1), write.apply("progress" + round)));
            group.settleAll();
            if (acknowledged.getAsBoolean()) {
                return true;
            }
            idle = group.fireNext() ? 0 : idle + 1;
        }
        return false;
    }

    private static boolean isPatient(Group<?, ?> group, long began) {
        long waited = group.nowNanos() - began;
        return waited < PATIENCE_NANOS || waited / TIMEOUTS < group.longestTimerNanos();
    }
}
