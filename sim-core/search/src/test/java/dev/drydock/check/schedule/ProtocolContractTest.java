package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Copies.CopiesMessage;
import dev.drydock.check.schedule.Copies.Mistake;
import dev.drydock.check.schedule.Copies.State;
import dev.drydock.check.schedule.contract.ContractCheck;
import dev.drydock.check.schedule.contract.ProtocolContract;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import dev.drydock.record.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Goal: the contract accepts a correct protocol, and each of its checks finds a mistake. Method: a toy, one mistake at a time. */
@Tag("simulation")
class ProtocolContractTest {
    private static final CopiesProvider RIGHT = new CopiesProvider();

    @TestFactory
    Stream<DynamicTest> theToyKeepsTheContract() {
        return new ProtocolContract<>(RIGHT)
                .withSchedules(12).checks().stream().map(check -> DynamicTest.dynamicTest(check.name(), check::run));
    }

    /** A mistake, and the check that must find it. */
    private record Case(String check, String mistake, ProtocolProvider<?, ?, ?> provider) {}

    @TestFactory
    Stream<DynamicTest> eachCheckFindsItsMistake() {
        return Stream.of(
                        new Case("Describes Itself", "no summary", new CopiesProvider() {
                            @Override
                            public String summary() {
                                return "";
                            }
                        }),
                        new Case("Describes Itself", "invariants shared by all runs", new CopiesProvider() {
                            private final List<Invariant<State>> shared = super.invariants();

                            @Override
                            public List<Invariant<State>> invariants() {
                                return shared;
                            }
                        }),
                        new Case("Refuses Bad Options", "an option is not checked", new Unchecked()),
                        new Case("Deterministic", "an instance remembers", running(RemembersSteps::new)),
                        new Case("Leaves States Unchanged", "a state is changed", new Changing()),
                        new Case("Uses Effects as Documented", "a message to itself", steps((state, input, effects) -> {
                            effects.send(state.self(), new Copies.Copied(0));
                            return right().step(state, input, effects);
                        })),
                        new Case("Uses Effects as Documented", "an unlisted record", new CopiesProvider() {
                            @Override
                            public List<Class<? extends JournalRecord>> records() {
                                return List.of(Other.class);
                            }
                        }),
                        new Case("Keeps Its Laws", "stale reads", running(any -> new Copies(Mistake.READS_ANYWHERE))),
                        new Case("Keeps Its Laws", "an assertion fails", steps((state, input, effects) -> {
                            throw new AssertionError("oops");
                        })),
                        new Case("Applies Once", "a repeated request is a new one", running(RenamesRequests::new)),
                        new Case(
                                "Durable Before Answered",
                                "an early answer",
                                running(any -> new Copies(Mistake.HASTY_LEADER))),
                        new Case("Recovers", "a record is ignored", starts((start, effects) -> {
                            int kept = Math.max(0, start.journal().size() - 1);
                            return right().start(
                                            withJournal(start, start.journal().subList(0, kept)), effects);
                        })),
                        new Case("Makes Progress", "a node never comes back", starts((start, effects) -> {
                            if (!start.journal().isEmpty()) {
                                effects.halt("it was here before");
                            }
                            return right().start(start, effects);
                        })),
                        new Case(
                                "Answers Everyone",
                                "silence",
                                steps((state, input, effects) ->
                                        isOperators(input) ? state : right().step(state, input, effects))),
                        new Case(
                                "Halts Safely",
                                "corruption is ignored",
                                starts((start, effects) ->
                                        right().start(withJournal(start, start.journal()), effects))),
                        new Case("Halts Safely", "a halted node sends", starts((start, effects) -> {
                            State state = right().start(start, effects);
                            if (start.condition() == Start.Condition.CORRUPT) {
                                effects.send(new NodeId(start.self().number() % 5 + 1), new Copies.Copied(0));
                            }
                            return state;
                        })))
                .map(one -> DynamicTest.dynamicTest(one.check() + ": " + one.mistake(), () -> assertFound(one)));
    }

    private static void assertFound(Case one) {
        ContractCheck check = new ProtocolContract<>(one.provider())
                .withSchedules(20).checks().stream()
                        .filter(each -> each.name().equals(one.check()))
                        .findFirst()
                        .orElseThrow();
        assertThatThrownBy(check::run)
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(one.check())
                .hasMessageNotContaining("not checked:");
    }

