package dev.drydock.live.load;

import dev.drydock.live.plan.Address;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A server with one thread whose answers are defined by a test. */
public final class HttpDouble implements AutoCloseable {
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Channel listening;

    /** A request. */
    public record Call(String path, String body, Map<String, String> headers) {}

    /**
     * An answer.
     *
     * @param status of HTTP; 0 breaks the connection, -1 sends no answer
     * @param afterNanos delay of the answer
     */
    public record Answer(int status, String body, Map<String, String> headers, long afterNanos) {
        static final Answer BREAK = new Answer(0, "", Map.of(), 0);
        static final Answer NOTHING = new Answer(-1, "", Map.of(), 0);

        /** Returns an immediate answer. */
        public static Answer of(int status, String body) {
            return new Answer(status, body, Map.of(), 0);
        }

        Answer after(long nanos) {
            return new Answer(status, body, headers, nanos);
        }

        Answer with(Map<String, String> others) {
            return new Answer(status, body, others, afterNanos);
        }
    }

    /** Creates a server that answers with this function. */
    public HttpDouble(Function<Call, Answer> speaker) {
        listening = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, 1_024)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(new HttpServerCodec())
                                .addLast(new HttpObjectAggregator(2 << 20))
                                .addLast(new Speaking(speaker));
                    }
                })
                .bind("127.0.0.1", 0)
                .syncUninterruptibly()
                .channel();
    }

    /** Returns its address. */
    public Address address() {
        return new Address("127.0.0.1", ((InetSocketAddress) listening.localAddress()).getPort());
    }

    private static final class Speaking extends SimpleChannelInboundHandler<FullHttpRequest> {
        private final Function<Call, Answer> speaker;

        Speaking(Function<Call, Answer> speaker) {
            this.speaker = speaker;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
            Map<String, String> headers = new TreeMap<>();
            request.headers().forEach(header -> headers.put(header.getKey(), header.getValue()));
            String body = request.content().toString(StandardCharsets.UTF_8);
            // Requests of generators before a run do not belong to it.
            Answer said = request.uri().equals("/status")
                    ? Answer.of(200, "{}")
                    : speaker.apply(new Call(request.uri(), body, headers));
            if (said.status() == -1) {
                return;
            }
            if (said.afterNanos() > 0) {
                var unused =
                        context.executor().schedule(() -> say(context, said), said.afterNanos(), TimeUnit.NANOSECONDS);
            } else {
                say(context, said);
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            // A client that gives up resets its connection.
            if (!(cause instanceof IOException)) {
                context.fireExceptionCaught(cause);
            }
        }

        private static void say(ChannelHandlerContext context, Answer said) {
            if (said.status() == 0) {
                var unused = context.close();
                return;
            }
            byte[] body = said.body().getBytes(StandardCharsets.UTF_8);
            DefaultFullHttpResponse response = new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(said.status()), Unpooled.wrappedBuffer(body));
            response.headers().set("content-length", body.length);
            said.headers().forEach(response.headers()::set);
            var unused = context.writeAndFlush(response);
        }
    }

    @Override
    public void close() {
        var unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }
}
