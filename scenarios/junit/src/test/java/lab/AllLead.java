package lab;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;

/** A user's guest that breaks Election Safety, and throws an exception if it gets a request. */
public final class AllLead implements GuestProvider<AllLead.Options> {
    public record Options() {}

    @Override
    public String name() {
        return "all-lead";
    }

    @Override
    public String summary() {
        return "Every node leads term 1.";
    }

    @Override
    public Options defaults() {
        return new Options();
    }

    @Override
    public Guest boot(Options options, Start start, Host host) {
        host.note(new Note.RoleChanged(Role.LEADER, 1));
        return new Guest() {
            @Override
            public void receive(NodeId from, Object message) {}

            @Override
            public void request(ClientRequest request) {
                throw new IllegalStateException("no requests");
            }
        };
    }
}
