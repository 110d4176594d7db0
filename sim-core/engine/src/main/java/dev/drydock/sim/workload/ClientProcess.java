package dev.drydock.sim.workload;

import dev.drydock.engine.Boot;
import dev.drydock.engine.client.StoreClient;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.workload.WorkloadCommand;
import dev.drydock.protocol.workload.WorkloadResult;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.workload.WorkloadOperation;
import dev.drydock.sim.network.Network;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** A simulated client process; its session has its number. */
final class ClientProcess extends StoreClient implements GroupEntry.Started {
    /** The source of its operations. */
    final OperationSource source;

    /** Number of operations started. */
    int operations;

    /** The operation in progress; null between operations. */
    Action action;

    int key;

    /** Position of the operation in the history. */
    long position;

    /** Number of attempts of all its operations. */
    long sends;

    /** True if the last attempt went out into the network. */
    boolean connected;

    /** True if the network has lost a message of the operation. */
    boolean lostMessage;

    /** Takes a final read that has ended, and {@link #lostMessage}; null for a process of the load. */
    BiConsumer<WorkloadOperation, Boolean> afterFinalRead;

    /** The group of the operation in progress, or of the last one. */
    Destination group;

    final OperationTrace trace;

    private final Clients clients;

    /** In a closed loop, a process that replaces another takes its seat. */
    private final int seat;

    private final Supplier<String> delay = this::delay;
    private ClientRequest request;

    /** True until a node answers the request, even after it was given up. */
    private boolean unanswered;

    /** Waits for the operation, or did for the last one; null for a process of the workload. */
    private GroupEntry.Listener caller;

    /** True if the last attempt has timed out. */
    private boolean timedOut;

    private long began;
    private int attempts;

    /** The node that was asked last, or that answered. */
    private int node;

    ClientProcess(Clients clients, int number, OperationSource source, int seat) {
        super(
                clients.simulation,
                number,
                clients.spec.timeoutNanos(),
                clients.groups.getFirst().search,
                clients.random);
        this.clients = clients;
        this.source = source;
        this.seat = seat;
        this.group = clients.groups.getFirst();
        this.trace = new OperationTrace(group.network.site(number));
    }

    /** Starts an operation, which will be at this position in the history. */
    void begin(long at) {
        operations++;
        source.draw(this);
        position = at;
        start(command(action));
    }

    /** Starts the operation of a call, which will be at this position in the history. */
    void begin(long at, OperationKind kind, int picked, GroupEntry.Listener listener) {
        operations++;
        caller = listener;
        source.give(this, kind, picked);
        position = at;
        start(command(action));
    }

    /** Returns true if it runs in a server that calls the group. */
    boolean isCalled() {
        return caller != null;
    }

    @Override
    public void expire() {
        trace.expired(world().now());
        expire(began, trace.sentAt());
        clients.cutShort = true;
    }

    @Override
    public void drop() {
        trace.dropped(world().now());
        abandon();
        clients.cutShort = true;
    }

    @Override
    public void split(ObjLongConsumer<OperationCause> into) {
        trace.split(isAwaiting(), world().now(), into);
    }

    /** Starts a listed operation, which will be at this position in the history. */
    void begin(long at, KeyValueCommand command) {
        operations++;
        position = at;
        action = switch (command) {
            case KeyValueCommand.Get get -> new Action.Read(get.key(), Optional.empty());
            case KeyValueCommand.Put put -> new Action.Write(put.key(), put.value());
            case KeyValueCommand.Cas cas -> new Action.Cas(cas.key(), cas.expected(), cas.value());
        };
        start(command);
    }

    /** Starts an operation of a workload without keys. Its action only says whether statistics count it as a read. */
    void begin(WorkloadCommand command) {
        operations++;
        action = command.readOnly() ? new Action.Read("", Optional.empty()) : new Action.Write("", command.argument());
        start(command);
    }

    private void start(Command command) {
        Destination owner = clients.ownerOf(key);
        if (!owner.equals(group)) {
            group.keepWrites(number(), turnTo(owner.search, owner.writes(number())));
            group = owner;
        }
        request = new ClientRequest(new RequestId(number(), nextSequence(command.readOnly())), command);
        began = world().now();
        attempts = 0;
        unanswered = true;
        trace.begin(group.diagnosis, action, began);
    }

    /** Returns the operation in progress, with an unknown outcome. */
    Operation unfinished() {
        return operation(action, Long.MAX_VALUE, Outcome.INFO);
    }

    /** Sends the request of the started operation. */
    void ask() {
        boolean near = clients.asksNearest(action instanceof Action.Read);
        ask(near, action instanceof Action.Cas, began + clients.spec.giveUpNanos());
    }

    @Override
    protected Boot sender() {
        return isCalled() ? caller.sender() : null;
    }

    @Override
    protected boolean resends() {
        return afterFinalRead == null && clients.resend;
    }

    @Override
    protected boolean stays() {
        return afterFinalRead != null || clients.stay;
    }

    @Override
    protected int first() {
        if (isCalled()) {
            return stays() ? super.first() : firstThatAnswers();
        }
        return clients.listed != null && afterFinalRead == null ? seat : super.first();
    }

    @Override
    protected int seat() {
        return clients.roam && afterFinalRead == null ? seat + operations : seat;
    }

    @Override
    protected void toldUnknown(String reason) {
        trace.toldUnknown(reason, world().now());
    }

