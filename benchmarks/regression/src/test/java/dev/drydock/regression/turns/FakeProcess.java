package dev.drydock.regression.turns;

import dev.drydock.turns.Connection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A thread that behaves like a measured process, or misbehaves. */
final class FakeProcess implements Participant {
    private final String name;
    private final String place;
    private final Script script;
    private final CompletableFuture<Optional<String>> end = new CompletableFuture<>();
    private volatile boolean killed;
    private Thread thread;

    /** What it does once it is connected. What it returns is why it failed, if it did. */
    interface Script {
        Optional<String> run(Connection connection) throws IOException;
    }

    FakeProcess(String name, TurnTaking conductor, int side, Script script) {
        this(name, conductor.environment(side).get(Connection.VARIABLE), script);
    }

    FakeProcess(String name, String place, Script script) {
        this.name = name;
        this.place = place;
        this.script = script;
    }

    /** Takes this many turns. */
    static Script turns(int count) {
        return connection -> {
            for (int i = 0; i < count; i++) {
                ready(connection);
                report(connection);
            }
            return Optional.empty();
        };
    }

    static void ready(Connection connection) throws IOException {
        connection.send("ready", "600000", "20", "100");
        connection.receive();
    }

    static void report(Connection connection) throws IOException {
        connection.send(
                "done", "false", "1000", "20.5", "21.5", "1.5", "16.0", "false", "0", "1", "16.0", "0", "events",
                "3.0");
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public CompletableFuture<Optional<String>> start() {
        thread = Thread.ofVirtual().start(() -> end.complete(run()));
        return end;
    }

    private Optional<String> run() {
        int blank = place.indexOf(' ');
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(place.substring(0, blank)));
                Connection connection = new Connection(socket)) {
            connection.send(place.substring(blank + 1), "turns");
            return script.run(connection);
        } catch (IOException e) {
            return Optional.of("connection lost");
        }
    }

    @Override
    public void kill() {
        killed = true;
        thread.interrupt();
        end.complete(Optional.of("killed"));
    }

    boolean isKilled() {
        return killed;
    }

    @Override
    public List<String> lastLines() {
        return List.of("last words of " + name);
    }
}
