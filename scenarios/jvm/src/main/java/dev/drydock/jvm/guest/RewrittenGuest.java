package dev.drydock.jvm.guest;

import dev.drydock.engine.node.guest.GuestLog;
import dev.drydock.jvm.rewrite.Escape;
import dev.drydock.jvm.rewrite.FreshClasses;
import dev.drydock.jvm.rewrite.VirtualProcess;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.Host;
import dev.drydock.protocol.guest.Service;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs every call and task of a guest in its own virtual process. */
final class RewrittenGuest implements Guest {
    private final NodeId self;
    private final VirtualProcess process;
    private final VirtualProcess observer;
    private final Guest inner;

    RewrittenGuest(NodeId self, Host host, FreshClasses classes, Function<Host, Guest> boot) {
        this.self = self;
        this.process = new VirtualProcess(host.seed(), host::now, host::wallClock, classes);
        this.observer = process.observer();
        if (host instanceof GuestLog log) {
            process.logTo(log);
        }
        this.inner = call(process, () -> boot.apply(new OwnHost(host)));
    }

    static InputException refusal(String subject, Escape escape) {
        return new InputException(
                subject + " " + escape.getMessage()
                        + ", which the simulator cannot control. Let the library use its Host"
                        + " instead, such as host.schedule for a wait; if the call can neither block nor change a trial, return false from isRewritten() in the provider",
                escape);
    }

    private <T> T call(VirtualProcess in, Supplier<T> code) {
        try {
            return in.call(code);
        } catch (Escape escape) {
            throw refusal(self.toString(), escape);
        }
    }

    private void run(Runnable code) {
        call(process, () -> {
            code.run();
            return null;
        });
    }

    @Override
    public void receive(NodeId from, Object message) {
        run(() -> inner.receive(from, message));
    }

    @Override
    public void request(ClientRequest request) {
        run(() -> inner.request(request));
    }

    @Override
    public StateView view() {
        return call(observer, inner::view);
    }

    @Override
    public Optional<String> reached() {
        return call(observer, inner::reached);
    }

    @Override
    public void close() {
        call(observer, () -> {
            inner.close();
            return null;
        });
    }

    private final class OwnHost implements Host {
        private final Host host;

        OwnHost(Host host) {
            this.host = host;
        }

        @Override
        public Scheduled schedule(long delayNanos, Runnable task) {
            return host.schedule(delayNanos, () -> run(task));
        }

        @Override
        public long now() {
            return process.nanoTime();
        }

        @Override
        public long wallClock() {
            return process.wallClock();
        }

        @Override
        public long seed() {
            return host.seed();
        }

        /** The host may print the message, which must not use up the node's random numbers and hash codes. */
        @Override
        public void send(NodeId to, Object message) {
            observer.run(() -> host.send(to, message));
        }

        @Override
        public void ask(Service.Kind service, Object request) {
            observer.run(() -> host.ask(service, request));
        }

        @Override
        public void persist(JournalRecord record) {
            host.persist(record);
        }

        @Override
        public void reply(RequestId request, Reply reply) {
            host.reply(request, reply);
        }

        @Override
        public void note(Note note) {
            host.note(note);
        }

        @Override
        public void log(String line) {
            host.log(line);
        }

        @Override
        public void count(String name, long amount) {
            host.count(name, amount);
        }

        @Override
        public void halt(String reason) {
            host.halt(reason);
        }
    }
}
