package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.protocol.ClientRequest;
import java.util.Optional;

/**
 * What a replica knows about one instance: an entry of the paper's {@code cmds} log (section 4.3.1). It has two
 * ballots. Sutra showed that with a single one, a replica that has only promised a ballot looks as if it had accepted a
 * value in it, so that two replicas can commit different dependencies.
 *
 * @param promised persistent: the greatest ballot that this replica takes part in; {@link Ballot#NONE} is the command
 *     leader's own
 * @param accepted persistent: the ballot in which it last pre-accepted or accepted; at most {@code promised}
 * @param status persistent up to committed
 * @param command persistent: the command that the command leader proposed, if known; the same at all replicas
 * @param initial persistent: the attributes with which the command leader proposed it, if known
 * @param noOp whether the accepted or committed value is a no-op instead of the command
 * @param attributes persistent: the pre-accepted, accepted or committed attributes
 * @param position volatile: its number among the commands executed here, from 1; 0 before its execution, and for a
 *     no-op
 */
public record InstanceState(
        Ballot promised,
        Ballot accepted,
        Status status,
        Optional<ClientRequest> command,
        Optional<Attributes> initial,
        boolean noOp,
        Attributes attributes,
        long position) {

    /** Returns the state of an instance that has never been seen. */
    static InstanceState unknown(int replicas) {
        return new InstanceState(
                Ballot.NONE,
                Ballot.NONE,
                Status.NONE,
                Optional.empty(),
                Optional.empty(),
                false,
                Attributes.none(replicas),
                0);
    }

    /** Whether its command and attributes are final. */
    public boolean isCommitted() {
        return status.compareTo(Status.COMMITTED) >= 0;
    }

    /** Whether it has been executed, or was committed as a no-op, which needs no execution. */
    public boolean isExecuted() {
        return status == Status.EXECUTED;
    }

    /** Whether the only command that it can contain is known, or that it contains none. */
    boolean isKnown() {
        return command.isPresent() || isCommitted();
    }

    /** Whether it is pre-accepted with exactly the attributes that the command leader proposed. */
    boolean isUnchanged() {
        return status == Status.PRE_ACCEPTED
                && initial.isPresent()
                && initial.get().equals(attributes);
    }

    /** Returns the state after pre-acceptance in the command leader's own ballot. */
    InstanceState preAccepted(ClientRequest request, Attributes proposed, Attributes updated) {
        return new InstanceState(
                promised,
                Ballot.NONE,
                Status.PRE_ACCEPTED,
                Optional.of(request),
                Optional.of(proposed),
                false,
                updated,
                0);
    }

    /** Returns the state after a promise of this ballot. */
    InstanceState promised(Ballot ballot) {
        return new InstanceState(ballot, accepted, status, command, initial, noOp, attributes, 0);
    }

    /** Returns this state with the command leader's original proposal, as reported by another replica. */
    InstanceState tried(ClientRequest request, Attributes proposed) {
        return new InstanceState(
                promised, accepted, status, Optional.of(request), Optional.of(proposed), noOp, attributes, 0);
    }

    /** Returns the state after accepting a value in this ballot. */
    InstanceState accepted(Ballot ballot, Value value) {
        return new InstanceState(
                ballot, ballot, Status.ACCEPTED, known(value), initial, value.isNoOp(), value.attributes(), 0);
    }

    /** Returns the state after this value was committed. */
    InstanceState committed(Value value) {
        return new InstanceState(
                promised, accepted, Status.COMMITTED, known(value), initial, value.isNoOp(), value.attributes(), 0);
    }

    /** Returns the state after execution at a position. */
    InstanceState executedAs(long at) {
        return new InstanceState(promised, accepted, Status.EXECUTED, command, initial, noOp, attributes, at);
    }

    /** Returns the state of a committed instance that has not been executed on this replica's current state machine. */
    InstanceState notExecuted() {
        return new InstanceState(promised, accepted, Status.COMMITTED, command, initial, noOp, attributes, 0);
    }

    /** The pre-accepted, accepted or committed value. */
    public Value value() {
        return new Value(noOp ? Optional.empty() : command, attributes);
    }

    private Optional<ClientRequest> known(Value value) {
        return value.isNoOp() ? command : value.command();
    }

    int bytes() {
        return 26
                + (command.isPresent() ? command.get().bytes() : 0)
                + attributes.bytes()
                + (initial.isPresent() ? initial.get().bytes() : 0);
    }
}
