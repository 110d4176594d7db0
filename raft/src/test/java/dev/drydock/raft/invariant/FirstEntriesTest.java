package dev.drydock.raft.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.memory.Reach;
import dev.drydock.raft.log.Log;
import dev.drydock.raft.log.LogEntry;
import dev.drydock.raft.log.LogPosition;
import org.junit.jupiter.api.Test;

class FirstEntriesTest {
    private static final int SNAPSHOT_EVERY = 10_000;

    private final FirstEntries first = new FirstEntries();

    @Test
    void comparesTheEntryAndTheTermBeforeIt() {
        assertThat(first.agrees(log(6, 1, 2), 7)).isTrue();
        assertThat(first.agrees(log(6, 1, 2), 7)).isTrue();
        assertThat(first.agrees(log(6, 2, 2), 7)).isFalse();
        assertThat(first.agrees(log(6, 1, 3), 7)).isFalse();
        assertThat(first.term(7)).isEqualTo(2);
    }

    @Test
    void forgetsWhatEveryNodeHasDiscarded() {
        run(10 * SNAPSHOT_EVERY);
        assertThat(first.capacity()).isLessThan(SNAPSHOT_EVERY);
    }

    @Test
    void keepsOnlyWhatANodeThatStaysDownMayStillGet() {
        first.seen(new NodeId(2), log(6, 1, 1));
        run(3 * Reach.ON_THE_WAY);
        assertThat(first.capacity()).isLessThan(Reach.ON_THE_WAY + 2 * SNAPSHOT_EVERY);
        assertThat(first.agrees(log(6, 1, 2), 7)).isFalse();
        assertThat(first.agrees(log(Reach.ON_THE_WAY, 1, 2), Reach.ON_THE_WAY + 1))
                .isFalse();
    }

    private void run(long entries) {
        LogEntry entry = new LogEntry.NoOp(1);
        Log log = Log.empty();
        while (log.lastIndex() < entries) {
            log = log.append(entry);
            first.agrees(log, log.lastIndex());
            if (log.lastIndex() % SNAPSHOT_EVERY == 0) {
                log = log.compact(log.lastIndex());
                first.seen(new NodeId(1), log);
                first.forget(new NodeId(1));
            }
        }
    }

    private static Log log(long baseIndex, long baseTerm, long term) {
        return Log.after(new LogPosition(baseIndex, baseTerm)).append(new LogEntry.NoOp(term));
    }
}