    @Test
    void aCodecThatLosesSomethingIsFound() {
        ProtocolContract<State, CopiesMessage, CopiesProvider.Options> contract = new ProtocolContract<>(RIGHT);
        assertThat(contract.throughCodec(message -> message, record -> record).problem())
                .isEmpty();
        assertThat(contract.throughCodec(message -> new Copies.Copied(0), record -> record)
                        .problem())
                .hasValueSatisfying(problem -> assertThat(problem).contains("was decoded as Copied"));
    }

    @Test
    void allThatIsBrokenIsInOneMessage() {
        assertThatThrownBy(() -> new ProtocolContract<>(running(any -> new Copies(Mistake.HASTY_LEADER))).run())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("Keeps Its Laws")
                .hasMessageContaining("Durable Before Answered")
                .hasMessageMatching(
                        "(?s).*\\$ expect not broken.*drydock play .*uses-effects-as-documented-3.txt.*"
                                + "Durable Before Answered[^\n]*\nLinearizable Reads is broken, as in the check Uses Effects.*");
    }

    private static ContractCheck keepsItsLaws(ProtocolContract<?, ?, ?> contract) {
        return contract.checks().stream()
                .filter(check -> check.name().equals("Keeps Its Laws"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aKeptPromiseSaysWhatWasTried() {
        Verdict verdict = keepsItsLaws(
                        new ProtocolContract<>(RIGHT).withSchedules(30).withOptions(RIGHT.defaults()))
                .verdict();

        assertThat(verdict.status()).isEqualTo(Verdict.Status.HELD);
        assertThat(verdict.detail())
                .matches("kept; checked 30 schedules of 800 events, with [1-9][0-9,]* acknowledged writes \\(group"
                        + " sizes: 1, 3, 4, 5\\), and 30 schedules with changes of leaders, 30 guided schedules,"
                        + " 6 schedules under stress");
        assertThatThrownBy(() -> new ProtocolContract<>(RIGHT).withSchedules(0))
                .hasMessage("schedules must be at least 1, not 0");
    }

    @Test
    void aMistakeThatFewSchedulesMissIsFoundByDefault() {
        int[] groups = {0};
        CopiesProvider rarelyWrong = running(right -> ++groups[0] > 200 ? new Copies(Mistake.READS_ANYWHERE) : right);

        assertThat(keepsItsLaws(new ProtocolContract<>(rarelyWrong).withSchedules(12))
                        .problem())
                .isEmpty();
        assertThat(keepsItsLaws(new ProtocolContract<>(rarelyWrong)).problem())
                .hasValueSatisfying(problem -> assertThat(problem).contains("Linearizable Reads"));
    }

    @Test
    void aProtocolThatDoesNothingKeepsNoPromiseAboutItsWork() {
        ProtocolContract<?, ?, ?> contract =
                new ProtocolContract<>(steps((state, input, effects) -> state)).withSchedules(12);

        assertThat(contract.checks())
                .filteredOn(check -> check.problem().isEmpty())
                .extracting(ContractCheck::name)
                .containsExactly("Describes Itself", "Refuses Bad Options");
        assertThat(keepsItsLaws(contract).verdict().status()).isEqualTo(Verdict.Status.UNDECIDED);
        assertThatThrownBy(keepsItsLaws(contract)::run)
                .hasMessageContaining("not checked: no group acknowledged a write");
    }

    @Test
    void runningPrintsWhatWasTried() {
        PrintStream usual = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            keepsItsLaws(new ProtocolContract<>(RIGHT).withSchedules(4)).run();
        } finally {
            System.setOut(usual);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("Keeps Its Laws: kept; checked 4 schedules");
    }

    private static Protocol<State, CopiesMessage> right() {
        return new Copies(Mistake.NONE);
    }

    private static CopiesProvider running(UnaryOperator<Protocol<State, CopiesMessage>> around) {
        return new CopiesProvider() {
            @Override
            public Protocol<State, CopiesMessage> create(Options options) {
                return around.apply(right());
            }
        };
    }

    /** What happens when a node starts, instead. */
    @FunctionalInterface
    private interface Starting {
        State start(Start start, Effects<CopiesMessage> effects);
    }

    /** What happens at each step, instead. */
    @FunctionalInterface
    private interface Stepping {
        State step(State state, Input<CopiesMessage> input, Effects<CopiesMessage> effects);
    }

    private record Changed(Starting starting, Stepping stepping) implements Protocol<State, CopiesMessage> {
        @Override
        public State start(Start start, Effects<CopiesMessage> effects) {
            return starting.start(start, effects);
        }

        @Override
        public State step(State state, Input<CopiesMessage> input, Effects<CopiesMessage> effects) {
            return stepping.step(state, input, effects);
        }
    }

    private static CopiesProvider starts(Starting starting) {
        return running(right -> new Changed(starting, right::step));
    }

    private static CopiesProvider steps(Stepping stepping) {
        return running(right -> new Changed(right::start, stepping));
    }

    private static Start withJournal(Start start, List<JournalRecord> journal) {
        return new Start(start.self(), start.members(), journal, Start.Condition.INTACT);
    }

    private static boolean isOperators(Input<CopiesMessage> input) {
        return input instanceof Input.Request<CopiesMessage>(ClientRequest request)
                && request.command() instanceof Administration;
    }

    private record Other() implements JournalRecord {
        @Override
        public int bytes() {
            return 1;
        }
    }

    /** Counts steps in the protocol instance, and skips every tenth. */
    private static final class RemembersSteps implements Protocol<State, CopiesMessage> {
        private final Protocol<State, CopiesMessage> right;
        private int steps;

        RemembersSteps(Protocol<State, CopiesMessage> right) {
            this.right = right;
        }

        @Override
        public State start(Start start, Effects<CopiesMessage> effects) {
            return right.start(start, effects);
        }

        @Override
        public State step(State state, Input<CopiesMessage> input, Effects<CopiesMessage> effects) {
            steps++;
            return steps % 10 == 0 ? state : right.step(state, input, effects);
        }
    }

    /** Treats a repeated request as a new one. */
    private static final class RenamesRequests implements Protocol<State, CopiesMessage> {
        private final Protocol<State, CopiesMessage> right;
        private long session = 1L << 40;

        RenamesRequests(Protocol<State, CopiesMessage> right) {
            this.right = right;
        }

        @Override
        public State start(Start start, Effects<CopiesMessage> effects) {
            return right.start(start, effects);
        }

        @Override
        public State step(State state, Input<CopiesMessage> input, Effects<CopiesMessage> effects) {
            session++;
            return input instanceof Input.Request<CopiesMessage>(ClientRequest request)
                    ? right.step(
                            state,
                            new Input.Request<>(new ClientRequest(new RequestId(session, 1), request.command())),
                            effects)
                    : right.step(state, input, effects);
        }
    }

    /** Offers the toy with an option that is not checked. */
    private static final class Unchecked implements ProtocolProvider<State, CopiesMessage, Unchecked.Anything> {
        record Anything(int share) {}

        @Override
        public String name() {
            return "unchecked";
        }

        @Override
        public String summary() {
            return "A toy";
        }

        @Override
        public Anything defaults() {
            return new Anything(1);
        }

        @Override
        public Protocol<State, CopiesMessage> create(Anything options) {
            return new Copies(Mistake.NONE, new CopiesProvider.Options(Duration.ofMillis(10 / options.share())));
        }

        @Override
        public List<Invariant<State>> invariants() {
            return List.of();
        }
    }

    /** A state that can change. */
    private static final class Box {
        private final State state;
        private int uses;

        Box(State state) {
            this.state = state;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Box box && box.state.equals(state) && box.uses == uses;
        }

        @Override
        public int hashCode() {
            return 31 * state.hashCode() + uses;
        }
    }

    private static final class Changing implements ProtocolProvider<Box, CopiesMessage, CopiesProvider.Options> {
        @Override
        public String name() {
            return "changing";
        }

        @Override
        public String summary() {
            return "A toy";
        }

        @Override
        public CopiesProvider.Options defaults() {
            return CopiesProvider.DEFAULTS;
        }

        @Override
        public Protocol<Box, CopiesMessage> create(CopiesProvider.Options options) {
            return new Protocol<>() {
                @Override
                public Box start(Start start, Effects<CopiesMessage> effects) {
                    return new Box(right().start(start, effects));
                }

                @Override
                public Box step(Box box, Input<CopiesMessage> input, Effects<CopiesMessage> effects) {
                    box.uses++;
                    return new Box(right().step(box.state, input, effects));
                }
            };
        }

        @Override
        public List<Invariant<Box>> invariants() {
            return List.of();
        }
    }
}
