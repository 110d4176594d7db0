package dev.drydock.live.http;

import dev.drydock.live.plan.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A client for unary gRPC calls to one address, without TLS. Calls share one HTTP/2 connection, which is opened when it
 * is needed, and none is ever repeated. For the loop's thread.
 *
 * <p>It uses Netty's HTTP/2 alone, because grpc-java on our class path would clash with the version that users bring
 * with their balancers.
 */
public final class GrpcPeer {
    private static final AsciiString STATUS = AsciiString.cached("grpc-status");
    private static final int CONNECT_MILLIS = 2_000;

    /** A message follows one byte that says whether it is compressed, and its length. */
    private static final int PREFIX_BYTES = 1 + Integer.BYTES;

    /** The size of the largest answer, and of the flow control windows. */
    private static final int MAX_BYTES = 4 << 20;

    private final Loop loop;
    private final Address address;
    private final long timeoutNanos;
    private final Map<String, Http2Headers> headersByMethod = new HashMap<>();
    private Connection current;

    /** Creates a client whose calls fail if they have no answer this long after they were sent. */
    public GrpcPeer(Loop loop, Address address, long timeoutNanos) {
        this.loop = loop;
        this.address = address;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Calls a method, such as {@code /etcdserverpb.KV/Put}.
     *
     * @return the answer. It fails with a {@link ConnectException} if the request was certainly not sent, with another
     *     {@link SocketException} if its connection or stream was closed, and otherwise with an {@link IOException}
     */
    public CompletableFuture<byte[]> call(String method, byte[] message) {
        Call call = new Call();
        Request request = new Request(headersByMethod.computeIfAbsent(method, this::headers), message, call);
        if (current == null || current.ended) {
            current = new Connection();
            current.connect();
        }
        current.add(request);
        return call.answer;
    }

    private Http2Headers headers(String method) {
        return new DefaultHttp2Headers()
                .method(AsciiString.of("POST"))
                .scheme(AsciiString.of("http"))
                .authority(AsciiString.of(address.toString()))
                .path(AsciiString.of(method))
                .add(AsciiString.of("content-type"), AsciiString.of("application/grpc"))
                .add(AsciiString.of("te"), AsciiString.of("trailers"));
    }

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Request(Http2Headers headers, byte[] message, Call call) {}

    private static final class Call {
        private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
        private final ByteBuf received = Unpooled.buffer(64, MAX_BYTES);
        private Future<?> timeout;

        void end(Http2Headers trailers) {
            int length = received.readableBytes() - PREFIX_BYTES;
            if (!trailers.contains(STATUS, "0")) {
                answer.completeExceptionally(new IOException(
                        "gRPC status " + trailers.get(STATUS) + ": " + trailers.get("grpc-message", "")));
            } else if (length < 0 || received.readByte() != 0 || received.readInt() != length) {
                answer.completeExceptionally(new IOException("the answer must be one uncompressed gRPC message"));
            } else {
                answer.complete(ByteBufUtil.getBytes(received));
            }
        }
    }

    private final class Connection extends Http2EventAdapter {
        private final Queue<Request> unsent = new ArrayDeque<>();
        private final Map<Integer, Call> calls = new HashMap<>();
        private final Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
                .server(false)
                .frameListener(this)
                .initialSettings(
                        Http2Settings.defaultSettings().pushEnabled(false).initialWindowSize(MAX_BYTES))
                .gracefulShutdownTimeoutMillis(0)
                .build();

        /** Null until the connection is open. */
        private ChannelHandlerContext context;

        /** True if it takes no new calls. */
        private boolean ended;

        void connect() {
            http2.connection().addListener(this);
            var unused = new Bootstrap()
                    .group(loop.events())
                    .channel(NioSocketChannel.class)
                    .option(ChannelOption.TCP_NODELAY, true)
                    .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                    .handler(new ChannelInitializer<SocketChannel>() {
                        @Override
                        protected void initChannel(SocketChannel channel) {
                            channel.pipeline().addLast(http2, new SocketEvents());
                        }
                    })
                    .connect(address.socketAddress())
                    .channel()
                    .closeFuture()
                    .addListener(closed -> {
                        ended = true;
                        loop.execute(this::sendAll);
                    });
        }

        /** Requests that are added in one turn of the loop leave in one write to the socket. */
        void add(Request request) {
            if (unsent.isEmpty()) {
                loop.execute(this::sendAll);
            }
            unsent.add(request);
        }

        private void sendAll() {
            while (!unsent.isEmpty() && (ended || context != null)) {
                Request request = unsent.remove();
                if (ended) {
                    request.call().answer.completeExceptionally(new ConnectException("no connection to " + address));
                } else {
                    send(request);
                }
            }
            if (context != null) {
                context.channel().flush();
            }
        }

        private void send(Request request) {
            int stream = http2.connection().local().incrementAndGetNextStreamId();
            calls.put(stream, request.call());
            request.call().timeout = loop.events()
                    .schedule(
                            () -> cancel(stream, new SocketTimeoutException(address + " did not answer in time")),
                            timeoutNanos,
                            TimeUnit.NANOSECONDS);
            byte[] message = request.message();
            ByteBuf data = context.alloc().ioBuffer(PREFIX_BYTES + message.length);
            data.writeByte(0).writeInt(message.length).writeBytes(message);
            var unused =
                    http2.encoder().writeHeaders(context, stream, request.headers(), 0, false, context.newPromise());
            unused = http2.encoder().writeData(context, stream, data, 0, true, context.newPromise());
        }

        /** Removes the call of a stream; returns null if it has ended. */
        private Call take(int stream) {
            Call call = calls.remove(stream);
            if (call != null) {
                call.timeout.cancel(false);
            }
            return call;
        }

        private void cancel(int stream, IOException reason) {
            take(stream).answer.completeExceptionally(reason);
            var unused = http2.resetStream(context, stream, Http2Error.CANCEL.code(), context.newPromise());
            context.channel().flush();
        }

        @Override
        public int onDataRead(ChannelHandlerContext from, int stream, ByteBuf data, int padding, boolean last) {
            int bytes = data.readableBytes();
            Call call = calls.get(stream);
            if (call != null && bytes > call.received.maxWritableBytes()) {
                cancel(stream, new IOException("an answer must have at most " + MAX_BYTES + " bytes"));
            } else if (call != null) {
                call.received.writeBytes(data);
            }
            return bytes + padding;
        }

        @Override
        public void onHeadersRead(
                ChannelHandlerContext from,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean exclusive,
                int padding,
                boolean last) {
            Call call = last ? take(stream) : null;
            if (call != null) {
                call.end(headers);
            }
        }

        @Override
        public void onStreamClosed(Http2Stream stream) {
            Call call = take(stream.id());
            if (call != null) {
                call.answer.completeExceptionally(new SocketException(address + " closed the call without an answer"));
            }
        }

        @Override
        public void onGoAwayReceived(int lastStream, long error, ByteBuf detail) {
            ended = true;
        }

        private final class SocketEvents extends ChannelInboundHandlerAdapter {
            @Override
            public void channelActive(ChannelHandlerContext own) throws Http2Exception {
                context = own.pipeline().context(http2);
                http2.decoder()
                        .flowController()
                        .incrementWindowSize(http2.connection().connectionStream(), MAX_BYTES);
                sendAll();
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext own, Throwable cause) {
                loop.caught(cause);
                var unused = own.close();
            }
        }
    }
}
