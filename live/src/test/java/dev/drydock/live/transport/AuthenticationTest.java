package dev.drydock.live.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.plan.Security;
import dev.drydock.live.service.HangGuard;
import dev.drydock.live.wire.Codec;
import dev.drydock.live.wire.FrameWriter;
import dev.drydock.live.wire.Handshake;
import dev.drydock.live.wire.Identity;
import dev.drydock.live.wire.MalformedException;
import dev.drydock.live.wire.RecordCodec;
import dev.drydock.live.wire.Session;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Connections from anything but a valid peer are refused, without disturbing the peers. */
class AuthenticationTest {

    @Test
    void whoHoldsAnotherKeyIsRefused() throws IOException {
        Security other = new Security(
                Security.Mode.MAC,
                Base64.getEncoder()
                        .encodeToString("quite another key of 32 bytes...".getBytes(StandardCharsets.US_ASCII)));
        String dialed = refusalOf(plan -> with(plan, "test", "words", other), Nodes.CODEC, "refused n");

        assertThat(dialed).matches("refused n[12]: it does not know the key of run test");
    }

    @Test
    void whoRepeatsWhatAPeerOnceSaidIsRefused() throws Exception {
        assertThat(refusalOfRepetition()).endsWith(": it claims to be n2 but does not know the run's key");
    }

    private static String refusalOfRepetition() throws Exception {
        try (Nodes nodes = new Nodes(2)) {
            nodes.start(1);
            ByteArrayOutputStream said = new ByteArrayOutputStream();
            try (Socket socket = connect(nodes, 1)) {
                OutputStream both = new FilterOutputStream(socket.getOutputStream()) {
                    @Override
                    public void write(int octet) throws IOException {
                        said.write(octet);
                        out.write(octet);
                    }
                };
                new Handshake(identity(nodes)).dial(1, socket.getInputStream(), both);
            }
            assertThat(nodes.refusals).isEmpty();
            try (Socket socket = connect(nodes, 1)) {
                socket.getOutputStream().write(said.toByteArray());
                awaitEnd(socket);
            }
            awaitRefusal(nodes, "n2");
            return nodes.refusals.get(0);
        }
    }

    private static Identity identity(Nodes nodes) {
        return new Identity(
                2, nodes.peers.keySet(), new Identity.Language("test", "words", Nodes.CODEC.schema()), Nodes.KEY);
    }

    @Test
    void whoIsOfAnotherRunIsRefused() throws IOException {
        assertThat(refusalOf(plan -> with(plan, "other", "words", plan.security()), Nodes.CODEC, "n1 refused"))
                .endsWith("refused this node: it belongs to run other, not to test");
    }

    @Test
    void whoSpeaksAnotherProtocolIsRefused() throws IOException {
        assertThat(refusalOf(plan -> with(plan, "test", "signs", plan.security()), Nodes.CODEC, "n1 refused"))
                .endsWith("refused this node: n2 runs protocol signs, this node words");
    }

    @Test
    void whoWantsNoSecurityIsRefusedWhereThereIsSome() throws IOException {
        Security plain = new Security(Security.Mode.PLAIN, "");

        assertThat(refusalOf(plan -> with(plan, "test", "words", plain), Nodes.CODEC, "n1 refused"))
                .endsWith("refused this node: n2 uses security PLAIN, this node MAC");
    }

    @Test
    void whoHasOtherMessagesIsRefused() throws IOException {
        Codec<TestMessage> other = new Codec<>() {
            @Override
            public byte[] encode(TestMessage value) {
                return Nodes.CODEC.encode(value);
            }

            @Override
            public TestMessage decode(ByteBuffer bytes) throws MalformedException {
                return Nodes.CODEC.decode(bytes);
            }

            @Override
            public long schema() {
                return RecordCodec.of(TestMessage.Say.class).schema();
            }
        };

        assertThat(refusalOf(plan -> plan, other, "n1 refused"))
                .contains("n2 runs another version of words: its messages have schema ")
                .contains(", those of this node ");
    }

    @Test
    void garbageIsRefused() throws Exception {
        try (Nodes nodes = new Nodes(2)) {
            nodes.start(1);
            byte[] garbage = new byte[5_000];
            new SplittableRandom(1).nextBytes(garbage);
            try (Socket socket = connect(nodes, 1)) {
                socket.getOutputStream().write(garbage);
                awaitRefusal(nodes, "it does not use Drydock's protocol between nodes");
                awaitEnd(socket);
            }
        }
    }

    @Test
    void whoSaysNothingOrTooSlowlyIsSentAway() throws Exception {
        try (Nodes nodes = new Nodes(2)) {
            nodes.limits = Nodes.limits(100, HangGuard.MILLIS);
            nodes.start(1);
            try (Socket silent = connect(nodes, 1);
                    Socket slow = connect(nodes, 1)) {
                slow.getOutputStream().write("drydoc".getBytes(StandardCharsets.US_ASCII));
                awaitEnd(silent);
                awaitEnd(slow);
                Nodes.await(() -> nodes.refusals.size() == 2);

                assertThat(nodes.refusals).allMatch(each -> each.endsWith("it did not authenticate within 100 ms"));
            }
        }
    }

