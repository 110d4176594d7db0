package dev.drydock.player.own;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.FaultyProtocol;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.player.tape.Tape;
import dev.drydock.protocol.Effect;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.RecordedEffects;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.cluster.ProtocolSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Goal: every seeded mistake breaks what it says, and the nodes admit it wherever it changes what they do. Method: each
 * has a script, which is played with and without it; random schedules then compare its steps with the correct ones.
 */
class MistakeScriptsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final Path SCRIPTS = Path.of("src/test/resources/seeded-mistakes");
    private static final String ADMISSION = "by mistake";

    static Stream<Arguments> mistakes() {
        return PROTOCOLS.byName().values().stream()
                .flatMap(provider -> provider.mistakes().stream()
                        .map(mistake -> Arguments.of(provider.name(), Named.of(mistake.name(), mistake))));
    }

    private static String script(String protocol, SeededMistake<?, ?, ?> mistake) throws IOException {
        Path file = SCRIPTS.resolve(protocol).resolve(mistake.name() + ".txt");
        assertThat(file).as("every mistake needs a script that shows it").exists();
        return Files.readString(file);
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("mistakes")
    void itsScriptDoesHarmOnlyWithTheMistake(String protocol, SeededMistake<?, ?, ?> mistake) throws IOException {
        String script = script(protocol, mistake);
        OwnPlay wrong = OwnPlay.open(PROTOCOLS, script);
        OwnPlay right = OwnPlay.open(PROTOCOLS, script.replace(" mistake=" + mistake.name(), ""));
        assertThat(right.group().violations()).isEmpty();
        if (mistake.breaks().equals(SeededMistake.PROGRESS)) {
            assertThat(wrong.group().violations()).isEmpty();
            assertThat(wrong.group().acknowledged()).isLessThan(right.group().acknowledged());
        } else {
            assertThat(wrong.tape().violations()).map(Tape.Violation::law).contains(mistake.breaks());
        }
        assertThat(reasons(right.tape(), right.protocol())).noneMatch(reason -> reason.contains(ADMISSION));
        assertThat(reasons(wrong.tape(), wrong.protocol()))
                .anyMatch(reason -> reason.matches(".*by mistake.*; the rule is that .* \\(.*(§|Figure).*\\)"))
                .noneMatch(reason -> reason.contains("cannot handle"));
    }

    /** Repeats all steps with the protocol of the play, as the player does, and returns their explanations. */
    @SuppressWarnings("unchecked") // The tape holds inputs of this protocol.
    private static <S, M extends Message> List<String> reasons(Tape tape, ProtocolSpec<S, M, ?> spec) {
        Protocol<S, M> protocol = spec.create();
        Map<Integer, S> states = new TreeMap<>();
        List<String> reasons = new ArrayList<>();
        for (int step = 0; step < tape.count(); step++) {
            Effects<M> effects = listening(new RecordedEffects<>(), reasons);
            int node = tape.node(step);
            if (tape.content(step) instanceof Start start) {
                states.put(node, protocol.start(start, effects));
            } else if (tape.content(step) instanceof Input<?> input) {
                states.put(node, protocol.step(states.get(node), (Input<M>) input, effects));
            }
        }
        return reasons;
    }

    private static <M extends Message> Effects<M> listening(Effects<M> effects, List<String> reasons) {
        return new ForwardingEffects<>(effects) {
            @Override
            public void explain(Supplier<String> sentence) {
                reasons.add(sentence.get());
            }
        };
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("mistakes")
    void aStepThatDiffersFromTheCorrectOneSaysSo(String protocol, SeededMistake<?, ?, ?> mistake) throws IOException {
        OwnPlay play = OwnPlay.open(PROTOCOLS, script(protocol, mistake));
        Odds odds = Odds.STANDARD.withCrashes(6, 30).withJumpingClocks(3);
        for (TimerName timer : play.group().words().timers()) {
            odds = odds.withTimer(timer, 10);
        }
        compare(play.protocol(), play.protocol().provider().administrable() ? odds.withAdministration(5) : odds);
    }

    @SuppressWarnings("unchecked") // The correct provider has the types of the mistaken one.
    private static <S, M extends Message, O extends Record> void compare(ProtocolSpec<S, M, O> spec, Odds odds) {
        var provider = (ProtocolProvider<S, M, O>)
                PROTOCOLS.byName().get(spec.provider().name());
        Protocol<S, M> correct = provider.create(spec.options());
        Protocol<S, M> mistaken = spec.create();
        Protocol<S, M> compared = FaultyProtocol.withSteps(mistaken, (state, input, effects) -> {
            RecordedEffects<M> recorded = new RecordedEffects<>();
            List<String> reasons = new ArrayList<>();
            S next = mistaken.step(state, input, listening(recorded, reasons));
            String text = String.join("\n", reasons);
            assertThat(text).doesNotContain(String.valueOf(Long.MAX_VALUE), " -1");
            if (!text.contains(ADMISSION) && !text.contains("cannot handle")) {
                Set<Effect<M>> done = visible(recorded);
                assertThat(next).as(text).isEqualTo(correct.step(state, input, recorded));
                assertThat(done).as(text).isEqualTo(visible(recorded));
            }
            return mistaken.step(state, input, effects);
        });
        for (int seed = 0; seed < 2; seed++) {
            new RandomSchedule(new Group<>(3, compared, List.of(), new OwnWords<>(provider, 0)), odds, seed).run(400);
        }
    }

    /** Leaves out the order of effects and waiting for the disk, which matter only if a message follows. */
    private static <M extends Message> Set<Effect<M>> visible(RecordedEffects<M> recorded) {
        return recorded.take().stream()
                .filter(effect -> !(effect instanceof Effect.AwaitPersisted))
                .collect(Collectors.toSet());
    }

    @Test
    void aRepeatedRequestIsReportedInWords() {
        OwnPlay play = OwnPlay.open(
                PROTOCOLS,
                "$ protocol raft\n$ group 1 mistake=applies-duplicates\n$ start\n$ timeout n1 election\n$ write n1 x\n");
        assertThat(play.perform("again n1 1")).contains("  n1 answers write 1.1: done");
        assertThat(play.group().violations())
                .containsExactly("Exactly Once: n1 applied x 2 times, but only 1 request asked for it");
    }

    @Test
    void twoClientsAndAPreparedLogMayWriteTheSame() {
        OwnPlay play = OwnPlay.open(
                PROTOCOLS,
                "$ protocol raft\n$ group 1\n$ log n1 1:x=a\n$ start\n$ timeout n1 election\n$ write n1 x=a\n$ write n1 x=a\n$ again n1 1\n");
        assertThat(play.group().acknowledged()).isEqualTo(2);
        assertThat(play.group().violations()).isEmpty();
    }

    @Test
    void votersAlsoMakeTheirMistakeInPreVotes() {
        OwnPlay play = OwnPlay.open(
                PROTOCOLS,
                "$ protocol raft\n$ group 3 mistake=votes-for-stale-logs\n$ log n2 1\n$ term n1 1\n$ start\n$ timeout n1 election\n$ deliver n1 n2\n");
        assertThat(reasons(play.tape(), play.protocol()).getLast())
                .startsWith(
                        "would vote for n1 in term 2 by mistake: its log ends at 1 of term 1, and n1's is empty; the rule");
    }

    @Test
    void nodesClaimNothingThatTheMistakeHasMadeUntrue() throws IOException {
        assertThat(reasonsAfter("synod/forgets-promise", ""))
                .contains("as far as it remembers, it has promised no ballot above 1.1");
        assertThat(reasonsAfter("synod/forgets-accepted", "")).contains("report nothing that they have accepted");
        assertThat(reasonsAfter("multi-paxos/takes-first-value", "")).contains("the first value that was reported");
        assertThat(reasonsAfter("raft/votes-twice", "$ deliver\n")).contains("a term must have only one leader");
        assertThat(reasonsAfter("raft/skips-log-check", "$ write n1 x\n$ deliver\n"))
                .contains("have the same term at entry 3");
    }

    private static String reasonsAfter(String name, String more) throws IOException {
        OwnPlay play = OwnPlay.open(PROTOCOLS, Files.readString(SCRIPTS.resolve(name + ".txt")) + more);
        return String.join("\n", reasons(play.tape(), play.protocol()));
    }

    @Test
    void aWrongNameIsRefusedWithTheRightOnes() {
        assertRefused("mistake=votes-twise", "raft has no mistake 'votes-twise'; did you mean 'votes-twice'?");
        assertRefused("mistake=banana", "expected votes-twice, votes-for-stale-logs, ");
        assertRefused("mistake", "mistake= must be followed by a name: votes-twice, ");
        assertRefused("mistake=votes-twice mistake=forgets-vote", "a group can make only one mistake, not 2");
    }

    private static void assertRefused(String options, String message) {
        assertThatThrownBy(() -> OwnPlay.open(PROTOCOLS, "$ protocol raft\n$ group 3 " + options + "\n"))
                .isInstanceOf(InputException.class)
                .hasMessageContaining(message);
    }
}