    @Override
    protected void send(int node) {
        this.node = node;
        attempts++;
        sends++;
        connected = false;
        timedOut = false;
        trace.send(node, world().now());
        if (group.diagnosis.hadSilence
                && attempts == 1
                && clients.listed == null
                && !stays()
                && clients.asksNearest(action instanceof Action.Read)) {
            trace.prefers(group.search.first(number(), true, Long.MAX_VALUE), world().now());
        }
        group.send(this, node, request);
    }

    /** Handles a node's reply to a request, which may belong to an earlier operation. */
    void hear(int from, RequestId id, Reply reply) {
        if (isAt(id)) {
            group.heard(this, from, reply);
            if (reply instanceof Reply.Answered) {
                node = from;
                trace.answeredBy(from);
            }
            receive(from, reply);
        }
    }

    /** Returns true if it has sent a request to a node of this network, and waits for the reply. */
    boolean waitsFor(Network network, int node) {
        return group.network.equals(network) && connected && isAwaiting() && target() == node;
    }

    /** Handles the reset or refusal of the connection for an attempt, given by its number in {@link #sends}. */
    void hearClosed(long attempt, boolean reset) {
        if (attempt == sends && isAwaiting()) {
            group.heardClosed(this, target(), reset);
            trace.closed(world().now());
            closed(reset);
        }
    }

    /** Notes that a node answers a request. Returns true for the first answer to the latest one. */
    boolean takesFirstAnswer(RequestId id) {
        boolean first = unanswered && request.id().sequence() == id.sequence();
        unanswered &= !first;
        return first;
    }

    /** Returns true if a request is that of the operation in progress. */
    boolean isAt(RequestId id) {
        return action != null && request.id().sequence() == id.sequence();
    }

    @Override
    protected void setBack(Setback setback) {
        timedOut = setback == Setback.TIMED_OUT;
        trace.setBack(setback, world().now());
    }

    private String delay() {
        return trace.delay(world().now());
    }

    @Override
    protected void interpret(Result result) {
        if (!(request.command() instanceof WorkloadCommand command)) {
            super.interpret(result);
        } else if (command.isAnsweredBy(result)) {
            // The hash of the trace covers the value of an action.
            String answer = ((WorkloadResult) result).text();
            Action seen = command.readOnly() ? new Action.Read("", Optional.of(answer)) : new Action.Write("", answer);
            end(operation(seen, world().now(), Outcome.OK), result);
        } else {
            trace.answeredBy(-1);
            end(operation(action, Long.MAX_VALUE, Outcome.INFO), result);
        }
    }

    @Override
    protected void completed(Outcome outcome, Optional<String> found) {
        Action seen = action instanceof Action.Read ? new Action.Read(action.key(), found) : action;
        if (outcome == Outcome.OK) {
            String value = written(seen);
            if (value != null) {
                source.learn(key, value);
            }
        }
        over(operation(seen, world().now(), outcome), GroupEntry.End.ANSWERED);
        clients.next(this);
    }

    /** Returns the value of the key after a successful action; null if it has none. */
    private static String written(Action done) {
        return switch (done) {
            case Action.Read read -> read.value().orElse(null);
            case Action.Write write -> write.value();
            case Action.Cas cas -> cas.value();
        };
    }

    @Override
    protected void givenUp(Outcome outcome) {
        clients.cutShort = false;
        trace.answeredBy(-1);
        end(operation(action, outcome == Outcome.FAIL ? world().now() : Long.MAX_VALUE, outcome), null);
    }

    /** Ends an operation without keys, or any that is given up; {@code result} is null if the node gave none. */
    private void end(Operation operation, Result result) {
        Outcome outcome = operation.outcome();
        boolean last = afterFinalRead != null;
        if (request.command() instanceof WorkloadCommand command) {
            WorkloadOperation ended = new WorkloadOperation(
                    number(), group.nodeName(node), command, result, began, world().now(), outcome, last);
            clients.keyless.ended(ended);
            if (clients.served != null) {
                clients.served.ended(command.verb(), outcome == Outcome.OK);
            }
            if (last) {
                action = null;
                trace.release();
                afterFinalRead.accept(ended, lostMessage);
                return;
            }
        }
        over(operation, timedOut || left() <= 0 ? GroupEntry.End.TIMED_OUT : GroupEntry.End.FAILED);
        if (outcome == Outcome.OK || (outcome == Outcome.FAIL && (clients.keyless != null || clients.served != null))) {
            clients.next(this);
        } else {
            clients.retired(this);
        }
    }

    private void over(Operation operation, GroupEntry.End end) {
        action = null;
        trace.ended(operation, world().now());
        clients.ended(this, end == GroupEntry.End.ANSWERED ? node : -1, operation, attempts, delay);
        if (isCalled()) {
            caller.ended(end);
        }
        trace.release();
    }

    private Operation operation(Action seen, long completed, Outcome outcome) {
        return new Operation(number(), seen, began, began, completed, outcome);
    }

    private static KeyValueCommand command(Action action) {
        return switch (action) {
            case Action.Read(String key, Optional<String> value) -> new KeyValueCommand.Get(key);
            case Action.Write(String key, String value) -> new KeyValueCommand.Put(key, value);
            case Action.Cas(String key, String expected, String value) -> new KeyValueCommand.Cas(key, expected, value);
        };
    }
}
