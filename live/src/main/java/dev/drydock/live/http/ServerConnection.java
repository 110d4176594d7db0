package dev.drydock.live.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;

/** A connection to a port: reads requests, and has them answered in order. */
final class ServerConnection extends ChannelInboundHandlerAdapter {
    private static final long IDLE_NANOS = 60_000_000_000L;
    /** Reading stops while this many requests are queued. */
    private static final int MOST_AHEAD = 16;

    private final HttpPort port;
    private final SocketChannel channel;
    private final ArrayDeque<ParsedRequest> ahead = new ArrayDeque<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    /** The head of the request being received; null if there is none. */
    private HttpRequest head;
    /** True if the client waits for "100 Continue" before it sends the body. */
    private boolean continueAwaited;

    private Exchange current;
    /** An answer that the system has not accepted completely; null if there is none. */
    private ChannelFuture sending;

    private boolean advancing;
    private boolean ends;
    /** True if all further input is discarded until the client closes the connection. */
    private boolean discarding;
    /** True if part of a request has been received. */
    private boolean arriving;
    /** When the current wait began. */
    private long since;

    ServerConnection(HttpPort port, SocketChannel channel) {
        this.port = port;
        this.channel = channel;
        this.since = port.loop.now();
        channel.pipeline().addLast(new Decoder()).addLast(this);
    }

    private final class Decoder extends HttpRequestDecoder {
        Decoder() {
            super(new HttpDecoderConfig()
                    .setMaxInitialLineLength(port.limits.headBytes())
                    .setMaxHeaderSize(port.limits.headBytes()));
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
            if (!arriving && current == null) {
                since = port.loop.now();
            }
            arriving = true;
            super.channelRead(context, bytes);
        }

        /**
         * Refuses requests with both framings: intermediaries that interpret them differently enable request smuggling.
         */
        @Override
        protected void handleTransferEncodingChunkedWithContentLength(HttpMessage message) {
            throw new IllegalArgumentException("a request must not have both Content-Length and Transfer-Encoding");
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) throws IOException {
        try {
            if (!discarding) {
                take((HttpObject) part);
            }
        } catch (HttpException e) {
            discarding = true;
            ahead.add(ParsedRequest.refused(e));
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private void take(HttpObject part) throws HttpException, IOException {
        if (part.decoderResult().isFailure()) {
            throw head == null ? ParsedRequest.undecoded(part.decoderResult().cause()) : ParsedRequest.wrongChunks();
        }
        int most = port.limits.bodyBytes();
        if (part instanceof HttpRequest request) {
            ParsedRequest.require(request, most);
            port.handler.admit(new Headers(request.headers()));
            head = request;
            continueAwaited = ParsedRequest.waitsToContinue(request);
        }
        if (part instanceof HttpContent content) {
            int length = content.content().readableBytes();
            if (length > most - body.size()) {
                throw ParsedRequest.tooLarge(most);
            }
            content.content().readBytes(body, length);
            continueAwaited &= length == 0;
            if (part instanceof LastHttpContent) {
                ahead.add(new ParsedRequest(head, body.toByteArray()));
                body.reset();
                head = null;
                continueAwaited = false;
                arriving = false;
            }
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        advance();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        port.loop.caught(cause);
        close();
    }

    /** Handles queued requests while each is answered immediately. */
    private void advance() {
        if (advancing) {
            return;
        }
        advancing = true;
        while (current == null && !ends && sending == null && !ahead.isEmpty() && channel.isActive()) {
            begin(ahead.remove());
        }
        advancing = false;
        if (continueAwaited && current == null && !ends) {
            continueAwaited = false;
            write("HTTP/1.1 100 Continue\r\n\r\n");
        }
        channel.config().setAutoRead(discarding || ahead.size() < MOST_AHEAD);
    }

    private void begin(ParsedRequest request) {
        Exchange exchange = new Exchange(this, request, port.loop.now());
        current = exchange;
        if (request.refusal() != null) {
            port.refusals.refused(who(), request.refusal().getMessage());
            exchange.answer(request.refusal());
        } else if (request.target().equals("*")) {
            exchange.answer(200, new HeaderText());
        } else {
            try {
                port.handler.handle(exchange);
            } catch (HttpException e) {
                exchange.answer(e);
            } catch (RuntimeException e) {
                exchange.answer(500, new HeaderText());
                port.loop.guarded(() -> {
                    throw e;
                });
            }
        }
    }

    SocketChannel channel() {
        return channel;
    }

    void execute(Runnable task) {
        port.loop.execute(task);
    }

    String date() {
        return port.date.header();
    }

    /** Sends the answer to the current request. */
    void answer(byte[] bytes, boolean last) {
        current = null;
        ends |= last;
        since = port.loop.now();
        ChannelFuture sent = channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
        if (sent.isDone()) {
            sent();
        } else {
            sending = sent;
            sent.addListener(done -> {
                sending = null;
                sent();
            });
        }
    }

    private void sent() {
        if (ends && channel.isActive()) {
            // Closing immediately would discard the answer as long as input is unread.
            discarding = true;
            since = port.loop.now();
            channel.config().setAutoRead(true);
            var unused = channel.shutdownOutput();
        } else {
            advance();
        }
    }

    void write(String text) {
        var unused = channel.writeAndFlush(
                Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.ISO_8859_1)), channel.voidPromise());
    }

    /**
     * Closes the connection if the client is too slow or idle for too long.
     *
     * @param lateNanos time that does not count, because this process was paused and read nothing
     */
    void sweep(long now, long lateNanos) {
        since = Math.min(now, since + lateNanos);
        boolean waits = current == null || sending != null;
        boolean slow = waits && (sending != null || arriving || ends);
        if (slow && now - since > port.limits.patienceNanos()) {
            if (!ends) {
                port.refusals.refused(who(), "too slow");
            }
            close();
        } else if (waits && now - since > IDLE_NANOS) {
            close();
        }
    }

    private String who() {
        return String.valueOf(channel.remoteAddress());
    }

    void close() {
        var unused = channel.close();
        port.left(this);
        Exchange left = current;
        current = null;
        if (left != null) {
            port.loop.guarded(left::disconnected);
        }
    }
}
