package dev.drydock.engine.balance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.balance.Caller;
import dev.drydock.protocol.balance.Context;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.Policy;
import dev.drydock.protocol.balance.Request;
import dev.drydock.protocol.balance.Servers;
import dev.drydock.protocol.balance.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The calls that policy, caller and network get for the attempts of a request, in order. */
class DispatcherTest {
    private static final int HEDGE = 3;

    private final TestWorld world = new TestWorld();
    private final List<String> heard = new ArrayList<>();
    private final Ask request = new Ask();

    /** Picks the first server that the request need not avoid. */
    private final class First implements Policy {
        private Servers servers;

        @Override
        public void servers(Servers among, long now) {
            servers = among;
        }

        @Override
        public int pick(Request of, Context context) {
            for (int i = 0; i < servers.count(); i++) {
                if (!of.wasTriedAt(servers.at(i))) {
                    return servers.at(i);
                }
            }
            return NOBODY;
        }

        @Override
        public void started(int server, long now) {
            heard.add("started s" + server);
        }

        @Override
        public void finished(int server, Ended ended, long latencyNanos, long now) {
            heard.add("finished s" + server + " " + ended + " after " + latencyNanos);
        }

        @Override
        public void reported(int server, Load load, long now) {
            heard.add("s" + server + " holds " + load.requests());
        }
    }

    /** Sends a second attempt to another server after 10 ns, and ends with the first success, or the last failure. */
    private final class Hedging implements Caller {
        private int underWay;

        @Override
        public void begin(int of, long now, Steps steps) {
            underWay = 1;
            steps.set(of, HEDGE, 10);
            steps.send(of, false, Long.MAX_VALUE);
        }

        @Override
        public void answered(int of, int attempt, Ended ended, long now, Steps steps) {
            heard.add("attempt " + attempt + " " + ended);
            underWay--;
            if (ended.isOk() || underWay == 0) {
                steps.end(of, ended);
            }
        }

        @Override
        public void timer(int of, int timer, long now, Steps steps) {
            underWay++;
            steps.send(of, true, Long.MAX_VALUE);
        }
    }

    private static final class Ask extends PendingRequest {
        Ask() {
            super(0);
        }

        @Override
        public long work() {
            return 0;
        }
    }

    private static final class Sent extends Attempt {
        private boolean isAwaited = true;

        Sent(int number, int server, long at) {
            identify(number, server, at);
        }
    }

    private final class Network extends Dispatcher<Ask, Sent> {
        private final List<Sent> sent = new ArrayList<>();
        private final Roster roster;

        Network(Optional<Caller> caller, int servers) {
            super(
                    world,
                    new Setup(0, 1, 0, world.stream("balancer")),
                    setup -> new First(),
                    caller.map(each -> setup -> each),
                    world.stream("caller"));
            List<Servers.Server> all = new ArrayList<>();
            for (int server = 0; server < servers; server++) {
                all.add(new Servers.Server("s" + server, 1, 0));
            }
            roster = new Roster(world(), this, setup(), all, null, new TimelineNotes("api", 1, heard::add));
            roster.start();
            roster.listed(IntStream.range(0, servers).toArray());
        }

        void answer(int attempt, Ended ended, Load load) {
            answered(request, sent.get(attempt), ended, load);
        }

        @Override
        public Roster roster() {
            return roster;
        }

        @Override
        protected Ask request(int number) {
            return request;
        }

        @Override
        protected Sent open(Ask of, int server, long deadline) {
            sent.add(new Sent(of.attempts(), server, now()));
            return sent.getLast();
        }

        @Override
        protected void send(Ask of, Sent attempt) {
            heard.add("to s" + attempt.server());
        }

        @Override
        protected void answerUnrouted(Ask of, Sent attempt) {
            world.timer(() -> {
                        if (attempt.isAwaited) {
                            answered(of, attempt, Ended.UNROUTED, null);
                        }
                    })
                    .arm(0);
        }

