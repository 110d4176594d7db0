package dev.drydock.regression.turns;

import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundWatch;
import dev.drydock.turns.Connection;
import dev.drydock.turns.JmhHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.random.RandomGenerator;

/**
 * Lets processes take turns, so that only one of them works at a time. They connect over the loopback interface and
 * authenticate with their side's token.
 *
 * <p>Simpler methods fail on a busy machine. In a resampling of 130 JMH forks, separate runs with a threshold of 5 % called a
 * build slower than itself in a quarter of the comparisons. Alternating whole forks with a Mann-Whitney test avoided that,
 * but found only 35 % of the slowdowns of 10 %. Ten pairs that took turns found all.
 */
public final class TurnTaking implements AutoCloseable {
    private static final int BACKLOG = 50;
    private static final int TOKEN_BYTES = 16;
    private static final int GREETING_MILLIS = 60_000;

    private final ServerSocket server;
    private final List<String> tokens = new ArrayList<>();
    private final HangLimits limits;

    /** Events of this round's processes. Late events of an earlier round go to that round's queue. */
    private volatile BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    private final List<CompletableFuture<Connection>> hosts = new ArrayList<>();

    /** Waits for processes of this number of sides. */
    public TurnTaking(int sides) {
        this(sides, HangLimits.USUAL);
    }

    TurnTaking(int sides, HangLimits limits) {
        this.limits = limits;
        SecureRandom random = new SecureRandom();
        for (int i = 0; i < sides; i++) {
            byte[] token = new byte[TOKEN_BYTES];
            random.nextBytes(token);
            tokens.add(HexFormat.of().formatHex(token));
            hosts.add(new CompletableFuture<>());
        }
        try {
            server = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on 127.0.0.1", e);
        }
        Thread.ofPlatform().daemon().name("turns").start(this::accept);
    }

    /** Environment variables needed by a process of this side and by its children. */
    public Map<String, String> environment(int side) {
        return Map.of(Connection.VARIABLE, server.getLocalPort() + " " + tokens.get(side));
    }

    /**
     * Starts one process for each side and lets them take turns until all have ended. The side that starts is chosen at
     * random in each round. The watch may cut the round short; its processes are then ended.
     *
     * @throws BrokenBenchmark if a process fails, takes too long or takes no turn; the others are then ended
     */
    public Round round(List<? extends Participant> participants, RandomGenerator random, RoundWatch watch) {
        BlockingQueue<Event> roundEvents = new LinkedBlockingQueue<>();
        events = roundEvents;
        return new ProcessRound(participants, roundEvents, limits, watch).run(random);
    }

    /** Connection to the side's {@link dev.drydock.turns.JmhHost}, once it exists. */
    CompletableFuture<Connection> host(int side) {
        return hosts.get(side);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.ofVirtual().start(() -> authenticate(socket));
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    /** Reads messages of one process until it closes the connection. A connection without a valid token is closed. */
    private void authenticate(Socket socket) {
        try {
            Connection connection = new Connection(socket);
            socket.setSoTimeout(GREETING_MILLIS);
            List<String> greeting = connection.receive();
            socket.setSoTimeout(0);
            int side = greeting.size() == 2 ? tokens.indexOf(greeting.get(0)) : -1;
            if (side >= 0 && greeting.get(1).equals(JmhHost.PURPOSE)) {
                hosts.get(side).complete(connection);
            } else {
                try (connection) {
                    if (side >= 0) {
                        readMessages(side, connection, events);
                    }
                }
            }
        } catch (IOException e) {
            closeQuietly(socket);
        }
    }

    private static void readMessages(int side, Connection connection, BlockingQueue<Event> round) {
        try {
            while (true) {
                round.add(new Event.Message(side, connection, connection.receive()));
            }
        } catch (IOException e) {
            round.add(new Event.Disconnected(side, connection));
        }
    }

    private static void closeQuietly(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // The connection is useless at this point.
        }
    }

    @Override
    public void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
