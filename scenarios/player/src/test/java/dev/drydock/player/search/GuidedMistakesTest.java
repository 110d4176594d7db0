package dev.drydock.player.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.schedule.Failure;
import dev.drydock.check.schedule.guided.GuidedSearch;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.player.own.GroupOptions;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.SeededMistake;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Guided schedules find every seeded mistake that breaks safety, and nothing in the correct protocols. Of a mistake's
 * script they get only the group: its size, spares and options.
 */
class GuidedMistakesTest {
    /** These take thousands of schedules. */
    private static final Set<String> RARE = Set.of(
            "snapshot-drops-vote",
            "ignores-clock-error",
            "transfers-blindly",
            "changes-members-at-once",
            "learner-confirms-reads");

    record Case(String protocol, Limits limits, List<String> options) {
        static Case of(String protocol, String mistake) {
            String script;
            try {
                script = Files.readString(Path.of("src/test/resources/seeded-mistakes", protocol, mistake + ".txt"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            String group = script.lines()
                    .filter(line -> line.startsWith("$ group"))
                    .findFirst()
                    .orElseThrow();
            List<String> words =
                    List.of(group.replace("snapshotEvery=2", "snapshotEvery=1").split(" "));
            int spares = (int) script.lines().filter("$ spare"::equals).count();
            return new Case(
                    protocol,
                    Limits.of(Integer.parseInt(words.get(2))).withSpares(spares),
                    words.subList(3, words.size()));
        }

        boolean isRare() {
            return RARE.contains(options.getLast().replace("mistake=", ""));
        }

        Case corrected() {
            return new Case(protocol, limits, options.subList(0, options.size() - 1));
        }

        GuidedSearch<?, ?, ?> search() {
            return search(GroupOptions.read(Protocols.builtIn().byName().get(protocol), limits.members(), options));
        }

        private <S, M extends Message, O extends Record> GuidedSearch<S, M, O> search(ProtocolSpec<S, M, O> spec) {
            return new GuidedSearch<>(spec.provider(), spec.options(), limits, 1);
        }
    }

    private static Stream<Case> all() {
        return Protocols.builtIn().byName().values().stream()
                .flatMap(provider -> provider.mistakes().stream()
                        .filter(mistake -> !mistake.breaks().equals(SeededMistake.PROGRESS))
                        .map(mistake -> Case.of(provider.name(), mistake.name())));
    }

    static Stream<Case> common() {
        return all().filter(each -> !each.isRare());
    }

    static List<Case> rare() {
        return FixedSeeds.ofLongSearch(all().filter(Case::isRare).toList());
    }

    static Stream<Case> correct() {
        return all().map(Case::corrected).distinct();
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("common")
    void findsAMistake(Case mistake) {
        assertThat(mistake.search().run(100_000)).get().matches(failure -> !failure.isException());
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("rare")
    void findsARareMistake(Case mistake) {
        findsAMistake(mistake);
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("correct")
    void findsNothingInACorrectProtocol(Case correct) {
        GuidedSearch<?, ?, ?> search = correct.search();
        assertThat(search.run(200)).isEmpty();
        assertThat(search.coverage().acknowledgedWrites()).isPositive();
        assertThat(search.coverage().halts()).isZero();
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("correct")
    void norInManyMoreSchedules(Case correct) {
        assertThat(correct.search().run(FixedSeeds.ofLongSearch(25_000))).isEmpty();
    }

    @Test
    void theOrderOfTasksChangesNothing() {
        Case mistake = Case.of("raft", "answers-before-durable");
        Optional<Failure> found = mistake.search().run(1_000);
        assertThat(mistake.search()
                        .run(
                                1_000,
                                tried -> false,
                                tasks -> tasks.reversed().parallelStream().forEach(Runnable::run)))
                .isPresent()
                .isEqualTo(found);
    }
}