        @Override
        protected void withdraw(Sent attempt, Ended as, boolean tell) {
            attempt.isAwaited = false;
            heard.add("withdrawn " + attempt.number());
        }

        @Override
        protected void finish(Ask of, Ended ended) {
            heard.add("over " + ended + " after " + of.attempts());
        }

        @Override
        protected void sendProbe(int server) {
            throw new AssertionError("no policy here probes");
        }

        @Override
        public long sendCheck(int server, int round, long costNanos) {
            throw new AssertionError("every server is healthy");
        }

        @Override
        public void withdrawCheck(int server, long check) {
            throw new AssertionError("every server is healthy");
        }

        @Override
        public int requestsAt(int server) {
            return 0;
        }

        @Override
        public long workAt(int server) {
            return 0;
        }
    }

    @Test
    void withoutACallerTheAnswerEndsTheRequest() {
        Network balancer = new Network(Optional.empty(), 1);
        balancer.begin(request);
        world.runUntil(7);
        balancer.answer(0, Ended.FAILED, new Load(4, 0, 0, 0, 0));
        assertThat(heard)
                .containsExactly(
                        "started s0", "to s0", "finished s0 FAILED after 7", "s0 holds 4", "over FAILED after 1");
        assertThat(balancer.inFlight()).isZero();
    }

    @Test
    void withoutAServerTheRequestIsUnrouted() {
        new Network(Optional.empty(), 0).begin(request);
        new Network(Optional.of(new Hedging()), 0).begin(request);
        assertThat(heard).containsExactly("over UNROUTED after 1");
        world.runUntil(1);
        assertThat(heard)
                .endsWith("attempt 0 UNROUTED", "over UNROUTED after 1")
                .hasSize(3);
        // The hedge's timer was cancelled.
        world.runUntil(20);
        assertThat(heard).hasSize(3);
    }

    @Test
    void whatIsStillUnderWayWhenARequestEndsIsGivenUp() {
        Network balancer = new Network(Optional.of(new Hedging()), 2);
        balancer.begin(request);
        world.runUntil(15);
        assertThat(balancer.inFlight()).isEqualTo(2);
        balancer.answer(1, Ended.OK, null);
        assertThat(heard)
                .containsExactly(
                        "started s0",
                        "to s0",
                        "started s1",
                        "to s1",
                        "finished s1 OK after 5",
                        "attempt 1 OK",
                        "finished s0 CANCELLED after 15",
                        "withdrawn 0",
                        "over OK after 2");
        assertThat(balancer.inFlight()).isZero();
    }

    /** There is no server for the hedge, and the answer to the first attempt arrives before the caller is told. */
    @Test
    void anAttemptThatWasGivenUpIsNotAnswered() {
        Network balancer = new Network(Optional.of(new Hedging()), 1);
        balancer.begin(request);
        world.timer(() -> balancer.answer(0, Ended.OK, null)).arm(10);
        world.runUntil(20);
        assertThat(heard)
                .containsExactly(
                        "started s0",
                        "to s0",
                        "finished s0 OK after 10",
                        "attempt 0 OK",
                        "withdrawn 1",
                        "over OK after 2");
    }

    /** Neither the timer nor the tried servers of the first request affect the second. */
    @Test
    void aRequestThatIsCancelledIsUsedAgain() {
        Network balancer = new Network(Optional.of(new Hedging()), 2);
        balancer.begin(request);
        world.runUntil(10);
        balancer.cancel(request);
        assertThat(heard)
                .endsWith("withdrawn 1", "finished s0 CANCELLED after 10", "withdrawn 0", "over CANCELLED after 2");
        balancer.begin(request);
        world.runUntil(15);
        balancer.cancel(request);
        heard.clear();
        balancer.begin(request);
        world.runUntil(24);
        assertThat(heard).containsExactly("started s0", "to s0");
        world.runUntil(25);
        assertThat(heard).endsWith("started s1", "to s1").hasSize(4);
    }
}
