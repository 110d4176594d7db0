package dev.drydock.check.schedule.contract;

import dev.drydock.check.explore.Watchdog;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.guided.Strategy;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RaftLaws;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What every protocol must do, as a list of named checks: the promises in the Javadoc of
 * {@link dev.drydock.protocol.Protocol}, {@link dev.drydock.protocol.Effects} and {@link ProtocolProvider}. It depends on
 * no test framework. With JUnit:
 *
 * <pre>{@code
 * @TestFactory
 * Stream<DynamicTest> keepsTheContract() {
 *     return new ProtocolContract<>(new MyProvider()).checks().stream()
 *             .map(check -> DynamicTest.dynamicTest(check.name(), check::run));
 * }
 * }</pre>
 *
 * <p>Elsewhere, {@link #run} runs them all. The checks use fixed seeds and take some seconds together. Timers fire
 * without regard to clocks, so a protocol must be checked with options under which its safety does not rest on bounded
 * clock drift, as that of leader leases does; see {@link #withOptions}.
 *
 * <p>A check that fails saves its script in {@code target/drydock}, or in the folder of the system property
 * {@code drydock.scripts}. It gives up a step that has not returned after 5 s.
 *
 * @param <S> the state of one node
 * @param <M> the messages between nodes
 * @param <O> the options
 */
public final class ProtocolContract<S, M extends Message, O extends Record> {

    private static final int EVENTS = 800;

    /** Mistakes in a change of leaders show in about one of 300 schedules. */
    private static final int SCHEDULES = 2_000;

    private static final int FEWEST_OF_OTHERS = 12;

    /**
     * Encodes a value as bytes and decodes the bytes.
     *
     * @param <T> the type of the value
     */
    @FunctionalInterface
    public interface RoundTrip<T> {
        /** Returns the decoded value. */
        T apply(T value) throws Exception;
    }

    /** Whether a protocol must keep {@link RaftLaws}, and do what else a Raft does. */
    private enum Raft {
        IF_THE_DISPLAY_FITS,
        ALWAYS,
        NEVER
    }

    private final ProtocolProvider<S, M, O> provider;
    private final O options;
    private final int schedules;
    private final Raft raft;

    /** The check in which a step did not return; null if there is none. Its thread still runs, so no further check begins. */
    private volatile String endlessIn;

    /** Checks the protocol of this provider under its default options. */
    public ProtocolContract(ProtocolProvider<S, M, O> provider) {
        this(provider, provider.defaults(), SCHEDULES, Raft.IF_THE_DISPLAY_FITS);
    }

    private ProtocolContract(ProtocolProvider<S, M, O> provider, O options, int schedules, Raft raft) {
        if (provider.hostsGuests()) {
            throw new IllegalArgumentException(
                    "the contract is for pure protocols, but " + provider.name()
                            + " is a guest, whose states cannot be compared; test it with a scenario, or with drydock explore --random");
        }
        this.provider = provider;
        this.options = options;
        this.schedules = schedules;
        this.raft = raft;
    }

    /** Returns the same contract for the protocol under other options. */
    public ProtocolContract<S, M, O> withOptions(O options) {
        return new ProtocolContract<>(provider, options, schedules, raft);
    }

    /**
     * Returns the same contract with {@link RaftLaws}; Keeps Its Laws then fails if the display lacks a fact that they need.
     * By default a protocol gets them if its display shows all of these facts, and a log.
     */
    public ProtocolContract<S, M, O> withRaftLaws() {
        return new ProtocolContract<>(provider, options, schedules, Raft.ALWAYS);
    }

    /** Returns the same contract for a protocol whose display looks like Raft's, but that need not keep its laws. */
    public ProtocolContract<S, M, O> withoutRaftLaws() {
        return new ProtocolContract<>(provider, options, schedules, Raft.NEVER);
    }

    /**
     * Returns the same contract with this number of each kind of schedule for Keeps Its Laws, instead of 2,000, and a fifth
     * as many of the long stress schedules. The other checks run a hundredth as many, and at least 12.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public ProtocolContract<S, M, O> withSchedules(int schedules) {
        if (schedules < 1) {
            throw new IllegalArgumentException("schedules must be at least 1, not " + schedules);
        }
        return new ProtocolContract<>(provider, options, schedules, raft);
    }

    private int few() {
        return Math.max(FEWEST_OF_OTHERS, schedules / 100);
    }

    private boolean isRaft(Subject<S, M, O> subject) {
        return raft == Raft.ALWAYS || (raft == Raft.IF_THE_DISPLAY_FITS && subject.displayFitsRaft());
    }

    private Finding keepsItsLaws(Subject<S, M, O> plain) {
        boolean isRaft = isRaft(plain);
        Subject<S, M, O> subject = isRaft ? plain.withRaftLaws() : plain;
        Finding finding = new Schedules<>(subject, subject::protocol)
                .random(plain.odds(), schedules, EVENTS)
                .stress("with changes of leaders", List.of(Strategy.LEADER_CHANGES), schedules)
                .guided(schedules, false)
                .stress("under stress", Strategy.stress(), schedules / 5)
                .findingWithReads("of " + EVENTS + " events");
        if (!finding.isKept()) {
            return finding;
        } else if (isRaft) {
            return finding.and("Raft's invariants in all of them");
        }
        return raft == Raft.IF_THE_DISPLAY_FITS && plain.showsTerm()
                ? finding.and("not Raft's invariants: withRaftLaws() says what the display lacks")
                : finding;
    }

    private Finding search(Subject<S, M, O> subject, Odds odds, int events, Supplier<Protocol<S, M>> protocols) {
        return new Schedules<>(subject, protocols).random(odds, few(), events).finding("of " + events + " events");
    }

    /** Returns a check that runs under a watchdog. */
    private ContractCheck check(
            FirstFailures failures, String name, String promise, Function<Subject<S, M, O>, Finding> examination) {
        return new ContractCheck(name, promise, () -> {
            if (endlessIn != null) {
                return Finding.notChecked("a step has not returned in the check " + endlessIn + "; start with that");
            }
            try {
                return watched(name, failures, examination);
            } catch (Watchdog.EndlessStep endless) {
                endlessIn = name;
                return Finding.broken(endless.getMessage());
            } catch (InputException unfit) {
                return Finding.notChecked(unfit.getMessage());
            }
        });
    }

    private <T> T watched(String check, FirstFailures failures, Function<Subject<S, M, O>, T> work) {
        Watchdog watchdog = new Watchdog(Watchdog.PATIENCE);
        return watchdog.run(() -> work.apply(Subject.of(check, failures, provider, options, watchdog)), () -> {});
    }

    /** Returns how often things happen in its plain random schedules, which depends on the timers of the protocol. */
    public Odds odds() {
        return watched("", new FirstFailures(), Subject::odds);
    }

    /**
     * Returns the checks. The outcome of each is independent of the others, unless a step does not return: that ends them
     * all. If several of one list fail in the same way, the first to run tells the story, and the others point to it.
     */
    public List<ContractCheck> checks() {
        FirstFailures failures = new FirstFailures();
        return List.of(
                check(
                        failures,
                        "Describes Itself",
                        "the provider has a name, a summary, explained options and new invariants for each run",
                        subject -> Description.finding(subject.provider())),
                check(
                        failures,
                        "Refuses Bad Options",
                        "options either work or are refused with a message that names the option",
                        subject -> new OptionSearch<>(options, subject::tryOut).finding()),
                check(
                        failures,
                        "Deterministic",
                        "the same state and input give an equal state and equal effects, from any instance",
                        subject -> search(
                                subject, subject.odds(), EVENTS / 4, () -> new RepeatedSteps<>(subject::protocol))),
                check(
                        failures,
                        "Leaves States Unchanged",
                        "a step returns a new state and does not change the one it was given",
                        subject -> search(
                                subject, subject.odds(), EVENTS, () -> new UnchangedStates<>(subject.protocol()))),
                check(
                        failures,
                        "Uses Effects as Documented",
                        "every call of Effects satisfies its Javadoc",
                        subject -> search(
                                subject,
                                subject.odds().withAdministration(10),
                                EVENTS,
                                () -> new EffectRules<>(subject))),
                check(
                        failures,
                        "Keeps Its Laws",
                        "no order of messages, crashes, timers and requests breaks an invariant or linearizability",
                        this::keepsItsLaws),
                check(
                        failures,
                        "Applies Once",
                        "a write that a client repeats takes effect once",
                        subject -> new Promises<>(subject, few()).appliesOnce()),
                check(
                        failures,
                        "Durable Before Answered",
                        "an acknowledged write survives a crash of all nodes at that moment",
                        subject -> new Promises<>(subject, few()).durableBeforeAnswered()),
                check(
                        failures,
                        "Recovers",
                        "nodes that restart from their journals know everything that they knew",
                        subject -> new Promises<>(subject, few()).recovers()),
                check(
                        failures,
                        "Makes Progress",
                        "once all faults have ended, writes and reads are served, whoever times out first",
                        subject -> new Liveness<>(subject, few()).finding(isRaft(subject))),
                check(
                        failures,
                        "Answers Everyone",
                        "without faults every request is answered, an operator's too",
                        subject -> new Promises<>(subject, few()).answersEveryone()),
                check(
                        failures,
                        "Halts Safely",
                        "a node whose journal is corrupt halts and is silent, or rejoins without breaking an invariant",
                        subject -> new Promises<>(subject, few()).haltsSafely()));
    }

    /**
     * Returns the check that messages and journal records survive a codec, such as that of live runs: a group works, and
     * breaks no law, when nodes receive and recover decoded values only. Commands are
     * {@link dev.drydock.protocol.KeyValueCommand}s.
     */
    public ContractCheck throughCodec(RoundTrip<M> messages, RoundTrip<JournalRecord> records) {
        return check(
                new FirstFailures(),
                "Survives the Codec",
                "messages and records are equal after they were encoded and decoded",
                subject -> search(
                        subject,
                        subject.odds(),
                        EVENTS / 2,
                        () -> new DecodedValues<>(subject.protocol(), messages, records)));
    }

    /**
     * Runs all checks, and prints what each has tried to standard output.
     *
     * @throws AssertionError when a promise is broken or was not checked; the message lists all of these
     */
    public void run() {
        ContractCheck.runAll(checks());
    }
}
