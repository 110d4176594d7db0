package dev.drydock.paxos.epaxos;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Portable;
import dev.drydock.protocol.collection.LongMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * The instances that a replica has seen, by what their commands touch. An instance is never forgotten, whatever its
 * outcome: a replica that took part in the pre-acceptance of a command must make every later interfering command depend
 * on it (section 4.5).
 *
 * <p>Two commands interfere if they touch the same part of the state and at least one of them writes. Two writes of the
 * same client session also interfere, whatever they touch. The paper does not need this, but the session table does,
 * which makes a retried command take effect once. The table stores the last command of each session, so all replicas
 * must execute a session's commands in the same order. Otherwise a replica could execute the second command of a
 * session before the first, or before a late second instance of the first, and would reject the later one as out of
 * order.
 */
public final class Conflicts implements Portable<Conflicts.Parts> {

    /** One part of the state, and a link to others whose names have the same hash. */
    private record Part(String name, Interference seen, Part next) {}

    /** The instances that touch one part of the state. */
    record OfPart(String name, Interference seen) {}

    /** The instances with writes of one client session. */
    record OfSession(long session, Interference seen) {}

    /** The content of this value as a record. */
    public record Parts(int replicas, List<OfPart> parts, List<OfSession> sessions) {}

    private final int replicas;
    private final LongMap<Part> parts;
    private final LongMap<Interference> sessions;

    private Conflicts(int replicas, LongMap<Part> parts, LongMap<Interference> sessions) {
        this.replicas = replicas;
        this.parts = parts;
        this.sessions = sessions;
    }

    /** Returns the conflicts of a group of this size in which nothing has been seen. */
    static Conflicts none(int replicas) {
        return new Conflicts(replicas, LongMap.empty(), LongMap.empty());
    }

    /**
     * Rebuilds the value from its parts.
     *
     * @throws IllegalArgumentException if they are not of one group
     */
    public static Conflicts of(Parts parts) {
        Conflicts made = none(parts.replicas());
        for (OfPart each : parts.parts()) {
            made = made.withPart(each.name(), ofGroup(each.seen(), parts.replicas()));
        }
        LongMap<Interference> sessions = LongMap.empty();
        for (OfSession each : parts.sessions()) {
            sessions = sessions.with(each.session(), ofGroup(each.seen(), parts.replicas()));
        }
        return new Conflicts(parts.replicas(), made.parts, sessions);
    }

    private static Interference ofGroup(Interference seen, int replicas) {
        if (seen.replicas() != replicas) {
            throw new IllegalArgumentException(seen.replicas() + " replicas are not " + replicas);
        }
        return seen;
    }

    @Override
    public Parts parts() {
        List<OfPart> named = new ArrayList<>();
        parts.forEach((hash, first) -> {
            for (Part part = first; part != null; part = part.next()) {
                named.add(new OfPart(part.name(), part.seen()));
            }
        });
        List<OfSession> told = new ArrayList<>();
        sessions.forEach((session, seen) -> told.add(new OfSession(session, seen)));
        return new Parts(replicas, List.copyOf(named), List.copyOf(told));
    }

    /** Whether the order of two commands matters. */
    static boolean interfere(ClientRequest one, ClientRequest other) {
        boolean bothRead = one.command().readOnly() && other.command().readOnly();
        boolean samePart = one.command().touches().equals(other.command().touches());
        return (samePart && !bothRead) || sameSession(one, other);
    }

    private static boolean sameSession(ClientRequest one, ClientRequest other) {
        return one.id().session() == other.id().session()
                && !one.command().readOnly()
                && !other.command().readOnly();
    }

    /**
     * Returns the attributes with which a replica proposes a command (Figure 2, Phase 1): it depends on all interfering
     * commands in the replica's log, and its {@code seq} is one more than theirs. It also depends on the replica's own
     * last command on the same part, even if both only read, so that each such command leads to the one before it.
     */
    Attributes proposed(ClientRequest request, int self) {
        Attributes updated = updated(request, -1, Attributes.none(replicas));
        Row own = part(request).row(self);
        return own.latest(false) <= updated.deps().at(self)
                ? updated
                : new Attributes(
                        Math.max(updated.seq(), own.seq(false) + 1),
                        updated.deps().with(self, own.latest(false)));
    }

    /**
     * Returns the attributes of a command as this replica sees them: the proposed ones, updated by the interfering
     * commands in this replica's log (Figure 2, Phase 1). The instances of the command leader itself are left out,
     * because it knows them best; so messages that overtake one another do not force the slow path.
     */
    Attributes updated(ClientRequest request, int leader, Attributes proposed) {
        boolean read = request.command().readOnly();
        Attributes updated = updated(part(request), read, leader, proposed);
        return read ? updated : updated(session(request), false, leader, updated);
    }

