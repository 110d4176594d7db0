package dev.drydock.live.load;

import dev.drydock.engine.client.LeaderSearch;
import dev.drydock.live.outcome.FailedAttempts.How;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.balance.Randomness;
import dev.drydock.record.WrittenValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * State shared by the client processes of a store: knowledge about the group and the keys, and the simulated network to
 * the nodes.
 */
final class StoreClients {
    final StoreLoadPart part;
    final LoadLoop loop;
    final LeaderSearch search;
    final Randomness random;
    final MemberLatencies memberLatencies;
    final ClientNetwork network;

    /** The number in the run of its process 0; above 0 for the clients of a server. */
    int firstProcess;

    /** By the number of the node; empty unless the store is a real system. */
    private final Map<Integer, SystemCalls> system = new HashMap<>();

    private final Map<Integer, String> known = new HashMap<>();
    private final List<StartedOperation> operations = new ArrayList<>();
    private final Consumer<ClientProcess> answered;
    private final Consumer<ClientProcess> givenUp;
    private int outstanding;
    private long done;

    /**
     * Creates clients that have not begun anything.
     *
     * @param answered receives processes whose operation was answered; they may continue
     * @param givenUp receives processes that must not continue, because the state of their session is unknown
     */
    StoreClients(StoreLoadPart part, LoadLoop loop, Consumer<ClientProcess> answered, Consumer<ClientProcess> givenUp) {
        this.part = part;
        this.loop = loop;
        this.answered = answered;
        this.givenUp = givenUp;
        this.random = loop.stream("clients");
        this.memberLatencies = new MemberLatencies(part);
        this.search = new LeaderSearch(
                memberLatencies,
                Collections.max(part.nodes().keySet()),
                part.patience().giveUpNanos());
        this.network = new ClientNetwork(part.sites(), loop, loop::at);
        part.system()
                .ifPresent(plan ->
                        part.nodes().forEach((number, node) -> system.put(number, SystemCalls.to(plan, node, loop))));
    }

    /** Limits the clients to these nodes from now on. */
    void members(List<Integer> numbers, boolean changing) {
        if (numbers.isEmpty() || !part.nodes().keySet().containsAll(numbers)) {
            throw new IllegalArgumentException("members must not be empty, and each needs an address, not " + numbers);
        }
        memberLatencies.members(numbers, changing);
    }

    /** Makes the clients ask the node with this number first. */
    void knowLeader(int number) {
        if (!part.nodes().containsKey(number)) {
            throw new IllegalArgumentException("unknown node number " + number);
        }
        search.answered(number - 1, false);
    }

    /** Runs {@link SystemWarmup}. */
    void warmUp() {
        SystemWarmup.run(loop, system.values());
    }

    /** Contacts the nodes just before the run starts. */
    void start() {
        if (system.isEmpty()) {
            part.nodes().values().forEach(new ConnectionWarmup(loop)::with);
        } else {
            system.values().forEach(SystemCalls::askRole);
        }
    }

    /** Keeps the clients at a real leader that answers too late. Its timeouts would make each of them search for another. */
    void keepBusyLeader() {
        if (!search.knowsLeader()) {
            // A leader that has stopped may have answered just after the first attempt that now times out was sent.
            long recently = loop.now() - part.patience().timeoutNanos() / 2;
            system.forEach((number, node) -> {
                if (node.leadsAndAnswered(recently)) {
                    search.answered(number - 1, false);
                }
            });
        }
    }

    /** Returns the number of operations in progress. */
    int outstanding() {
        return outstanding;
    }

    /** Returns the number of operations answered by the store. */
    long done() {
        return done;
    }

    /** Returns all operations so far, in order of their beginning. */
    List<StartedOperation> operations() {
        return operations;
    }

    /** Begins an operation of a process, see {@link ClientProcess#begin}. */
    void begin(ClientProcess process, Kind kind, int key, long intended, long giveUpAt) {
        operations.add(process.begin(kind, key, intended, giveUpAt));
        ask(process);
    }

    /** Sends the operation that a process has begun. */
    void ask(ClientProcess process) {
        outstanding++;
        process.ask();
    }

    /**
     * Sends a request to a node and passes on its reply, unless either is lost.
     *
     * @param onSilence is called with the reason if it is known that no reply will come, or that it is held up
     */
    void send(int process, int node, Attempt attempt, Consumer<Reply> onReply, Consumer<How> onSilence) {
        int number = node + 1;
        Consumer<Reply> back = reply ->
                carry(process, number, true, attempt.request().bytesOf(reply), onSilence, () -> onReply.accept(reply));
        Runnable closed = () -> carry(process, number, true, 0, onSilence, () -> onSilence.accept(How.CLOSED));
        carry(process, number, false, attempt.request().bytes(), onSilence, () -> {
            if (system.isEmpty()) {
                sendToOwn(part.nodes().get(number), attempt, back, onSilence);
            } else {
                if (system.get(number).isFull()) {
                    onSilence.accept(How.QUEUED);
                }
                long timeoutAt = Math.min(
                        attempt.giveUpAt(), loop.now() + part.patience().timeoutNanos());
                system.get(number).send(new SystemCalls.Call(attempt, timeoutAt, back, closed));
            }
        });
    }

    private void sendToOwn(Address to, Attempt attempt, Consumer<Reply> onReply, Consumer<How> onSilence) {
        loop.connections.send(to, new KeyValueWire.Request(attempt.request(), loop.machineTime(attempt.giveUpAt())) {
            @Override
            void received(Reply reply) {
                onReply.accept(reply);
            }

            @Override
            public void failed(boolean refused) {
                // No reply: the attempt times out.
                if (loop.now() < attempt.giveUpAt()) {
                    onSilence.accept(How.BROKEN);
                }
            }
        });
    }

    private void carry(int process, int node, boolean back, int bytes, Consumer<How> onSilence, Runnable then) {
        if (!network.carry(process, node, back, bytes, then)) {
            onSilence.accept(How.LOST);
        }
    }

    /** Returns the last known value of a key. */
    String known(int key) {
        return known.getOrDefault(key, WrittenValue.NEVER_WRITTEN);
    }

    /** Stores the last known value of a key. Returns it, or the equal string that was stored before. */
    String learn(int key, String value) {
        String before = known.get(key);
        if (value.equals(before)) {
            return before;
        }
        known.put(key, value);
        return value;
    }

    /** Handles an answer of the store to a process. */
    void completed(ClientProcess process) {
        outstanding--;
        done++;
        answered.accept(process);
    }

    /** Handles a process that has given up. */
    void retired(ClientProcess process) {
        outstanding--;
        givenUp.accept(process);
    }
}
