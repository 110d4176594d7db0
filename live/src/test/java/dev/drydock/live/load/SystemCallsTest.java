package dev.drydock.live.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.load.KeyValueWire.KeyValueRequest;
import dev.drydock.live.plan.StoreScript.Kind;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.live.system.ThreadedClient;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Reply;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SystemCallsTest {
    private static final long TIMEOUT = 600_000_000;

    private final List<String> received = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();
    private final Queue<IOException> failures = new ArrayDeque<>();
    private final List<Runnable> calls = new ArrayList<>();
    private final List<Integer> closed = new ArrayList<>();
    private int leader = 1;
    private int down;
    private int questions;
    private long now;
    private final Map<Integer, SystemCalls> nodes = Map.of(1, node(1), 2, node(2));

    private SystemCalls node(int number) {
        return new SystemCalls(
                new ThreadedClient(new Node("n" + number), calls::add),
                () -> ThreadedClient.on(calls::add, () -> leads(number)),
                Runnable::run,
                () -> now);
    }

    private boolean leads(int node) throws IOException {
        questions++;
        if (node == down) {
            throw new ConnectException("Connection refused");
        }
        return node == leader;
    }

    private final class Node implements StoreSystem.Client {
        private final String name;

        Node(String name) {
            this.name = name;
        }

        private void receive(String what) throws IOException {
            received.add(what + " at " + name);
            if (!failures.isEmpty()) {
                throw failures.remove();
            }
        }

        @Override
        public Optional<String> read(String key) throws IOException {
            receive("read");
            return Optional.empty();
        }

        @Override
        public void write(String key, String value) throws IOException {
            receive("write");
        }

        @Override
        public boolean compareAndSet(String key, String expected, String value) throws IOException {
            receive("cas");
            return false;
        }
    }

    private static Attempt attempt(Kind kind, boolean anyNode) {
        return new Attempt(new KeyValueRequest(kind, 1, 1, "k", "a", "b"), anyNode, 0, new AtomicBoolean());
    }

    private void send(int node, Attempt attempt) {
        nodes.get(node).send(new SystemCalls.Call(attempt, now + TIMEOUT, replies::add, () -> closed.add(node)));
    }

    private void make(int node, Attempt attempt) {
        int earlier = calls.size();
        send(node, attempt);
        finishAfter(earlier);
    }

    private void finishAfter(int earlier) {
        while (calls.size() > earlier) {
            calls.remove(earlier).run();
        }
    }

    @Test
    void aLeaderThatAnswersOnlyOperationsKeepsGettingThem() {
        make(1, attempt(Kind.WRITE, false));
        down = 1;
        for (int i = 0; i < 9; i++) {
            now += TIMEOUT / 2;
            make(1, attempt(Kind.WRITE, false));
        }

        assertThat(received).hasSize(10);
    }

    @Test
    void aLateAnswerShowsThatAFullLeaderStillServes() {
        make(2, attempt(Kind.WRITE, true));
        for (int i = 0; i < 128; i++) {
            send(1, attempt(Kind.WRITE, false));
        }
        calls.removeFirst().run();
        SystemCalls busy = nodes.get(1);
        assertThat(busy.isFull()).isTrue();
        assertThat(busy.leadsAndAnswered(-1)).isFalse();

        now += 2 * TIMEOUT;
        finishAfter(0);

        assertThat(busy.isFull()).isFalse();
        assertThat(busy.leadsAndAnswered(now - 1)).isTrue();
        assertThat(busy.leadsAndAnswered(now)).isFalse();
        assertThat(nodes.get(2).leadsAndAnswered(-1)).isFalse();
    }

    @Test
    void aBurstSharesOneQuestionAndLosesNoAttempt() {
        for (int i = 0; i < 500; i++) {
            send(1, attempt(Kind.WRITE, false));
        }
        calls.removeFirst().run();
        assertThat(calls).hasSize(128);
        finishAfter(0);

        assertThat(questions).isOne();
        assertThat(replies).hasSize(500);
    }

    @Test
    void anAttemptThatTimedOutWhileItWaitedIsNotSent() {
        Attempt write = attempt(Kind.WRITE, false);
        send(1, write);
        now += TIMEOUT;
        finishAfter(0);

        assertThat(received).isEmpty();
        assertThat(write.sent()).isFalse();
    }

    @Test
    void aBusyLeaderIsAskedAgainWithoutHoldingUpAttempts() {
        make(1, attempt(Kind.WRITE, false));
        for (int i = 0; i < 3; i++) {
            now += TIMEOUT;
            Attempt write = attempt(Kind.WRITE, false);
            send(1, write);
            assertThat(write.sent()).isTrue();
            finishAfter(0);
        }
        assertThat(questions).isEqualTo(4);
    }

    @Test
    void aWriteWhoseOutcomeIsUnknownIsNotSentAgain() {
        for (Kind kind : List.of(Kind.WRITE, Kind.CAS)) {
            Attempt write = attempt(kind, true);
            failures.add(new IOException("timed out"));
            make(1, write);
            make(2, write);
        }

        assertThat(received).containsExactly("write at n1", "cas at n1");
        assertThat(replies).isEmpty();
        assertThat(closed).isEmpty();
    }

    @Test
    void aKilledNodeResetsWhatItGotAndRefusesTheRest() {
        Attempt reset = attempt(Kind.WRITE, false);
        Attempt refused = attempt(Kind.WRITE, false);
        failures.add(new SocketException("Connection reset"));
        make(1, reset);
        down = 1;
        make(1, refused);

        assertThat(closed).containsExactly(1, 1);
        assertThat(reset.sent()).isTrue();
        assertThat(refused.sent()).isFalse();
    }

    @Test
    void aClientOfTheNearestNodeLearnsThatItIsDown() {
        Attempt read = attempt(Kind.READ, true);
        down = 2;
        failures.add(new StoreSystem.Refusal("not connected"));
        make(2, read);
        make(2, read);

        assertThat(closed).containsExactly(2);
    }

    @Test
    void aRefusedWriteAndAnyReadAreSentAgain() {
        Attempt write = attempt(Kind.WRITE, true);
        Attempt read = attempt(Kind.READ, true);
        failures.add(new StoreSystem.Refusal("down"));
        make(1, write);
        make(2, write);
        failures.add(new IOException("timed out"));
        make(1, read);
        make(2, read);

        assertThat(received).containsExactly("write at n1", "write at n2", "read at n1", "read at n2");
        assertThat(replies)
                .containsExactly(
                        new Reply.Refused("down"),
                        new Reply.Answered(new KeyValueResult.Stored()),
                        new Reply.Answered(new KeyValueResult.Found(Optional.empty())));
    }

    @Test
    void anAttemptThatWasOvertakenDoesNotWriteWhenItsNodeThaws() {
        Attempt write = attempt(Kind.WRITE, false);
        send(1, write);
        leader = 2;
        make(2, write);
        leader = 1;
        finishAfter(0);

        assertThat(received).containsExactly("write at n2");
    }

    @Test
    void onlyALeaderGetsWhatIsMeantForOneAndAFailureMakesClientsAskAgain() {
        make(2, attempt(Kind.READ, false));
        failures.add(new IOException("timed out"));
        make(1, attempt(Kind.READ, false));
        leader = 2;
        make(1, attempt(Kind.READ, false));

        assertThat(received).containsExactly("read at n1");
        assertThat(replies).hasSize(2).containsOnly(new Reply.NotLeader(Optional.empty()));
    }
}
