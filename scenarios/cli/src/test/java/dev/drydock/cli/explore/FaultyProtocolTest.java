package dev.drydock.cli.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.guided.Limits;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Display;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.record.Verdict;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The answers about protocols that users write. */
class FaultyProtocolTest {
    public record None() {}

    private enum Manner {
        ANSWERS,
        SILENT,
        SILENT_LEADER
    }

    /** One node, whose state counts its writes. It answers no read. */
    private record Writer(int nodeThrowsAt, int lawThrowsAt, boolean hasDisplay, Manner manner)
            implements ProtocolProvider<Integer, Message, None>, Protocol<Integer, Message>, Invariant<Integer> {
        Writer(int nodeThrowsAt, int lawThrowsAt) {
            this(nodeThrowsAt, lawThrowsAt, true, Manner.ANSWERS);
        }

        @Override
        public Integer start(Start start, Effects<Message> effects) {
            if (manner == Manner.SILENT_LEADER) {
                effects.note(new Note.RoleChanged(Role.LEADER, 1));
            }
            return 0;
        }

        @Override
        public Integer step(Integer writes, Input<Message> input, Effects<Message> effects) {
            if (!(input instanceof Input.Request<Message>(ClientRequest request))
                    || request.command().readOnly()) {
                return writes;
            }
            if (manner == Manner.ANSWERS) {
                effects.applyAndReply(writes + 1L, request);
            } else {
                effects.apply(writes + 1L, request);
            }
            return checked(writes + 1, nodeThrowsAt);
        }

        private static int checked(int writes, int throwsAt) {
            if (writes == throwsAt) {
                throw new IllegalStateException("too many");
            }
            return writes;
        }

        @Override
        public Optional<String> started(NodeId node, Integer writes) {
            return Optional.empty();
        }

        @Override
        public Optional<String> stepped(NodeId node, Integer before, Integer after) {
            return checked(after, lawThrowsAt) < before ? Optional.of("it counts down") : Optional.empty();
        }

        @Override
        public String name() {
            return "writer";
        }

        @Override
        public String summary() {
            return "counts writes";
        }

        @Override
        public None defaults() {
            return new None();
        }

        @Override
        public Protocol<Integer, Message> create(None options) {
            return this;
        }

        @Override
        public List<Invariant<Integer>> invariants() {
            return List.of(this);
        }

        @Override
        public Display<Integer, Message> display() {
            return !hasDisplay
                    ? new Display<>() {}
                    : new Display<>() {
                        @Override
                        public StateView view(Integer writes, StateView.Window window) {
                            return StateView.of(List.of(new StateView.Fact("committed", writes.toString())));
                        }
                    };
        }
    }

    private static Subject<Integer, Message, None> subject(Writer writer) {
        return Subject.of(writer, List.of(), List.of(), SearchBounds.DEFAULTS.with(SearchBounds.Bound.MEMBERS, 1));
    }

    private static Watch watch() {
        return new Watch(new PrintWriter(new StringWriter()), true, null, new MemoryGauge(null));
    }

    private static String headline(Writer writer, String... goals) {
        return ExhaustiveAnswer.search(subject(writer), List.of(goals), 1, watch())
                .headline();
    }

    @Test
    void anExceptionIsBlamedOnWhoeverThrowsIt() {
        assertThat(headline(new Writer(2, -1))).startsWith("Failed: writer throws IllegalStateException after 2 steps");
        assertThat(headline(new Writer(-1, 2)))
                .startsWith("Failed: an invariant of writer throws IllegalStateException");
    }

    @Test
    void aFailureBeyondTheBoundsSaysSo() {
        assertThat(headline(new Writer(3, -1))).contains("after 3 steps", "it may exceed the bounds");
    }

    @Test
    void randomSchedulesWithoutAnAnsweredReadDoNotPass() {
        Answer answer =
                RandomAnswer.search(subject(new Writer(-1, -1)), new Limits(1, 0, Set.of()), 1, 64, false, 1, watch());
        assertThat(answer.status()).isEqualTo(Verdict.Status.UNDECIDED);
        assertThat(answer.headline()).startsWith("Not checked: no read was answered");
    }

    @Test
    void aStuckProtocolSaysWhichRequestsAre() {
        Answer answer = WidenedAnswer.search(
                subject(new Writer(-1, -1)), subject(new Writer(-1, -1)).widening(), Duration.ZERO, watch());
        assertThat(answer.headline()).startsWith("Failed: writer gets stuck on reads at the start");
        assertThat(answer.rows())
                .anyMatch(row -> row.text().startsWith("after the wait, n1 ")
                        && row.text().contains("no timer"));
    }

    @Test
    void aBrokenLawOfALogSaysThatNoClientHasSeenItYet() {
        SearchBounds crash = subject(new Writer(-1, -1)).bounds().with(SearchBounds.Bound.CRASHES, 1);
        Answer answer = ExhaustiveAnswer.search(
                Subject.of(new Writer(-1, -1), List.of(), List.of(), crash), List.of(), 1, watch());
        assertThat(answer.json().violation().orElseThrow().seenByClients()).contains(false);
        assertThat(answer.json().violation().orElseThrow().law()).isIn(Group.LOG_LAWS);
        assertThat(answer.rows().getLast().text())
                .as("it loses an acknowledged write, which no protocol may")
                .isEqualTo("no reply in this counterexample shows the fault, but reads can");
    }

    @Test
    void onlyAProtocolWithoutALeaderIsAskedWhetherItIsALog() {
        assertThat(clientsRow(Manner.SILENT)).endsWith("return false from replicatesLog()");
        assertThat(clientsRow(Manner.SILENT_LEADER))
                .isEqualTo("no reply in this counterexample shows the fault, but reads can");
    }

    private static String clientsRow(Manner manner) {
        SearchBounds bounds =
                SearchBounds.DEFAULTS.with(SearchBounds.Bound.MEMBERS, 2).with(SearchBounds.Switch.PROGRESS, false);
        Subject<?, ?, ?> subject = Subject.of(new Writer(-1, -1, true, manner), List.of(), List.of(), bounds);
        return ExhaustiveAnswer.search(subject, List.of(), 1, watch())
                .rows()
                .getLast()
                .text();
    }

    @Test
    void aGoalAboutALogIsRefusedIfTheProtocolShowsNone() {
        assertThatThrownBy(() -> headline(new Writer(-1, -1, false, Manner.ANSWERS), "n1 has w1"))
                .hasMessageContaining("this protocol shows none");
    }

    @Test
    void aGoalCanNameAWriteOrAFactByTheSameWord() {
        assertThat(headline(new Writer(-1, -1), "n1 committed >= 2")).startsWith("Passed");
        assertThat(headline(new Writer(-1, -1), "n1 committed w1")).contains("'n1 committed w1' is not reached");
    }
}
