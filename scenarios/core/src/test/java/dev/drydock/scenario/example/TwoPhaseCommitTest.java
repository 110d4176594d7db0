package dev.drydock.scenario.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.check.explore.Exploration;
import dev.drydock.check.explore.Explorer;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import dev.drydock.protocol.SearchBounds.Switch;
import dev.drydock.record.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search counts what TLC and Stateright count, and what a plain search of the TLA+ module's actions counts. */
class TwoPhaseCommitTest {
    private static final TwoPhaseCommitProvider EXAMPLE = new TwoPhaseCommitProvider();

    private static Exploration search(int members, boolean fold) {
        return Explorer.of(EXAMPLE)
                .with(EXAMPLE.searchBounds().with(Bound.MEMBERS, members).with(Switch.FOLD, fold))
                .run();
    }

    @ParameterizedTest
    @CsvSource({"3, 288", "5, 8832"})
    void hasThePublishedNumberOfStates(int members, long states) {
        Exploration result = search(members, false);
        assertThat(result.progress().states()).isEqualTo(states);
        assertThat(result.status()).isEqualTo(Verdict.Status.HELD);
        assertThat(result.goals())
                .extracting(goal -> goal.way().orElseThrow().steps())
                .containsExactly(3 * members + 1, members);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 5})
    void foldingLeavesOneStateOfEachOrbit(int members) {
        Set<String> states = module(members);
        Set<String> orbits = new HashSet<>();
        for (String state : states) {
            // n1 has the transaction manager, so only the others are interchangeable.
            List<String> parts = Arrays.asList(state.split(" "));
            Collections.sort(parts.subList(2, parts.size()));
            orbits.add(String.join(" ", parts));
        }
        assertThat(search(members, false).progress().states()).isEqualTo(states.size());
        assertThat(search(members, true).progress().states()).isEqualTo(orbits.size());
    }

    @Test
    void aMissingVoteIsFoundWithAMessageThatArrivesOnce() {
        Exploration result =
                Explorer.of(EXAMPLE.mistakes().getFirst().in(EXAMPLE)).run();
        assertThat(result.violations().getFirst().failure().commands())
                .containsExactly(
                        "start",
                        "timeout n1 prepare",
                        "deliver-one n1 n1",
                        "timeout n2 prepare",
                        "deliver-one n2 n1",
                        "timeout n1 commit",
                        "deliver-one n1 n1",
                        "timeout n3 give-up");
    }

    @Test
    void staysConsistentWithAnyNumberOfCrashes() {
        SearchBounds bounds = EXAMPLE.searchBounds().with(Bound.MEMBERS, 2).with(Bound.CRASHES, SearchBounds.ANY);
        assertThat(Explorer.of(EXAMPLE).with(bounds).run().status()).isEqualTo(Verdict.Status.HELD);
    }

    /**
     * Returns the states of the module. The first word is the manager's state, which implies its messages; each further
     * one has a resource manager's state, whether it has sent Prepared, and whether the manager has received that.
     */
    private static Set<String> module(int members) {
        Set<String> seen = new HashSet<>(List.of("i" + " w--".repeat(members)));
        Deque<String> open = new ArrayDeque<>(seen);
        while (!open.isEmpty()) {
            String state = open.remove();
            char manager = state.charAt(0);
            List<String> next = new ArrayList<>();
            if (manager == 'i') {
                next.add(with(state, 0, "a"));
                next.add(state.matches("i( .sr)*") ? with(state, 0, "c") : state);
            }
            for (int at = 2; at < state.length(); at += 4) {
                if (state.charAt(at) == 'w') {
                    next.addAll(List.of(with(state, at, "ps"), with(state, at, "a")));
                }
                if (manager != 'i') {
                    next.add(with(state, at, "" + manager));
                } else if (state.charAt(at + 1) == 's') {
                    next.add(with(state, at + 2, "r"));
                }
            }
            next.stream().filter(seen::add).forEach(open::add);
        }
        return seen;
    }

    private static String with(String state, int at, String part) {
        return state.substring(0, at) + part + state.substring(at + part.length());
    }
}
