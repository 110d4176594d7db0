package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Odds;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.text.CountText;
import java.util.List;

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
 * <p>Elsewhere, {@link #run} runs them all. The checks use fixed seeds and take a few seconds together. Timers fire
 * without regard to clocks, so a protocol must be checked with options under which its safety does not rest on bounded
 * clock drift, as that of leader leases does; see {@link #withOptions}.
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

    private final Subject<S, M, O> subject;
    private final int schedules;

    /** Checks the protocol of this provider under its default options. */
    public ProtocolContract(ProtocolProvider<S, M, O> provider) {
        this(new Subject<>(provider, provider.defaults()), SCHEDULES);
    }

    private ProtocolContract(Subject<S, M, O> subject, int schedules) {
        this.subject = subject;
        this.schedules = schedules;
    }

    /** Returns the same contract for the protocol under other options. */
    public ProtocolContract<S, M, O> withOptions(O options) {
        return new ProtocolContract<>(new Subject<>(subject.provider(), options), schedules);
    }

    /**
     * Returns the same contract with this number of plain and of guided schedules for Keeps Its Laws, instead of 2,000. The other
     * checks run a hundredth as many, and at least 12.
     *
     * @throws IllegalArgumentException if the number is less than 1
     */
    public ProtocolContract<S, M, O> withSchedules(int schedules) {
        if (schedules < 1) {
            throw new IllegalArgumentException("schedules must be at least 1, not " + schedules);
        }
        return new ProtocolContract<>(subject, schedules);
    }

    private int few() {
        return Math.max(FEWEST_OF_OTHERS, schedules / 100);
    }

    private Finding keepsItsLaws(Odds odds) {
        Finding plain = subject.search(odds, schedules, EVENTS, any -> subject.protocol());
        return plain.isKept()
                ? subject.searchGuided(schedules, false)
                        .map(Finding::broken)
                        .orElseGet(() -> plain.and(CountText.grouped(schedules, "guided schedule")))
                : plain;
    }

    /** Returns how often things happen in its plain random schedules, which depends on the timers of the protocol. */
    public Odds odds() {
        return subject.odds();
    }

    /** Returns the checks. Each is independent of the others. */
    public List<ContractCheck> checks() {
        Odds odds = subject.odds();
        Promises<S, M, O> promises = new Promises<>(subject, odds, few());
        return List.of(
                new ContractCheck(
                        "Describes Itself",
                        "the provider has a name, a summary, explained options and new invariants for each run",
                        () -> Description.finding(subject.provider())),
                new ContractCheck(
                        "Refuses Bad Options",
                        "options either work or are refused with a message that names the option",
                        () -> new OptionSearch<>(subject.options(), subject::tryOut).finding()),
                new ContractCheck(
                        "Deterministic",
                        "the same state and input give an equal state and equal effects, from any instance",
                        () -> subject.search(odds, few(), EVENTS / 4, RepeatedSteps::new)),
                new ContractCheck(
                        "Leaves States Unchanged",
                        "a step returns a new state and does not change the one it was given",
                        () -> subject.search(odds, few(), EVENTS, any -> new UnchangedStates<>(subject.protocol()))),
                new ContractCheck(
                        "Uses Effects as Documented",
                        "every call of Effects satisfies its Javadoc",
                        () -> subject.search(
                                odds.withAdministration(10), few(), EVENTS, any -> new EffectRules<>(subject))),
                new ContractCheck(
                        "Keeps Its Laws",
                        "no order of messages, crashes, timers and requests breaks an invariant or linearizability",
                        () -> keepsItsLaws(odds)),
                new ContractCheck(
                        "Applies Once", "a write that a client repeats takes effect once", promises::appliesOnce),
                new ContractCheck(
                        "Durable Before Answered",
                        "an acknowledged write survives a crash of all nodes at that moment",
                        promises::durableBeforeAnswered),
                new ContractCheck(
                        "Recovers",
                        "nodes that restart from their journals know everything that they knew",
                        promises::recovers),
                new ContractCheck(
                        "Makes Progress",
                        "once all faults have ended, writes are acknowledged and all nodes apply them",
                        promises::makesProgress),
                new ContractCheck(
                        "Answers Everyone",
                        "without faults every request is answered, an operator's too",
                        promises::answersEveryone),
                new ContractCheck(
                        "Halts Safely",
                        "a node whose journal is corrupt halts and is silent, or rejoins without breaking a law",
                        promises::haltsSafely));
    }

    /**
     * Returns the check that messages and journal records survive a codec, such as that of live runs: a group works, and
     * breaks no law, when nodes receive and recover decoded values only. Commands are
     * {@link dev.drydock.protocol.KeyValueCommand}s.
     */
    public ContractCheck throughCodec(RoundTrip<M> messages, RoundTrip<JournalRecord> records) {
        return new ContractCheck(
                "Survives the Codec",
                "messages and records are equal after they were encoded and decoded",
                () -> subject.search(
                        subject.odds(),
                        few(),
                        EVENTS / 2,
                        any -> new DecodedValues<>(subject.protocol(), messages, records)));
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
