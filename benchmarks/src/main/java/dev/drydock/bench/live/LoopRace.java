package dev.drydock.bench.live;

import com.sun.management.OperatingSystemMXBean;
import dev.drydock.live.fleet.local.ReservedPorts;
import dev.drydock.live.http.HeaderText;
import dev.drydock.live.http.Headers;
import dev.drydock.live.http.HttpPeer;
import dev.drydock.live.http.HttpPort;
import dev.drydock.live.http.Loop;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Compares event loops: how late their timers fire, how long they take to answer a request, and the processor time of
 * both. The loops are the one used by live processes, and Netty's with its native transport and with the JDK's. They
 * take turns, so that all run under the same conditions. Arguments: the number of rounds, and the names of loops
 * (default: all).
 */
public final class LoopRace {
    private static final long MICRO = 1_000;
    private static final long[] DELAYS = {100 * MICRO, 1_000 * MICRO, 10_000 * MICRO};
    private static final int[] TIMERS = {400, 150, 30};
    private static final int REQUESTS = 3_000;
    private static final byte[] REQUEST = "GET / HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private static final ReservedPorts PORTS = new ReservedPorts();

    private LoopRace() {}

    /** An event loop that serves a port. */
    private interface Ticking {
        void after(long nanos, Runnable action);
    }

    private static final class Figures {
        private final Histogram nanos = new Histogram(3);
        private long processorNanos;
    }

    /** Prints a line for each loop and delay. */
    @SuppressWarnings("try") // Requests are made in the background until they are closed.
    public static void main(String[] args) throws IOException, InterruptedException {
        int rounds = args.length == 0 ? 20 : Integer.parseInt(args[0]);
        Map<String, Ticking> loops = new TreeMap<>();
        Map<String, Integer> ports = new TreeMap<>();
        List<String> names = List.of("loop", "epoll", "epoll, slack 1 us", "nio");
        for (String name : args.length < 2 ? names : List.of(args).subList(1, args.length)) {
            int port = PORTS.next().port();
            ports.put(name, port);
            loops.put(name, name.equals("loop") ? loop(port) : netty(name, port));
        }
        if (ports.containsKey("loop")) {
            ports.put("loop, through a proxy", proxy(ports.get("loop")));
        }
        Map<String, Figures> all = new TreeMap<>();
        for (int round = -2; round < rounds; round++) {
            if (round == 0) {
                all.clear();
            }
            for (boolean busy : new boolean[] {false, true}) {
                for (int i = 0; i < DELAYS.length; i++) {
                    for (var each : loops.entrySet()) {
                        String what = String.format(
                                Locale.ROOT,
                                "%s, %5d us, %s",
                                busy ? "with requests" : "idle",
                                DELAYS[i] / MICRO,
                                each.getKey());
                        Figures figures = all.computeIfAbsent(what, name -> new Figures());
                        if (busy) {
                            try (Requests requests = new Requests(ports.get(each.getKey()))) {
                                measure(each.getValue(), DELAYS[i], TIMERS[i], figures);
                            }
                        } else {
                            measure(each.getValue(), DELAYS[i], TIMERS[i], figures);
                        }
                    }
                }
            }
        }
        for (int round = -2; round < rounds; round++) {
            for (var each : ports.entrySet()) {
                Figures figures = all.computeIfAbsent("a request, " + each.getKey(), name -> new Figures());
                if (round == 0) {
                    figures.nanos.reset();
                    figures.processorNanos = 0;
                }
                ask(each.getValue(), figures);
            }
        }
        System.out.println("How late a timer fires, or how long a request takes, and the CPU time of each:");
        all.forEach((what, figures) -> System.out.printf(
                Locale.ROOT,
                "%-42s p50 %7.1f, p99 %7.1f, p99.9 %7.1f us; CPU time %5.1f us%n",
                what,
                figures.nanos.getValueAtPercentile(50) / 1e3,
                figures.nanos.getValueAtPercentile(99) / 1e3,
                figures.nanos.getValueAtPercentile(99.9) / 1e3,
                figures.processorNanos / 1e3 / figures.nanos.getTotalCount()));
        System.exit(0);
    }

