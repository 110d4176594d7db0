package dev.example.kraft;

import dev.drydock.protocol.Start;
import dev.drydock.protocol.guest.Guest;
import dev.drydock.protocol.guest.GuestProvider;
import dev.drydock.protocol.guest.Host;

/** Makes Kafka's KRaft available as {@code protocol: kraft}. */
public final class KraftProvider implements GuestProvider<KraftOptions> {
    @Override
    public String name() {
        return "kraft";
    }

    @Override
    public String summary() {
        return "Kafka's KafkaRaftClient, with a key-value store.";
    }

    @Override
    public KraftOptions defaults() {
        return KraftOptions.DEFAULTS;
    }

    @Override
    public Guest boot(KraftOptions options, Start start, Host host) {
        return new KraftGuest(options, start, host);
    }

    /** KRaft takes its clock, random numbers and logger as arguments, and runs faster without rewriting. */
    @Override
    public boolean isRewritten() {
        return false;
    }

    @Override
    public int bytes(Object message) {
        return ((Packet) message).bytes();
    }

    @Override
    public String describe(Object message) {
        return ((Packet) message).title();
    }
}
