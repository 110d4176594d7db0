package dev.drydock.live.conduct;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.drydock.live.http.Draws;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StoreLoadPart.ClientLink;
import dev.drydock.live.plan.StoreLoadPart.Site;
import dev.drydock.live.service.HangGuard;
import dev.drydock.protocol.NodeId;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.course.Miss;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.operator.Agenda;
import dev.drydock.sim.operator.OperatorObserver;
import dev.drydock.sim.operator.OperatorSpec;
import dev.drydock.sim.operator.Task;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStreams;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An operator of two nodes, the second of which leads. */
class LiveOperatorTest {
    private static final long SECOND = 1_000_000_000L;

    /** How long an operator pauses after a refusal. */
    private static final long PAUSE = SECOND / 10;

    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private final List<String> noted = new ArrayList<>();
    private final List<HttpServer> servers = new ArrayList<>();
    private final InjectedFaults nodes = new InjectedFaults(List.of(new NodeId(1), new NodeId(2), new NodeId(3)));

    /** Creates a node that answers each request with the next of these, and then always with the last one. */
    private Address node(String name, String... answers) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        Deque<String> left = new ArrayDeque<>(List.of(answers));
        server.createContext("/admin/members", exchange -> answer(name, exchange, left));
        server.start();
        servers.add(server);
        return new Address("127.0.0.1", server.getAddress().getPort());
    }

    private void answer(String name, HttpExchange exchange, Deque<String> left) throws IOException {
        asked.add(name + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        String next = left.size() > 1 ? left.remove() : left.element();
        byte[] body = next.substring(4).getBytes(UTF_8);
        exchange.sendResponseHeaders(Integer.parseInt(next.substring(0, 3)), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void end() {
        servers.forEach(server -> server.stop(0));
        nodes.close();
    }

    private final class Notes implements OperatorObserver {
        @Override
        public void asked(String what) {
            noted.add("asked " + what);
        }

        @Override
        public void answered(String what, Kind how, String why) {
            noted.add(how + " " + what + why);
        }

        @Override
        public void remarked(String text) {
            noted.add(text);
        }
    }

    /** Passes answers to the operator until a condition holds, without firing any timer. */
    private static void awaitAnswers(RunWorld world, BooleanSupplier condition) {
        HangGuard.await("an answer", () -> {
            try {
                world.runUntil(0);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            return condition.getAsBoolean();
        });
    }

    @Test
    void itFollowsARedirectionAndAsksAgainAfterARefusal() throws Exception {
        Address first = node("n1", "421 {\"leader\":\"n2\"}");
        Address second = node("n2", "503 {\"refused\":\"busy\"}", "200 {\"done\":true}");
        Task remove = new Task.Remove(new NodeSelector.Named(List.of("n3")));
        Agenda agenda = new Agenda(
                List.of(new OperatorSpec.Once(Distribution.constant(0), remove, HangGuard.NANOS)),
                SECOND,
                new RandomStreams(1)::stream);
        LiveNodes group = nodes.start();
        RunWorld world = new RunWorld(System.nanoTime(), name -> new Draws(1));
        Site site = new Site(new TreeMap<>(Map.of(1, ClientLink.BARE, 2, ClientLink.BARE)));
        LiveOperator operator =
                new LiveOperator(world, agenda, group, new Notes(), List.of(first, second), site, nodes.ports.control);

        operator.start();
        // The world runs only as far as the next step needs, so no attempt times out, however late its answer is.
        world.runUntil(world.now() + 1);
        awaitAnswers(world, () -> !operator.isAwaiting());
        world.runUntil(world.now() + PAUSE + 1);
        awaitAnswers(world, () -> noted.size() == 2);

        String request = " {\"remove\":\"n3\",\"sequence\":1,\"session\":4611686018427387903}";
        assertThat(asked).containsExactly("n1" + request, "n2" + request, "n2" + request);
        assertThat(noted).containsExactly("asked remove n3", "DONE remove n3");
        assertThat(operator.missing()).isEmpty();
        assertThat(group.isMember(new NodeId(3))).isFalse();
    }

    @Test
    void aTaskThatComesFarTooLateIsMissing() throws Exception {
        Task remove = new Task.Remove(new NodeSelector.Named(List.of("n3")));
        Agenda agenda = new Agenda(
                List.of(new OperatorSpec.Once(Distribution.constant(SECOND), remove, HangGuard.NANOS)),
                10 * SECOND,
                new RandomStreams(1)::stream);
        RunWorld world = new RunWorld(System.nanoTime() - 5 * SECOND, name -> new Draws(1));
        Site site = new Site(new TreeMap<>(Map.of(1, ClientLink.BARE)));
        List<Address> only = List.of(node("n1", "200 {\"done\":true}"));
        LiveOperator operator =
                new LiveOperator(world, agenda, nodes.start(), new Notes(), only, site, nodes.ports.control);

        operator.start();
        world.runUntil(2 * SECOND);
        awaitAnswers(world, () -> noted.size() == 2);

        assertThat(operator.missing())
                .map(Miss::text)
                .singleElement()
                .asString()
                .contains("tasks fell");
    }
}