    private static void measure(Ticking loop, long delay, int timers, Figures figures) {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = system.getProcessCpuTime();
        CompletableFuture<Boolean> over = new CompletableFuture<>();
        new Runnable() {
            private final SplittableRandom random = new SplittableRandom();
            private int left = timers;
            private long due;

            void next() {
                long nanos = delay / 2 + random.nextLong(delay);
                due = System.nanoTime() + nanos;
                loop.after(nanos, this);
            }

            @Override
            public void run() {
                figures.nanos.recordValue(Math.max(0, System.nanoTime() - due));
                if (--left == 0) {
                    over.complete(true);
                } else {
                    next();
                }
            }
        }.next();
        over.join();
        figures.processorNanos += system.getProcessCpuTime() - before;
    }

    private static void ask(int port, Figures figures) throws IOException {
        OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        byte[] scrap = new byte[1_024];
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setTcpNoDelay(true);
            long cpu = system.getProcessCpuTime();
            for (int i = 0; i < REQUESTS; i++) {
                long before = System.nanoTime();
                socket.getOutputStream().write(REQUEST);
                socket.getInputStream().read(scrap);
                figures.nanos.recordValue(System.nanoTime() - before);
            }
            figures.processorNanos += system.getProcessCpuTime() - cpu;
        }
    }

    private static Ticking loop(int port) throws IOException {
        Loop loop = new Loop("loop", Throwable::printStackTrace);
        HttpPort.open(
                loop,
                new Address("127.0.0.1", port),
                HttpLimits.DEFAULT,
                exchange -> exchange.answer(200, new HeaderText()),
                (who, why) -> {});
        return (nanos, action) -> loop.execute(() -> loop.timer(action).arm(nanos));
    }

    /** Starts a proxy that forwards requests to another port. */
    private static int proxy(int port) throws IOException {
        Loop loop = new Loop("proxy", Throwable::printStackTrace);
        HttpPeer peer = new HttpPeer(loop, new Address("127.0.0.1", port), HttpLimits.DEFAULT);
        Address at = PORTS.next();
        HttpPort.open(
                loop,
                at,
                HttpLimits.DEFAULT,
                exchange -> peer.send("GET", "/", new HeaderText(), exchange.body(), new HttpPeer.Listener() {
                    @Override
                    public void answered(int status, Headers headers, byte[] body) {
                        exchange.answer(status, new HeaderText(), body);
                    }

                    @Override
                    public void failed(boolean refused) {
                        exchange.answer(502, new HeaderText());
                    }
                }),
                (who, why) -> {});
        return at.port();
    }

    private static Ticking netty(String name, int port) {
        boolean epoll = name.startsWith("epoll");
        EventLoopGroup group =
                new MultiThreadIoEventLoopGroup(1, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        Class<? extends ServerSocketChannel> type =
                epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
        new ServerBootstrap()
                .group(group)
                .channel(type)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(new HttpServerCodec())
                                .addLast(new HttpObjectAggregator(1 << 16))
                                .addLast(new Answering());
                    }
                })
                .bind("127.0.0.1", port)
                .syncUninterruptibly();
        if (name.contains("slack")) {
            group.submit(LoopRace::lessSlack).syncUninterruptibly();
        }
        return (nanos, action) -> {
            var unused = group.schedule(action, nanos, TimeUnit.NANOSECONDS);
        };
    }

    private static void lessSlack() {
        try {
            Path self = Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName();
            Files.writeString(Path.of("/proc").resolve(self).resolve("timerslack_ns"), "1000");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Answering extends SimpleChannelInboundHandler<FullHttpRequest> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            var response =
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, Unpooled.EMPTY_BUFFER);
            response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, 0);
            var unused = context.writeAndFlush(response, context.voidPromise());
        }
    }

    /** Sends about a thousand requests per second. */
    private static final class Requests implements AutoCloseable {
        private final Socket socket;
        private final Thread thread;
        private final AtomicInteger state = new AtomicInteger();

        Requests(int port) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            thread = Thread.ofPlatform().start(this::run);
        }

        private void run() {
            byte[] scrap = new byte[1_024];
            try (InputStream in = socket.getInputStream()) {
                while (state.get() == 0) {
                    socket.getOutputStream().write(REQUEST);
                    if (in.read(scrap) < 0) {
                        throw new IOException("closed");
                    }
                    LockSupport.parkNanos(900 * MICRO);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            state.set(1);
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