    @Test
    void thereAreNeverManyStrangers() throws Exception {
        try (Nodes nodes = new Nodes(2)) {
            nodes.start(1);
            List<Socket> strangers = new ArrayList<>();
            try {
                for (int i = 0; i < PeerListener.MOST_UNAUTHENTICATED + 5; i++) {
                    strangers.add(connect(nodes, 1));
                }
                awaitRefusal(nodes, "32 other connections are not authenticated yet");
            } finally {
                strangers.forEach(Sockets::close);
            }
            // Valid peers are accepted nevertheless, a little later.
            nodes.start(2);
            nodes.awaitConnected();
        }
    }

    @Test
    void aReplayedFrameEndsTheConnection() throws Exception {
        assertThat(refusalOf(frames -> concat(frames.get(0), frames.get(1), frames.get(1))))
                .endsWith("received frame 2 instead of frame 3: frames were repeated, reordered or lost");
    }

    @Test
    void framesInAnotherOrderEndTheConnection() throws Exception {
        assertThat(refusalOf(frames -> concat(frames.get(0), frames.get(2))))
                .endsWith("received frame 3 instead of frame 2: frames were repeated, reordered or lost");
    }

    @Test
    void anAlteredFrameEndsTheConnection() throws Exception {
        for (int bit : new int[] {4 * 8, 11 * 8 + 1, 20 * 8, 30 * 8 + 7}) {
            assertThat(refusalOf(frames -> {
                        byte[] altered = concat(frames.get(0), frames.get(1));
                        altered[frames.get(0).length + bit / 8] ^= (byte) (1 << (bit % 8));
                        return altered;
                    }))
                    .contains("a frame has a wrong authentication code");
        }
    }

    @Test
    void aFrameOfFourGibibytesIsRefusedAtOnce() throws Exception {
        assertThat(refusalOf(frames -> concat(frames.get(0), new byte[] {-1, -1, -1, -1})))
                .endsWith("invalid frame length 4294967295; it must be 24 to 16777212");
        assertThat(refusalOf(frames -> concat(frames.get(0), new byte[] {0, 0, 0, 0})))
                .contains("invalid frame length 0;");
    }

    @Test
    void aTruncatedFrameIsRefused() throws Exception {
        assertThat(refusalOf(frames -> Arrays.copyOf(concat(frames.get(0), frames.get(1)), frames.get(0).length + 9)))
                .endsWith("the connection ended in the middle of a frame");
    }

    /** Returns the refusal of a node with a different configuration that connects to a regular one. */
    private static String refusalOf(UnaryOperator<TransportPlan> changed, Codec<TestMessage> codec, String beginning)
            throws IOException {
        try (Nodes nodes = new Nodes(2)) {
            nodes.start(1);
            nodes.start(changed.apply(nodes.plan(2)), codec);
            Predicate<String> byDialer = each -> each.startsWith(beginning);
            Nodes.await(() -> nodes.refusals.stream().anyMatch(byDialer));
            assertThat(nodes.node(1).connected()).isEmpty();
            assertThat(nodes.node(2).connected()).isEmpty();
            return nodes.refusals.stream().filter(byDialer).findFirst().orElseThrow();
        }
    }

    /** Returns the refusal of a peer that knows the key but sends these bytes instead of its first three frames. */
    private static String refusalOf(Function<List<byte[]>, byte[]> changed) throws Exception {

        try (Nodes nodes = Nodes.running(3, LinkPlan.BARE);
                Socket socket = connect(nodes, 1)) {
            Session session = new Handshake(identity(nodes)).dial(1, socket.getInputStream(), socket.getOutputStream());
            ByteArrayOutputStream captured = new ByteArrayOutputStream();
            FrameWriter writer = new FrameWriter(captured, session.outgoing());
            List<byte[]> frames = new ArrayList<>();
            for (int number = 1; number <= 3; number++) {
                captured.reset();
                writer.add(System.nanoTime(), Nodes.CODEC.encode(TestMessage.Say.of(number)));
                writer.seal();
                writer.send();
                frames.add(captured.toByteArray());
            }
            socket.getOutputStream().write(changed.apply(frames));
            socket.shutdownOutput();
            Predicate<String> byPeer = each -> each.startsWith("refused n2 at /127.0.0.1:");
            Nodes.await(() -> nodes.refusals.stream().anyMatch(byPeer));
            assertThat(nodes.numbers(1)).first().isEqualTo(1L);
            assertThat(nodes.numbers(1)).doesNotHaveDuplicates();
            // The other nodes continue.
            nodes.node(3).send(1, TestMessage.Say.of(31));
            Nodes.await(() -> nodes.numbers(1).contains(31L));
            return nodes.refusals.stream().filter(byPeer).findFirst().orElseThrow();
        }
    }

    private static TransportPlan with(TransportPlan plan, String run, String protocol, Security security) {
        return new TransportPlan(run, protocol, plan.self(), plan.peers(), plan.links(), security, plan.seed());
    }

    private static Socket connect(Nodes nodes, int node) throws IOException {
        Socket socket = new Socket();
        socket.connect(nodes.peers.get(node).socketAddress());
        socket.setSoTimeout(HangGuard.MILLIS);
        return socket;
    }

    private static void awaitEnd(Socket socket) {
        try {
            while (socket.getInputStream().read() >= 0) {
                // Until it is closed.
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    private static void awaitRefusal(Nodes nodes, String part) {
        Nodes.await(() -> nodes.refusals.stream().anyMatch(each -> each.contains(part)));
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }
}
