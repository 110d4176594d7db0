package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Copies.Mistake;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: a reduced failure is a script from which no command can be left out. Method: random schedules of the toy protocol
 * with each of its mistakes; the printed script is run with each command missing in turn.
 */
class ReducerTest {
    @TempDir
    Path folder;

    @Test
    @Tag("simulation")
    void noCommandOfThePrintedScriptCanBeLeftOut() {
        for (Mistake mistake : Mistake.values()) {
            if (mistake != Mistake.NONE) {
                assertThat(failures(mistake, 3).limit(4)).hasSize(4).allSatisfy(found -> assertMinimal(found, mistake));
            }
        }
    }

    private static void assertMinimal(Failure found, Mistake mistake) {
        Reduction reduction = reduce(found, mistake, Reducer.BUDGET);
        List<String> script = script(reduction.failure(), mistake);
        assertThat(reduction.minimal()).isTrue();
        assertThat(firstViolation(script)).contains(reduction.failure().violation());
        int first = script.indexOf("$ protocol copies") + 2;
        for (int place = first; place < first + reduction.failure().events().size(); place++) {
            List<String> fewer = new ArrayList<>(script);
            fewer.remove(place);
            assertThat(firstViolation(fewer)
                            .map(text -> text.substring(0, text.indexOf(':')))
                            .filter(law -> law.equals(found.law()) || !reduction.nearOtherLaws()))
                    .as("without line %d of %s", place + 1, script)
                    .isEmpty();
        }
    }

    @Test
    void aReducerThatIsToldToStopEndsAsOneWithoutBudget() {
        Mistake mistake = Mistake.READS_ANYWHERE;
        Failure found = failures(mistake, 3).findFirst().orElseThrow();

        Reduction stopped = new Reducer((members, spares) -> CopiesWords.group(members, mistake), found.law())
                .until(() -> true)
                .reduce(found.members(), 0, found.events());

        assertThat(stopped.minimal()).isFalse();
        assertThat(stopped).isEqualTo(reduce(found, mistake, 0));
    }

    @Test
    void dropsNodesSlowDisksAndLongValues() {
        Failure found = failures(Mistake.READS_ANYWHERE, 5).findFirst().orElseThrow();

        Reduction reduction = reduce(found, Mistake.READS_ANYWHERE, Reducer.BUDGET);

        assertThat(reduction.failure().members()).isLessThanOrEqualTo(3);
        assertThat(reduction.failure().commands())
                .contains("write n1 a")
                .noneMatch(command -> command.matches("slow-disks|sync .*|.*#.*"))
                .hasSizeLessThanOrEqualTo(6);
        assertThat(reduction.claim()).isEqualTo("Every step is needed: leave one out, and the script passes.");
        assertThat(reduce(found, Mistake.READS_ANYWHERE, Reducer.BUDGET)).isEqualTo(reduction);
    }

    @Test
    void keepsTheSizeIfTheProtocolRefusesOthers() {
        Failure found = failures(Mistake.READS_ANYWHERE, 5).findFirst().orElseThrow();
        Reducer.Groups onlyFive = (members, spares) -> {
            if (members != 5) {
                throw new IllegalArgumentException("a group must have 5 members");
            }
            return CopiesWords.group(members, Mistake.READS_ANYWHERE);
        };

        assertThat(new Reducer(onlyFive, found.law())
                        .reduce(5, 0, found.events())
                        .failure()
                        .members())
                .isEqualTo(5);
    }

    @Test
    void claimsNothingIfTheBudgetRunsOut() {
        Failure found = failures(Mistake.TRUSTING, 3).findFirst().orElseThrow();

        Reduction reduction =
                reduce(found, Mistake.TRUSTING, 3L * found.events().size());

        assertThat(reduction.minimal()).isFalse();
        assertThat(reduction.claim()).startsWith("The counterexample is shortened but not minimal");
        assertThat(reduction.work()).isLessThanOrEqualTo(5L * found.events().size());
        assertThat(firstViolation(script(reduction.failure(), Mistake.TRUSTING)))
                .contains(reduction.failure().violation());
    }

    private record Numbered(int number) implements Message {
        @Override
        public int bytes() {
            return 4;
        }
    }

    /** n1 sends 1, 2 and 3 to n2, which throws an exception once it has received them in this order. */
    private static final class Counting implements Protocol<Integer, Numbered> {
        @Override
        public Integer start(Start start, Effects<Numbered> effects) {
            for (int number = 1; number <= 3 && start.self().number() == 1; number++) {
                effects.send(new NodeId(2), new Numbered(number));
            }
            return 0;
        }

        @Override
        public Integer step(Integer count, Input<Numbered> input, Effects<Numbered> effects) {
            if (!(input instanceof Input.Receive<Numbered> got) || got.message().number() != count + 1) {
                return count;
            } else if (count == 2) {
                throw new IllegalStateException("three");
            }
            return count + 1;
        }
    }

