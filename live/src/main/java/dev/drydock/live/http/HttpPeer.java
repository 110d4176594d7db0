package dev.drydock.live.http;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * An HTTP client for one address. Each request in progress has its own connection; connections are reused, and more are
 * opened when all are busy. Listeners are always called in a separate task of the loop.
 */
public final class HttpPeer implements AutoCloseable {
    private static final int MOST_IDLE = 512;
    private static final int PROCESSING = 102;
    /** Well below the time after which a port closes idle connections. */
    private static final long IDLE_NANOS = 20_000_000_000L;

    private final Loop loop;
    private final Address address;
    private final Bootstrap bootstrap;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private final Set<PendingCall> busy = new LinkedHashSet<>();

    /** Creates a client for an address, with limits for the answers. Nothing is connected yet. */
    public HttpPeer(Loop loop, Address address, HttpLimits limits) {
        this.loop = loop;
        this.address = address;
        this.bootstrap = new Bootstrap()
                .group(loop.events())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, Loop.BUFFERS)
                // The caller sets its own timeout.
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .handler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        Answers answers = new Answers(limits);
                        channel.pipeline()
                                .addLast(answers)
                                .addLast(new HttpObjectAggregator(limits.bodyBytes()))
                                .addLast(new Connection(channel, answers));
                    }
                });
    }

    /**
     * Receives the result of a request: exactly one call of {@link #answered} or {@link #failed}, unless the request is
     * cancelled.
     */
    public interface Listener {
        /** The request has been passed to the system for sending. */
        default void sent() {}

        /** The server has begun to work on the request. */
        default void begun() {}

        /** The answer has arrived. */
        void answered(int status, Headers headers, byte[] body);

        /**
         * There will be no answer.
         *
         * @param refused true if the request certainly never reached the server
         */
        void failed(boolean refused);
    }

    /** A request in progress. */
    public interface Call {
        /** Cancels the request and closes its connection, which the server can detect. */
        void cancel();
    }

    /** Sends a request. */
    public Call send(String method, String path, HeaderText headers, byte[] body, Listener listener) {
        boolean bodiless = body.length == 0 && (method.equals("GET") || method.equals("HEAD"));
        byte[] message = headers.message(
                method + " " + path + " HTTP/1.1", "Host: " + address + "\r\n", bodiless ? -1 : body.length, body);
        PendingCall call = new PendingCall(message, method.equals("HEAD"), listener);
        busy.add(call);
        Connection connection = idleConnection();
        if (connection == null) {
            connect(call);
        } else {
            connection.send(call);
        }
        return call;
    }

    private Connection idleConnection() {
        Connection last = idle.pollLast();
        if (last != null && loop.now() - last.idleSince > IDLE_NANOS) {
            last.close();
            idle.forEach(Connection::close);
            idle.clear();
            return null;
        }
        return last;
    }

    private void connect(PendingCall call) {
        ChannelFuture connecting = bootstrap.connect(address.socketAddress());
        call.channel = connecting.channel();
        connecting.addListener(done -> loop.inside(() -> {
            if (!done.isSuccess()) {
                call.failed(true);
            } else if (call.isOpen()) {
                call.channel.pipeline().get(Connection.class).send(call);
            }
        }));
    }

    /** Returns the number of requests in progress. */
    public int inProgress() {
        return busy.size();
    }

    @Override
    public void close() {
        for (PendingCall call : List.copyOf(busy)) {
            call.cancel();
        }
        idle.forEach(Connection::close);
        idle.clear();
    }

    /** A request in progress. */
    private final class PendingCall implements Call {
        private final byte[] message;
        private final boolean headOnly;
        private final Listener listener;
        private Channel channel;

        PendingCall(byte[] message, boolean headOnly, Listener listener) {
            this.message = message;
            this.headOnly = headOnly;
            this.listener = listener;
        }

        boolean isOpen() {
            return busy.contains(this);
        }

        /** Ends the request; returns false if it had already ended. */
        boolean end() {
            return busy.remove(this);
        }

        void failed(boolean refused) {
            if (end()) {
                loop.guarded(() -> listener.failed(refused));
            }
        }

        @Override
        public void cancel() {
            if (end()) {
                // With a regular close the local port would stay in use for a minute.
                if (channel.isOpen()) {
                    channel.config().setOption(ChannelOption.SO_LINGER, 0);
                }
                var unused = channel.close();
            }
        }
    }

    /** Decodes answers, including those without a body. */
    private static final class Answers extends HttpResponseDecoder {
        private boolean headOnly;

        Answers(HttpLimits limits) {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(limits.headBytes())
                    .setMaxHeaderSize(limits.headBytes()));
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage answer) {
            return headOnly || super.isContentAlwaysEmpty(answer);
        }
    }

    private final class Connection extends SimpleChannelInboundHandler<FullHttpResponse> {
        private final Channel channel;
        private final Answers answers;
        /** The current request; null while the connection is idle. */
        private PendingCall call;

        private long idleSince;

        Connection(Channel channel, Answers answers) {
            this.channel = channel;
            this.answers = answers;
        }

        void send(PendingCall next) {
            call = next;
            next.channel = channel;
            answers.headOnly = next.headOnly;
            var unused = channel.writeAndFlush(Unpooled.wrappedBuffer(next.message))
                    .addListener(sent -> {
                        if (sent.isSuccess() && next.isOpen()) {
                            loop.guarded(next.listener::sent);
                        } else if (!sent.isSuccess()) {
                            // In a separate task.
                            loop.execute(this::broken);
                        }
                    });
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse answer) {
            PendingCall answered = call;
            int status = answer.status().code();
            if (answered == null || answer.decoderResult().isFailure()) {
                broken();
            } else if (status == PROCESSING) {
                loop.guarded(answered.listener::begun);
            } else if (status >= 200) {
                call = null;
                release(HttpUtil.isKeepAlive(answer));
                if (answered.end()) {
                    byte[] body = ByteBufUtil.getBytes(answer.content());
                    loop.guarded(() -> answered.listener.answered(status, new Headers(answer.headers()), body));
                }
            }
        }

        private void release(boolean stays) {
            if (stays && channel.isActive() && idle.size() < MOST_IDLE) {
                idleSince = loop.now();
                idle.addLast(this);
            } else {
                close();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            broken();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            loop.caught(cause);
            broken();
        }

        private void broken() {
            idle.remove(this);
            close();
            PendingCall unanswered = call;
            call = null;
            if (unanswered != null) {
                unanswered.failed(false);
            }
        }

        private void close() {
            var unused = channel.close();
        }
    }
}
