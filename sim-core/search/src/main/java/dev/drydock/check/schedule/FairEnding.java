package dev.drydock.check.schedule;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Command;
import dev.drydock.protocol.CommandText;
import dev.drydock.protocol.RequestId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Lets a group run without faults until a new request is served: all nodes start, all links work, timers fire in the
 * order in which they are due, and clients ask the leader, or each node in turn. A Raft must also reach a {@link QuietEnding}.
 */
public final class FairEnding {
    /** The name of the law that this must be possible. */
    public static final String LAW = "Progress";

    private static final int MAX_ROUNDS = FairRun.MAX_ROUNDS;

    /** Far from the numbers of the clients of a script or a trial. */
    private static final long FIRST_CLIENT = 1_000_000_000;

    private static final String ALTHOUGH = String.format(
            Locale.ROOT,
            ", although all nodes run and no message is lost (the wait ends after %d s or four times the longest timer,"
                    + " or after %,d timeouts)",
            FairRun.PATIENCE_SECONDS,
            MAX_ROUNDS);

    /** Describes a violation of {@link #LAW}. */
    public static final String NO_PROGRESS = "from here on no new write is acknowledged" + ALTHOUGH;

    /** Describes a violation of {@link #LAW} by a group that does acknowledge writes. */
    public static final String NO_READ = "from here on no new read is answered" + ALTHOUGH;

    private final Group<?, ?> group;

    /** Null if the events are not listed. */
    private final List<Event> listed;

    private FairEnding(Group<?, ?> group, List<Event> listed) {
        this.group = group;
        this.listed = listed;
    }

    /**
     * Returns how a group that replicates {@link Word}s fails to make progress; empty if it acknowledges a new write, and
     * then answers a new read. The same must hold for every further key that its clients have used.
     *
     * @param reads false to ask only for the write, as also happens if the protocol serves no reads
     */
    public static Optional<Breach> obstacle(Group<?, ?> group, boolean reads) {
        return new FairEnding(group, null).unserved(reads);
    }

    /**
     * Like {@link #obstacle(Group, boolean)}, with reads. A group that does not even serve new requests is reported for that.
     *
     * @param quietFirst whether a {@link QuietEnding} comes first. It shows some stalls and ends others, so neither choice finds all
     * @param events gets each event just before it happens; may be null
     */
    public static Optional<Breach> inOneEnding(Group<?, ?> group, boolean quietFirst, List<Event> events) {
        Optional<Breach> stall =
                quietFirst ? QuietEnding.obstacle(group, new FairSteps(group, events)) : Optional.empty();
        return new FairEnding(group, events).unserved(true).or(() -> stall);
    }

    /** Decides {@code expect progress}. It uses up the group in the first kind of ending, and a copy in each of the others. */
    public static Optional<Breach> inAnyEnding(Group<?, ?> group, Supplier<Group<?, ?>> copies) {
        boolean owesQuiet = QuietEnding.isOwed(group);
        return inOneEnding(group, true, null)
                .or(() -> owesQuiet ? obstacle(copies.get(), true) : Optional.empty())
                .or(() -> waitingClient(copies.get()));
    }

    private Optional<Breach> unserved(boolean reads) {
        Optional<Breach> usual = obstacle(reads, Word::write, Word.read(), FIRST_CLIENT);
        if (usual.isPresent()) {
            return usual;
        }
        long first = FIRST_CLIENT;
        for (String key : group.laws().keys()) {
            first += 2 * MAX_ROUNDS;
            Optional<Breach> how = key.equals(Word.read().part())
                    ? Optional.empty()
                    : obstacle(reads, text -> Word.write(key + ":" + text), Word.read(key), first);
            if (how.isPresent()) {
                return Optional.of(how.get().continued("; this is about the key " + key));
            }
        }
        return Optional.empty();
    }

    /** @param first the number of the first new client */
    private Optional<Breach> obstacle(boolean reads, Function<String, Command> write, Command read, long first) {
        if (!acknowledges(write, MAX_ROUNDS, first)) {
            return Optional.of(new Breach(LAW, NO_PROGRESS, Failure.Stuck.WRITES));
        }
        return reads && group.style().servesReads() && !answers(read, MAX_ROUNDS, first + MAX_ROUNDS)
                ? Optional.of(new Breach(LAW, NO_READ, Failure.Stuck.READS))
                : Optional.empty();
    }

    /**
     * Returns which client of a group waits for ever if no new request comes; empty if each gets a result or a refusal. A new
     * request could release it, so this needs a group that has had no other ending.
     */
    public static Optional<Breach> waitingClient(Group<?, ?> group) {
        FairSteps run = new FairSteps(group);
        run.endFaults();
        return run.retry(group.laws()::waiting).stream()
                .findFirst()
                .map(request -> "from here on the client of '" + CommandText.request(RealCommands.of(request.command()))
                        + "' gets no answer while it keeps retrying at every node" + ALTHOUGH)
                .map(how -> new Breach(LAW, how, Failure.Stuck.RETRIES));
    }

    /** Returns the breach by a group that throws this exception in its ending. */
    public static Breach failsWith(String exception) {
        return new Breach(LAW, "once all nodes run and no message is lost, the group fails with " + exception);
    }

    /** Returns true if a group that replicates {@link Word}s acknowledges a new write. */
    public static boolean acknowledgesWrite(Group<?, ?> group) {
        return acknowledgesWrite(group, MAX_ROUNDS);
    }

    static boolean acknowledgesWrite(Group<?, ?> group, int rounds) {
        return new FairEnding(group, null).acknowledges(Word::write, rounds, FIRST_CLIENT);
    }

    /**
     * Returns true if a group acknowledges a new write.
     *
     * @param write returns the command that writes a text
     * @param acknowledged whether one of the writes since this call has been acknowledged
     */
    public static boolean acknowledgesWrite(
            Group<?, ?> group, Function<String, Command> write, BooleanSupplier acknowledged) {
        return new FairEnding(group, null).serves(MAX_ROUNDS, writes(write, FIRST_CLIENT), acknowledged);
    }

    /** Returns true if a group answers a new read, or its protocol serves none. */
    public static boolean answersRead(Group<?, ?> group, Command read) {
        return !group.style().servesReads() || answersRead(group, read, MAX_ROUNDS);
    }

    static boolean answersRead(Group<?, ?> group, Command read, int rounds) {
        return new FairEnding(group, null).answers(read, rounds, FIRST_CLIENT + MAX_ROUNDS);
    }

    private boolean acknowledges(Function<String, Command> write, int rounds, long first) {
        return serves(rounds, writes(write, first), () -> group.laws().hasAcknowledged(first));
    }

    private boolean answers(Command read, int rounds, long first) {
        return serves(
                rounds,
                round -> new ClientRequest(new RequestId(first + round, -1), read),
                () -> group.laws().hasAnsweredRead(first));
    }

    private static IntFunction<ClientRequest> writes(Function<String, Command> write, long first) {
        return round -> new ClientRequest(new RequestId(first + round, 1), write.apply("progress" + round));
    }

    private boolean serves(int rounds, IntFunction<ClientRequest> requests, BooleanSupplier served) {
        FairSteps run = new FairSteps(group, listed);
        run.endFaults();
        return run.serves(rounds, requests, served);
    }
}
