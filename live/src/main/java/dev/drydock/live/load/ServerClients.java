package dev.drydock.live.load;

import dev.drydock.engine.client.IdleClients;
import dev.drydock.live.plan.StoreLoadPart;
import dev.drydock.live.plan.StoreScript;
import dev.drydock.protocol.balance.Ended;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** The clients of the group in one server: the same as a load generator's, but they report each operation at once. */
final class ServerClients {
    final StoreClients store;
    private final Consumer<CallLine> log;
    private final IdleClients<ClientProcess> idle;
    private final Map<ClientProcess, Open> open = new LinkedHashMap<>();
    private int made;
    private boolean starting;

    private record Open(long of, StartedOperation operation, Consumer<Ended> then) {}

    ServerClients(StoreLoadPart part, LoadLoop loop, Consumer<CallLine> log) {
        this.log = log;
        this.store = new StoreClients(
                part,
                loop,
                this::answered,
                process -> end(process, process.ranOutOfTime() ? Ended.TIMED_OUT : Ended.FAILED));
        this.idle = new IdleClients<>(store.search.round(), () -> new ClientProcess(store, made++, 0));
    }

    /**
     * Starts an operation, and returns its process.
     *
     * @param of the identifier of the request that needs it
     * @param code see {@link StoreScript#code}
     * @param then hears its end once, and never from within this method
     */
    ClientProcess start(long of, long code, Consumer<Ended> then) {
        ClientProcess process = idle.next();
        int key = StoreScript.key(code) == StoreScript.OWN ? process.inRun() + 1 : StoreScript.key(code);
        long now = store.loop.now();
        Open begun = new Open(
                of,
                process.begin(
                        StoreScript.kind(code),
                        key,
                        now,
                        now + store.part.patience().giveUpNanos()),
                then);
        open.put(process, begun);
        report(begun, true);
        starting = true;
        store.ask(process);
        starting = false;
        return process;
    }

    /** Gives up an operation whose caller's time is over, unless it has ended. */
    void expire(ClientProcess process) {
        if (open.containsKey(process)) {
            process.expire();
        }
    }

    /** Gives up all operations. */
    void drop() {
        List.copyOf(open.keySet()).forEach(ClientProcess::drop);
    }

    private void answered(ClientProcess process) {
        idle.add(process.number(), process);
        end(process, Ended.OK);
    }

    private void end(ClientProcess process, Ended how) {
        Open ended = open.remove(process);
        if (starting) {
            // The server was frozen for all of the operation's time.
            store.loop.soon(() -> ended.then().accept(how));
        } else {
            ended.then().accept(how);
        }
        report(ended, false);
    }

    private void report(Open each, boolean isOpen) {
        ResultLine.Ran ran = ResultLine.Ran.of(each.operation(), store.part.valueBytes(), store.loop.now(), false);
        log.accept(new CallLine(each.of(), "", ran, isOpen, null, store.loop.connections.ranOut()));
    }
}
