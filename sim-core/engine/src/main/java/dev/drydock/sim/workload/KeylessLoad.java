package dev.drydock.sim.workload;

import dev.drydock.protocol.workload.TransactionStep;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Exchange;
import dev.drydock.record.IsolationLevel;
import dev.drydock.record.Outcome;
import dev.drydock.record.course.Recording;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadOperation;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/** What the clients of a workload other than lin-kv send, and what they have seen. */
final class KeylessLoad {
    /** This many characters of an answer take about as much memory as an operation. */
    private static final int CHARACTERS = 100;

    final WorkloadCheck check;

    /** Null unless the kind is kafka. */
    final LogClients logs;

    /** The commits after polls, since the warm-up. */
    long commits;

    /** Those of them that failed, and whose poll began in the warm-up. */
    long failedOfWarmup;

    /** The clients that have yet to commit such a poll. */
    private final BitSet polledEarly = new BitSet();

    /** What precedes the number in the text of an echo. */
    String echoPrefix = "text ";

    private final WorkloadKind kind;
    private final long warmupNanos;
    private final ActiveKeys keys;
    private final int mostSteps;
    private final RandomStream deltas;
    private final List<Exchange> history = new ArrayList<>();
    private long drawn;
    private long omitted;

    /** How many more operations the history takes, apart from final reads. */
    private long room = Long.MAX_VALUE;

    KeylessLoad(WorkloadSpec spec, long warmupNanos, RandomStream deltas) {
        this.kind = spec.kindOrDefault();
        this.warmupNanos = warmupNanos;
        this.keys = new ActiveKeys(
                spec.activeKeys().orElse(WorkloadSpec.ACTIVE_KEYS),
                spec.writesPerKey().orElse(WorkloadSpec.WRITES_PER_KEY),
                deltas);
        this.mostSteps = spec.transactionLength().orElse(WorkloadSpec.TRANSACTION_LENGTH);
        this.logs = kind == WorkloadKind.KAFKA ? new LogClients(keys, deltas) : null;
        this.deltas = deltas;
        this.check = WorkloadCheck.of(kind, warmupNanos, spec.consistency().orElse(IsolationLevel.STRICT_SERIALIZABLE));
    }

    /** Returns true if the next command of a client is the commit of its last poll. */
    boolean mustCommit(ClientProcess client) {
        return logs != null && logs.mustCommit(client.number());
    }

    /** Returns the next command of a client. */
    WorkloadCommand draw(ClientProcess client, long now) {
        commits += mustCommit(client) && now >= warmupNanos ? 1 : 0;
        if (kind.read().isPresent() && client.source.drawsRead()) {
            return kind.read().get();
        }
        return switch (kind) {
            case LIN_KV -> throw new IllegalStateException("lin-kv has keys");
            case ECHO -> new WorkloadCommand.Echo(echoPrefix + drawn++);
            case UNIQUE_IDS -> new WorkloadCommand.Generate();
            case BROADCAST -> new WorkloadCommand.Broadcast(drawn++);
            case G_SET -> new WorkloadCommand.AddElement(drawn++);
            case G_COUNTER -> new WorkloadCommand.AddDelta(deltas.nextBetween(0, 4));
            case PN_COUNTER -> new WorkloadCommand.AddDelta(deltas.nextBetween(-5, 4));
            case KAFKA -> logs.draw(client.number(), client.source::drawsRead);
            case TXN_LIST_APPEND, TXN_RW_REGISTER -> transaction(client.source);
        };
    }

    private WorkloadCommand transaction(OperationSource source) {
        List<TransactionStep> steps = new ArrayList<>();
        for (int left = 1 + deltas.nextInt(mostSteps); left > 0; left--) {
            if (source.drawsRead()) {
                steps.add(KeyedRequests.read(kind, keys.key()));
            } else {
                ActiveKeys.Write write = keys.write();
                steps.add(KeyedRequests.write(kind, write.key(), write.value()));
            }
        }
        return new WorkloadCommand.Transaction(steps);
    }

    /** Keeps only about this many operations; all are checked. */
    void limit(int operations) {
        room = operations;
    }

    void ended(WorkloadOperation operation) {
        check.ended(operation);
        if (logs != null) {
            logs.ended(operation);
            boolean early = operation.invokedNanos() < warmupNanos;
            failedOfWarmup +=
                    !early && polledEarly.get(operation.process()) && operation.outcome() != Outcome.OK ? 1 : 0;
            polledEarly.set(operation.process(), early && logs.mustCommit(operation.process()));
        }
        if (room > 0 || operation.last()) {
            history.add(operation.exchange());
            room -= 1 + history.getLast().answer().length() / CHARACTERS;
        } else {
            omitted++;
        }
    }

    void record(Recording recording) {
        history.sort(Comparator.comparingLong(Exchange::invokedNanos));
        recording.exchanged(history, omitted);
    }
}
