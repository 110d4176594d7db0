package dev.example.shortened;

import dev.drydock.protocol.About;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/** A library that logs, and fails in a chosen way. Only n1 serves clients. */
public final class Brittle implements GuestProvider<Brittle.Options> {
    private static final Logger LOG = LoggerFactory.getLogger(Brittle.class);

    public record Options(
            @About("Where it throws; several places are joined by +.")
            String fails,

            @About("The term that every node leads.") int term) {}

    private static final class Settings {
        static final int PORT = Integer.parseInt("eighty");
    }

    private record Booted() implements JournalRecord {
        @Override
        public int bytes() {
            return 1;
        }

        @Override
        public String toString() {
            return "boot " + UUID.randomUUID();
        }
    }

    @Override
    public String name() {
        return "brittle";
    }

    @Override
    public String summary() {
        return "Fails in a chosen way.";
    }

    @Override
    public Options defaults() {
        return new Options("nowhere", 0);
    }

    private static void pass(Options options, String place) {
        if (List.of(options.fails().split("\\+", -1)).contains(place)) {
            switch (place) {
                case "timer" -> throw new Error(place);
                case "anonymous" -> throw new IllegalStateException(place) {};
                case "initializer" -> LOG.info("port {}", Settings.PORT);
                // On a line of its own, because a story tells exceptions apart by their class and line.
                case "close" -> throw new Error("close");
                default -> throw new AssertionError(place);
            }
        }
    }

    @Override
    public Guest boot(Options options, Start start, Host host) {
        LOG.info("{} begins {}", start.self(), new Booted());
        LOG.atWarn().setCause(new IllegalStateException("why")).log("fluent {}", new int[] {1, 2});
        LOG.debug("hidden");
        // Libraries cast a logger to their backend's class, to set its level.
        ((NOPLogger) LOG).info("hidden");
        pass(options, start.journal().isEmpty() ? "start" : "restart");
        pass(options, "anonymous");
        pass(options, "initializer");
        host.persist(new Booted());
        host.note(new Note.RoleChanged(Role.LEADER, options.term()));
        host.send(start.members().getLast(), UUID.randomUUID());
        host.schedule(2_500_000_000L, () -> pass(options, "timer"));
        KeyValueStore store = new KeyValueStore();
        return new Guest() {
            private int requests;

            @Override
            public void receive(NodeId from, Object message) {}

            @Override
            public void close() {
                pass(options, "close");
            }

            @Override
            public void request(ClientRequest request) {
                pass(options, "request" + ++requests);
                host.reply(
                        request.id(),
                        start.self().number() == 1
                                ? new Reply.Answered(store.apply(request.command()))
                                : new Reply.NotLeader(Optional.of(new NodeId(1))));
            }
        };
    }
}
