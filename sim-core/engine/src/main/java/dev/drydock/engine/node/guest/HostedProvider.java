package dev.drydock.engine.node.guest;

import dev.drydock.protocol.Display;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.guest.GuestProvider;
import java.util.List;
import java.util.Optional;

/** Presents the provider of a guest as that of a protocol. */
public record HostedProvider<O extends Record>(GuestProvider<O> guest)
        implements ProtocolProvider<GuestState, GuestMessage, O> {

    /** Returns the class that the author of the guest has written. */
    public Class<?> source() {
        return guest instanceof PerTrial<O> each ? each.source() : guest.getClass();
    }

    @Override
    public String name() {
        return guest.name();
    }

    @Override
    public String summary() {
        return guest.summary();
    }

    @Override
    public O defaults() {
        return guest.defaults();
    }

    @Override
    public void check(O options, int members) {
        guest.check(options, members);
    }

    @Override
    public Protocol<GuestState, GuestMessage> create(O options) {
        return new HostedProtocol<>(guest instanceof PerTrial<O> each ? each.forTrial() : guest, options);
    }

    @Override
    public List<Invariant<GuestState>> invariants() {
        return List.of();
    }

    @Override
    public Display<GuestState, GuestMessage> display() {
        return new Display<>() {
            @Override
            public String message(GuestMessage message) {
                return message.body() instanceof ServiceCall call
                        ? "to " + call.kind().id() + ": " + guest.describe(call.request())
                        : guest.describe(message.body());
            }

            @Override
            public StateView view(GuestState state, StateView.Window window) {
                StateView all = state.view();
                List<StateView.Entry> entries = all.entries().stream()
                        .filter(entry ->
                                entry.index() >= window.from() && entry.index() - window.from() < window.count())
                        .toList();
                return new StateView(all.facts(), all.firstIndex(), all.lastIndex(), entries);
            }
        };
    }

    @Override
    public boolean servesAnywhere() {
        return guest.servesAnywhere();
    }

    /** A guest applies commands itself, where the laws of a log do not see it. */
    @Override
    public boolean replicatesLog() {
        return false;
    }

    @Override
    public boolean storesIntegers() {
        return guest.storesIntegers();
    }

    @Override
    public Optional<String> whyNotRepeatable(O options) {
        return guest.whyNotRepeatable(options);
    }

    @Override
    public boolean hostsGuests() {
        return true;
    }
}
