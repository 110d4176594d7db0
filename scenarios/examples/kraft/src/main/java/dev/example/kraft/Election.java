package dev.example.kraft;

import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Start;
import java.util.Optional;
import org.apache.kafka.raft.ElectionState;

/** The epoch, the vote and the leader. Kafka has a separate file for them, so storing them does not flush the log. */
record Election(ElectionState state) implements JournalRecord {
    /** Returns the state at a boot, which is the only time that KRaft reads it. */
    static Optional<ElectionState> recover(Start start) {
        return start.journal().reversed().stream()
                .filter(Election.class::isInstance)
                .findFirst()
                .map(last -> ((Election) last).state());
    }

    @Override
    public int bytes() {
        return 32;
    }
}
