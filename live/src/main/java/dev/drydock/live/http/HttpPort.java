package dev.drydock.live.http;

import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.HttpLimits;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * An HTTP server port. A connection handles one request at a time; further requests wait. Connections that are idle for
 * a minute, or whose request or reader is too slow, are closed.
 */
public final class HttpPort implements AutoCloseable {
    private static final int LEAST_BACKLOG = 1_024;
    private static final long SWEEPS_PER_PATIENCE = 4;
    private static final long MOST_SWEEP_NANOS = 1_000_000_000L;

    final Loop loop;
    final HttpLimits limits;
    final Handler handler;
    final Refusals refusals;
    final HttpDate date = new HttpDate();
    private final Set<ServerConnection> connections = new LinkedHashSet<>();
    private final LoopTimer sweep;
    private long sweepDue;
    private Channel listener;

    /** Handles requests. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Checks a request before its body is read.
         *
         * @throws HttpException to refuse the request with this answer and close the connection
         */
        default void admit(Headers headers) throws HttpException {}

        /**
         * Answers a request, immediately or later.
         *
         * @throws HttpException to answer an invalid request
         */
        void handle(Exchange exchange) throws HttpException;
    }

    /** Receives refused requests and connections, with the reason. */
    @FunctionalInterface
    public interface Refusals {
        /** A request or connection was refused. */
        void refused(String who, String why);
    }

    private HttpPort(Loop loop, HttpLimits limits, Handler handler, Refusals refusals) {
        this.loop = loop;
        this.limits = limits;
        this.handler = handler;
        this.refusals = refusals;
        this.sweep = loop.timer(this::sweep);
    }

    /**
     * Opens a port that listens immediately. For any thread except the loop's.
     *
     * @throws IOException when it cannot listen
     */
    public static HttpPort open(Loop loop, Address at, HttpLimits limits, Handler handler, Refusals refusals)
            throws IOException {
        HttpPort port = new HttpPort(loop, limits, handler, refusals);
        var bound = new ServerBootstrap()
                .group(loop.events())
                .channel(NioServerSocketChannel.class)
                // A paused process accepts no connections, so they all wait here.
                .option(ChannelOption.SO_BACKLOG, Math.max(LEAST_BACKLOG, limits.connections()))
                // A local fleet keeps the port reserved.
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOCATOR, Loop.BUFFERS)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        port.take(channel);
                    }
                })
                .bind(at.socketAddress())
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(
                    "cannot listen on " + at + ": " + bound.cause().getMessage(), bound.cause());
        }
        port.listener = bound.channel();
        loop.execute(port::sweepLater);
        return port;
    }

    /** Returns the number of open connections. */
    public int connections() {
        return connections.size();
    }

    @Override
    public void close() {
        var unused = listener.close();
        sweep.cancel();
        new ArrayList<>(connections).forEach(ServerConnection::close);
    }

    private void take(SocketChannel channel) {
        if (connections.size() >= limits.connections()) {
            refusals.refused(String.valueOf(channel.remoteAddress()), "too many connections");
            var unused = channel.close();
            return;
        }
        connections.add(new ServerConnection(this, channel));
    }

    void left(ServerConnection connection) {
        connections.remove(connection);
    }

    private void sweepLater() {
        sweepDue = loop.now() + Math.min(MOST_SWEEP_NANOS, Math.max(1, limits.patienceNanos() / SWEEPS_PER_PATIENCE));
        sweep.at(sweepDue);
    }

    private void sweep() {
        long now = loop.now();
        for (ServerConnection connection : new ArrayList<>(connections)) {
            connection.sweep(now, Math.max(0, now - sweepDue));
        }
        sweepLater();
    }
}
