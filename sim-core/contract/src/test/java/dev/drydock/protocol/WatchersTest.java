package dev.drydock.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.testing.WatchAudit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that an invariant gets the steps that it watches, and that the audit finds one that watches too little. */
class WatchersTest {
    private static final NodeId NODE = new NodeId(1);
    private static final int TERM = 1;
    private static final int INDEX = 2;

    private record Log(int index) {}

    private record State(int term, Log log) {}

    /** Says that the index never decreases, and remembers the highest. */
    private static final class Ascending implements Invariant<State> {
        private final Optional<WatchedParts<State>> watch;
        private int highest;

        Ascending(Optional<WatchedParts<State>> watch) {
            this.watch = watch;
        }

        @Override
        public String name() {
            return "Ascending";
        }

        @Override
        public Optional<WatchedParts<State>> watches() {
            return watch;
        }

        @Override
        public Optional<String> started(NodeId node, State state) {
            return stepped(node, state, state);
        }

        @Override
        public Optional<String> stepped(NodeId node, State before, State after) {
            highest = Math.max(highest, after.log().index());
            return after.log().index() < highest ? Optional.of("went back") : Optional.empty();
        }
    }

    private int comparisons;
    private final WatchedParts.Parts<State> parts = (before, after) -> {
        comparisons++;
        return (before.term() == after.term() ? 0 : TERM) | (before.log().equals(after.log()) ? 0 : INDEX);
    };

    private static State state(int term, int index) {
        return new State(term, new Log(index));
    }

    private Ascending watching(int bits) {
        return new Ascending(Optional.of(new WatchedParts<>(parts, bits)));
    }

    @Test
    void aStepGoesToThoseThatWatchItAndToThoseThatNameNothing() {
        List<Integer> broken = new ArrayList<>();
        Watchers<State> watchers = new Watchers<>(
                List.of(watching(TERM), new Ascending(Optional.empty()), watching(INDEX), watching(TERM | INDEX)),
                (place, node, sentence) -> broken.add(place));
        watchers.started(NODE, state(1, 5));
        watchers.stepped(NODE, state(1, 5), state(1, 4));
        assertThat(broken).containsExactly(1, 2, 3);
        assertThat(comparisons).isEqualTo(1);
        watchers.stepped(NODE, state(1, 4), state(1, 4));
        assertThat(broken).containsExactly(1, 2, 3, 1);
    }

    @Test
    void anyNumberOfInvariantsAreCalledInTheirOrder() {
        List<Invariant<State>> laws = new ArrayList<>();
        List<Integer> watchingTheIndex = new ArrayList<>();
        for (int place = 0; place < 70; place++) {
            laws.add(
                    place == 40
                            ? new Ascending(Optional.of(new WatchedParts<>((one, next) -> 0, INDEX)))
                            : watching(INDEX));
            watchingTheIndex.addAll(place == 40 ? List.of() : List.of(place));
        }
        List<Integer> broken = new ArrayList<>();
        Watchers<State> watchers = new Watchers<>(laws, (place, node, sentence) -> !broken.add(place));
        watchers.started(NODE, state(1, 5));
        watchers.stepped(NODE, state(1, 5), state(1, 4));
        watchers.stepped(NODE, state(1, 4), state(1, 3));
        assertThat(broken).isEqualTo(watchingTheIndex);
    }

    @Test
    void theListenerMayEndTheChecksOfAnInvariant() {
        List<Integer> broken = new ArrayList<>();
        Watchers<State> watchers = new Watchers<>(
                List.of(watching(INDEX), watching(INDEX)), (place, node, sentence) -> broken.add(place) && place == 1);
        watchers.started(NODE, state(1, 5));
        watchers.stepped(NODE, state(1, 5), state(1, 4));
        watchers.stepped(NODE, state(1, 4), state(1, 3));
        watchers.started(NODE, state(1, 2));
        assertThat(broken).containsExactly(0, 1, 1, 1);
    }

    @Test
    void watchingNothingIsRefused() {
        assertThatThrownBy(() -> watching(0)).hasMessageContaining("at least one part");
    }

    @Test
    void theAuditFindsALawThatWatchesTooLittle() {
        assertThatThrownBy(() -> audit(TERM).step(state(2, 5), state(2, 6)))
                .hasMessageContaining("does not watch a step, but remembers it");
        assertThatThrownBy(() -> audit(TERM).probe(state(2, 5), state(1, 4)))
                .hasMessageContaining("does not watch a change of state.log, but finds: went back");
        audit(INDEX).probe(state(2, 5), state(1, 4));
        assertThat(audit(INDEX).step(state(2, 5), state(2, 4))).contains("went back");
    }

    private WatchAudit<State> audit(int bits) {
        Ascending law = watching(bits);
        assertThat(law.started(NODE, state(2, 5))).isEmpty();
        return new WatchAudit<>(
                law, law.watches().orElseThrow()::sees, (before, after) -> law.stepped(NODE, before, after));
    }
}
