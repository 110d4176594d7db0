package dev.drydock.check.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Start;
import dev.drydock.record.TimelineEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: a witness sees everything that happens in a group, in the order in which the simulator reports it. */
class WatchedGroupTest {

    /** Writes everything down, with the time in milliseconds. */
    private static final class Minutes implements Witness {
        private final List<String> lines = new ArrayList<>();

        private void add(long now, String what) {
            assertThat(now % 1_000_000).isZero();
            lines.add(now / 1_000_000 + " " + what);
        }

        private static String text(Object message) {
            return switch (message) {
                case ClientRequest request -> Transcript.of(request.id());
                case ClientReply reply -> Transcript.of(reply.request()) + " " + Transcript.of(reply.reply());
                default -> message.getClass().getSimpleName();
            };
        }

        @Override
        public void started(long now, Start start, Object state) {
            add(now, start.self() + " started with " + start.journal().size());
        }

        @Override
        public void stepped(long now, NodeId node, Input<?> input, Object state) {
            add(now, node + " stepped " + input.getClass().getSimpleName());
        }

        @Override
        public void released(long now, NodeId node, long records) {
            add(now, node + " released " + records);
        }

        @Override
        public void became(long now, NodeId node, TimelineEvent.Kind kind, String why) {
            add(now, node + " became " + kind + why);
        }

        @Override
        public void noted(long now, NodeId node, Note note) {
            add(now, node + " " + Transcript.of(note));
        }

        @Override
        public void applied(long now, NodeId node, long index, ClientRequest request) {
            add(now, node + " applied " + index);
        }

        @Override
        public void broken(long now, String law, String how) {
            add(now, "broken " + law + ", " + how);
        }

        @Override
        public void sent(long now, int from, int to, Object message) {
            add(now, from + " -> " + to + " " + text(message));
        }

        @Override
        public void duplicated(long now, int from, int to, Object message) {
            add(now, from + " => " + to + " " + text(message));
        }

        @Override
        public void lost(long now, int from, int to, Object message) {
            add(now, from + " -x " + to + " " + text(message));
        }

        @Override
        public void answered(long now, int from, Object message) {
            add(now, from + " answered " + text(message));
        }

        List<String> take() {
            List<String> taken = List.copyOf(lines);
            lines.clear();
            return taken;
        }
    }

    private final Minutes minutes = new Minutes();

    private Group<Copies.State, Copies.CopiesMessage> group(int members, Copies.Mistake mistake) {
        Group<Copies.State, Copies.CopiesMessage> group = CopiesWords.group(members, mistake);
        group.watch(minutes, 0);
        return group;
    }

    @Test
    void whatIsWrittenAtOnceBelongsToTheStep() {
        var group = group(2, Copies.Mistake.NONE);
        group.startAll();
        assertThat(minutes.take())
                .containsExactly("1 n1 is leader in term 1", "1 n1 started with 0", "2 n2 started with 0");
        group.write(1, 1, "x");
        assertThat(minutes.take())
                .containsExactly(
                        "2 0 -> 1 write 1.1", "3 1 -> 2 Copy", "3 n1 stepped Request", "4 n1 stepped Persisted");
        group.deliverAll();
        assertThat(minutes.take())
                .containsExactly(
                        "5 2 -> 1 Copied",
                        "5 n2 stepped Receive",
                        "6 n1 applied 1",
                        "6 1 -> 0 write 1.1 done",
                        "6 1 answered write 1.1 done",
                        "6 n1 stepped Receive");
    }

    @Test
    void aSlowWriteIsAnEventOfItsOwn() {
        var group = group(2, Copies.Mistake.NONE);
        group.slowDisks();
        group.startAll();
        group.write(1, 1, "x");
        minutes.take();
        group.sync(1);
        assertThat(minutes.take()).containsExactly("4 1 -> 2 Copy", "4 n1 released 1", "5 n1 stepped Persisted");
        group.sync(1);
        assertThat(minutes.take()).isEmpty();
    }

    @Test
    void losesAndDuplicatesBetweenTheSteps() {
        var group = group(3, Copies.Mistake.NONE);
        group.startAll();
        group.timeout(1, Copies.Timer.REPEAT);
        group.duplicate(0);
        minutes.take();
        group.lose(1, 2);
        assertThat(minutes.take()).containsExactly("4 1 -x 2 Copy", "4 1 -x 2 Copy");
        group.cut(1, 3);
        group.deliverAll();
        assertThat(minutes.take()).containsExactly("4 1 -x 3 Copy");
        group.timeout(1, Copies.Timer.REPEAT);
        minutes.take();
        group.duplicate(1);
        group.loseAll();
        assertThat(minutes.take()).containsExactly("5 1 => 3 Copy", "5 1 -x 2 Copy", "5 1 -x 3 Copy", "5 1 -x 3 Copy");
        group.crash(2);
        group.crash(2);
        group.write(2, 1, "x");
        assertThat(minutes.take()).containsExactly("6 n2 became CRASHED", "6 0 -> 2 write 1.1", "6 0 -x 2 write 1.1");
    }

    @Test
    void aHaltFollowsItsStep() {
        var group = group(1, Copies.Mistake.NONE);
        group.startAll();
        group.crash(1);
        group.corrupt(1, 0);
        minutes.take();
        group.start(1);
        assertThat(minutes.take()).containsExactly("3 n1 started with 0", "4 n1 became HALTEDits journal is corrupt");
    }

    @Test
    void aBrokenLawIsReportedOnce() {
        var group = group(2, Copies.Mistake.READS_ANYWHERE);
        group.startAll();
        group.write(1, 1, "x");
        group.deliverAll();
        minutes.take();
        group.read(2, 2);
        group.read(2, 3);
        assertThat(group.violations()).hasSize(2);
        assertThat(minutes.take().stream().filter(line -> line.contains("broken")))
                .containsExactly(
                        "7 broken Linearizable Reads, a read saw 0 commands, but 1 had been acknowledged before");
    }
}