    private static List<String> reducedCounting(Event... events) {
        return new Reducer(
                        (members, spares) ->
                                PlainGroups.open(2, 0, new Counting(), List.of(), ClientStyle.LOG_OF_WORDS),
                        "IllegalStateException")
                .reduce(2, 0, List.of(events))
                .failure()
                .commands();
    }

    private static Event delivery(int which) {
        return new Action.OneMessage(Action.Fate.DELIVER, 1, 2, which);
    }

    @Test
    void theOriginalOfAMessageTakesThePlaceOfItsCopy() {
        Event copy = new Action.OneMessage(Action.Fate.DUPLICATE, 1, 2, 1);

        assertThat(reducedCounting(new Action.StartAll(), copy, delivery(4), delivery(2), delivery(2)))
                .containsExactly("start", "deliver-one n1 n2", "deliver-one n1 n2", "deliver-one n1 n2");
    }

    @Test
    void keepsTheChannelsThatASearchHasChosen() {
        Event ordered = new Event.UseChannels(new Channels(true, false, false, false));

        assertThat(reducedCounting(ordered, new Action.StartAll(), delivery(1), delivery(1), delivery(1)))
                .startsWith("channels ordered");
    }

    @Test
    void numbersClientsAndNamesRepetitions() {
        ClientRequest write = new ClientRequest(new RequestId(20, 1), Word.write("a"));
        ClientRequest read = new ClientRequest(new RequestId(7, -1), Word.read());
        List<Event> events = List.of(new Action.Ask(1, write), new Action.Ask(2, read), new Action.Ask(3, read));

        assertThat(new Failure("One Order", "One Order: how", 3, 1, events).script("raft", List.of("preVote=false")))
                .containsExactly(
                        "# title: How raft breaks One Order",
                        "# regression: One Order",
                        "$ protocol raft",
                        "$ group 3 preVote=false",
                        "$ spare",
                        "$ write n1 a",
                        "$ read n2",
                        "$ again n3 2",
                        "# One Order: how",
                        "$ expect not broken");
    }

    @Test
    void aSavedScriptFailsUntilTheProtocolIsMended() throws IOException {
        Mistake mistake = Mistake.EARLY_COPIES;
        Failure failure = reduce(failures(mistake, 3).findFirst().orElseThrow(), mistake, Reducer.BUDGET)
                .failure();
        Path broken = Files.write(folder.resolve("broken.txt"), script(failure, mistake));
        Path mended = Files.write(folder.resolve("mended.txt"), script(failure, Mistake.NONE));

        assertThatThrownBy(() -> ScriptFile.verify(new CopiesWords(), broken))
                .hasMessageContaining("breaks " + failure.violation());
        ScriptFile.verify(new CopiesWords(), mended);
        assertThat(Script.run(new CopiesWords(), Files.readAllLines(mended))).contains("skipped");
    }

    @Test
    void aSavedScriptAboutProgressFailsIfTheGroupIsStuck() throws IOException {
        List<String> start = List.of("# regression: Progress", "$ group 3", "$ start", "$ expect progress");
        List<String> halted = new ArrayList<>(start);
        halted.addAll(3, List.of("$ write n1 a", "$ crash n1", "$ corrupt n1 0"));
        Path stuck = Files.write(folder.resolve("stuck.txt"), halted);

        ScriptFile.verify(new CopiesWords(), Files.write(folder.resolve("start.txt"), start));
        assertThatThrownBy(() -> ScriptFile.verify(new CopiesWords(), stuck))
                .hasMessageContaining("breaks Progress: " + FairEnding.NO_PROGRESS);
    }

    private static Stream<Failure> failures(Mistake mistake, int members) {
        return LongStream.rangeClosed(1, 5_000).boxed().flatMap(seed -> {
            Group<?, ?> group = CopiesWords.group(members, mistake);
            RandomSchedule schedule = new RandomSchedule(group, CopiesWords.ODDS, seed);
            Optional<String> law;
            try {
                schedule.run(1_000);
                law = group.breaches().stream().findFirst().map(Breach::law);
            } catch (RuntimeException thrown) {
                law = Optional.of(Reducer.lawOf(thrown));
            }
            return law.map(name -> new Failure(name, "", members, 0, List.<Event>copyOf(schedule.actions()))).stream();
        });
    }

    private static Reduction reduce(Failure found, Mistake mistake, long budget) {
        return new Reducer((members, spares) -> CopiesWords.group(members, mistake), found.law(), budget)
                .reduce(found.members(), 0, found.events());
    }

    private static List<String> script(Failure failure, Mistake mistake) {
        return failure.script("copies", List.of(Transcript.word(mistake.name())));
    }

    private static Optional<String> firstViolation(List<String> script) {
        try {
            return Script.run(new CopiesWords(), script)
                    .lines()
                    .dropWhile(line -> !line.equals("$ " + Failure.EXPECTATION))
                    .skip(1)
                    .findFirst();
        } catch (IllegalStateException thrown) {
            return Optional.of(Reducer.lawOf(thrown) + ": " + thrown.getMessage());
        }
    }
}