    private Attributes updated(Interference seen, boolean read, int leader, Attributes attributes) {
        long seq = Math.max(1, attributes.seq());
        long[] raised = null;
        for (int place = 0; place < replicas; place++) {
            Row row = seen.row(place);
            long latest = row.latest(read);
            if (place == leader || latest == 0) {
                continue;
            }
            seq = Math.max(seq, row.seq(read) + 1);
            if (latest > attributes.deps().at(place)) {
                raised = raised == null ? attributes.deps().toArray() : raised;
                raised[place] = latest;
            }
        }
        if (raised == null) {
            return seq == attributes.seq() ? attributes : new Attributes(seq, attributes.deps());
        }
        return new Attributes(seq, Deps.of(raised));
    }

    /** Returns the instances that touch the same part of the state as a command. */
    Interference part(ClientRequest request) {
        return part(request.command().touches());
    }

    /** Returns the writes in a command's session; none for a command that only reads. */
    Interference session(ClientRequest request) {
        return request.command().readOnly()
                ? Interference.none(replicas)
                : session(request.id().session());
    }

    private Interference session(long id) {
        Interference seen = sessions.find(id);
        return seen == null ? Interference.none(replicas) : seen;
    }

    /** Returns the latest executed instance of a replica that interferes with a command. */
    long executed(ClientRequest request, int place) {
        return Math.max(
                part(request).row(place).executed(request.command().readOnly()),
                session(request).row(place).executed(false));
    }

    /** Returns this after a command was seen in an instance. */
    Conflicts seen(int place, long number, ClientRequest request, long seq) {
        boolean read = request.command().readOnly();
        return changed(request, read, place, row -> row.afterSeeing(number, seq, read));
    }

    /** Returns this after a command was executed in an instance. */
    Conflicts executed(int place, long number, ClientRequest request) {
        boolean read = request.command().readOnly();
        return changed(request, read, place, row -> row.afterExecuting(number, read));
    }

    /** Returns this after an instance with a command turned out to be a no-op. */
    Conflicts noOp(int place, long number, ClientRequest request) {
        return changed(request, request.command().readOnly(), place, row -> row.afterNoOp(number));
    }

    /** Returns this without the instances that wait for execution, as a checkpoint stores it. */
    Conflicts settled() {
        return none(replicas).union(this, true);
    }

    /** Returns this together with what another replica has seen and executed. */
    Conflicts union(Conflicts other) {
        return union(other, false);
    }

    private Conflicts union(Conflicts other, boolean settle) {
        Conflicts[] union = {this};
        other.parts.forEach((hash, first) -> {
            for (Part part = first; part != null; part = part.next()) {
                union[0] = union[0].withPart(
                        part.name(),
                        settle
                                ? part.seen().settled()
                                : union[0].part(part.name()).union(part.seen()));
            }
        });
        other.sessions.forEach((session, seen) -> {
            Interference mine = union[0].sessions.find(session);
            Interference both = settle || mine == null ? seen.settled() : mine.union(seen);
            union[0] = new Conflicts(replicas, union[0].parts, union[0].sessions.with(session, both));
        });
        return union[0];
    }

    /** The approximate size in bytes. */
    int bytes() {
        return 32 * replicas * (parts.size() + sessions.size());
    }

    private Interference part(String name) {
        return part(parts.find(hash(name)), name);
    }

    private Interference part(Part first, String name) {
        for (Part part = first; part != null; part = part.next()) {
            if (part.name().equals(name)) {
                return part.seen();
            }
        }
        return Interference.none(replicas);
    }

    /** Changes a replica's row in a command's part and, for a write, in its session. */
    private Conflicts changed(ClientRequest request, boolean read, int place, UnaryOperator<Row> change) {
        String name = request.command().touches();
        long hash = hash(name);
        Part first = parts.find(hash);
        Interference part = part(first, name);
        LongMap<Part> changed =
                parts.with(hash, replaced(first, name, part.with(place, change.apply(part.row(place)))));
        if (read) {
            return new Conflicts(replicas, changed, sessions);
        }
        long id = request.id().session();
        Interference session = session(id);
        return new Conflicts(
                replicas, changed, sessions.with(id, session.with(place, change.apply(session.row(place)))));
    }

    private Conflicts withPart(String name, Interference seen) {
        long hash = hash(name);
        return new Conflicts(replicas, parts.with(hash, replaced(parts.find(hash), name, seen)), sessions);
    }

    private static Part replaced(Part first, String name, Interference seen) {
        if (first == null) {
            return new Part(name, seen, null);
        }
        return first.name().equals(name)
                ? new Part(name, seen, first.next())
                : new Part(first.name(), first.seen(), replaced(first.next(), name, seen));
    }

    /**
     * Hashes a name and mixes the bits. Otherwise names that differ only in their last characters would fill one branch
     * of the tree.
     */
    private static long hash(String name) {
        // Shifted to 35 bits, so that the root has 32 children instead of 4.
        return ((name.hashCode() * 0x9E3779B9L) & 0xffffffffL) << 3;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Conflicts that && parts.equals(that.parts) && sessions.equals(that.sessions);
    }

    @Override
    public int hashCode() {
        return Objects.hash(parts.size(), sessions.size());
    }
}
