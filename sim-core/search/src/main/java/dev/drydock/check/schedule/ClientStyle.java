package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import java.util.List;
import java.util.function.Predicate;

/**
 * How the clients of a {@link Group} use a protocol, and what they may expect of it. What its provider does not say is
 * found out in a group without faults, when it is first needed. Several threads may use it.
 */
public final class ClientStyle {
    /** For a protocol that has no provider: a log that gets {@link Word}s, and serves reads. */
    public static final ClientStyle LOG_OF_WORDS = new ClientStyle(true, false, false, Channels.ANY, null);

    /** A protocol that needs more timeouts than this for its first answer has a fault that the search will report. */
    private static final int ROUNDS = 200;

    private final boolean log;
    private final boolean staleReads;
    private final boolean inspects;
    private final Channels channels;

    /** Opens a group with a new instance of the protocol; null if there is nothing to find out. */
    private final Opener opener;

    // Null until they are known. Threads that race find the same.
    private volatile Boolean real;
    private volatile Boolean reads;

    private interface Opener {
        Group<?, ?> open(ClientStyle style);
    }

    private ClientStyle(boolean log, boolean staleReads, boolean inspects, Channels channels, Opener opener) {
        this.channels = channels;
        this.log = log;
        this.staleReads = staleReads;
        this.inspects = inspects;
        this.opener = opener;
    }

    /** Returns the style for a protocol with these options. */
    public static <S, M extends Message, O extends Record> ClientStyle of(
            ProtocolProvider<S, M, O> provider, O options) {
        return new ClientStyle(
                provider.replicatesLog(),
                provider.readsMayBeStale(options),
                provider.inspectsCommands(),
                Channels.of(provider.searchBounds()),
                style -> PlainGroups.open(members(provider, options), 0, provider.create(options), List.of(), style));
    }

    /** Returns a small size that the provider accepts. */
    private static <O extends Record> int members(ProtocolProvider<?, ?, O> provider, O options) {
        for (int members : new int[] {3, 5, 4, 2, 1, 6, 7, 8}) {
            try {
                provider.check(options, members);
                return members;
            } catch (IllegalArgumentException refused) {
                // The next may do.
            }
        }
        return 9;
    }

    /** The channels that the provider assumes, with which each of its groups begins. */
    public Channels channels() {
        return channels;
    }

    /** Whether the laws of a replicated log apply. */
    public boolean isLog() {
        return log;
    }

    /** Whether a read may return any value that was written. */
    public boolean readsMayBeStale() {
        return staleReads;
    }

    /** Returns those of {@link Group#CLIENT_LAWS} that apply. */
    public List<String> laws() {
        return Group.CLIENT_LAWS.stream()
                .filter(law -> log || !Group.LOG_LAWS.contains(law))
                .filter(law -> !law.equals(staleReads ? ClientLaws.READS : ClientLaws.WRITTEN))
                .toList();
    }

    /** Returns this style without the laws of a log, so that only the replies to clients are judged. */
    public ClientStyle withoutLog() {
        return new ClientStyle(false, staleReads, inspects, channels, opener);
    }

    /** Returns a request as the protocol gets it: with {@link RealCommands}, unless it needs none or takes only words. */
    public ClientRequest sent(ClientRequest request) {
        return sendsRealCommands() ? RealCommands.of(request) : request;
    }

    private boolean sendsRealCommands() {
        if (real == null) {
            real = inspects && (opener == null || takesWrites(true) || !takesWrites(false));
        }
        return real;
    }

    private boolean takesWrites(boolean asRealCommands) {
        return probe(asRealCommands, group -> FairEnding.acknowledgesWrite(group, ROUNDS));
    }

    /** Returns false for a protocol that refuses reads from the start, which is no lack of progress. */
    public boolean servesReads() {
        if (reads == null) {
            reads = opener == null
                    || !probe(
                            sendsRealCommands(),
                            group -> !FairEnding.answersRead(group, Word.read(), ROUNDS)
                                    && group.laws().hasRefusedRead());
        }
        return reads;
    }

    private boolean probe(boolean asRealCommands, Predicate<Group<?, ?>> test) {
        try {
            return test.test(opener.open(new ClientStyle(log, staleReads, asRealCommands, channels, null)));
        } catch (RuntimeException | StackOverflowError | AssertionError thrown) {
            // If this is a fault, the group itself meets it, and reports it with its events.
            return false;
        }
    }
}
