package dev.drydock.scenario.live;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ProxyPart;
import dev.drydock.live.proxy.ProxySystem;
import dev.drydock.live.system.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real proxy on loopback with the configuration of a plan, in front of servers that count their connections. */
final class RunningProxy implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final int PATIENCE_MILLIS = 30_000;

    private final List<HttpServer> servers = new ArrayList<>();
    private final Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
    private final Semaphore arrived = new Semaphore(0);
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);
    private final int port;
    private final Process process;

    RunningProxy(LiveTrialPlan plan, ProxySystem system, Installation installation, Path folder)
            throws IOException, InterruptedException {
        List<Address> addresses = new ArrayList<>();
        // The servers come first, then the proxy and the load generator.
        for (int i = 0; i < plan.processes() - 2; i++) {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", this::handle);
            server.start();
            servers.add(server);
            addresses.add(new Address(HOST, server.getAddress().getPort()));
        }
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        addresses.addAll(List.of(new Address(HOST, port), new Address(HOST, port)));
        ProxyPart part = (ProxyPart) plan.plan(addresses.stream()
                        .map(at -> new ProcessAddress(at, at, at, folder.toString()))
                        .toList())
                .members()
                .get(servers.size())
                .part();
        ProxySystem.Configuration configuration = system.configure(part);
        Files.writeString(folder.resolve(configuration.file()), configuration.text());
        process = Program.builder(
                        system.command(part, installation.files().getFirst().getParent()), folder)
                .start();
        while (!listens()) {
            if (!process.isAlive()) {
                servers.forEach(server -> server.stop(0));
                throw new IOException(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            }
            Thread.sleep(10);
        }
    }

    private boolean listens() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private void handle(HttpExchange exchange) throws IOException {
        clients.add(exchange.getRemoteAddress());
        arrived.release();
        gate.join();
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    /** Sends a request on a connection of its own, and returns the whole answer. */
    CompletableFuture<String> ask() {
        return CompletableFuture.supplyAsync(
                this::exchange, task -> Thread.ofVirtual().start(task));
    }

    private String exchange() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream()
                    .write("GET /work HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends requests, and waits until servers have them. They are answered after {@link #release}. */
    List<CompletableFuture<String>> occupy(int requests) throws InterruptedException {
        gate = new CompletableFuture<>();
        List<CompletableFuture<String>> answers =
                Stream.generate(this::ask).limit(requests).toList();
        if (!arrived.tryAcquire(requests, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
            throw new AssertionError("the servers did not get " + requests + " requests");
        }
        return answers;
    }

    void release() {
        gate.complete(null);
    }

    /** Returns the number of connections on which servers have got requests. */
    int connections() {
        return clients.size();
    }

    @Override
    public void close() {
        release();
        List<ProcessHandle> workers = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        workers.forEach(ProcessHandle::destroyForcibly);
        servers.forEach(server -> server.stop(0));
    }
}
