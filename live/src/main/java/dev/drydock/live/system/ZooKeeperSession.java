package dev.drydock.live.system;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ZooKeeperPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.SocketException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A session of ZooKeeper's own client, which pings, reconnects and restores watches. The client comes from the
 * installation's jars, so that Drydock need not ship it, and is called by reflection.
 */
public final class ZooKeeperSession {
    /** A version that every node has. */
    static final int ANY_VERSION = -1;

    private static final String PACKAGE = "org.apache.zookeeper.";

    // Values of KeeperException.Code.
    private static final int OK = 0;
    private static final int CONNECTION_LOSS = -4;
    private static final int NO_NODE = -101;
    private static final int BAD_VERSION = -103;
    private static final int NODE_EXISTS = -110;

    private static ClassLoader shared;

    private final ClassLoader loader = loader();
    private final Class<?> client = type("ZooKeeper");
    private final Class<?> watcherType = type("Watcher");
    private final Method getState = method(client, "getState");
    private final Method isConnected = method(type("ZooKeeper$States"), "isConnected");
    private final Method getVersion = method(type("data.Stat"), "getVersion");
    private final AsyncMethod create =
            new AsyncMethod("create", "String", String.class, byte[].class, List.class, type("CreateMode"));
    private final AsyncMethod setData = new AsyncMethod("setData", "Stat", String.class, byte[].class, int.class);
    private final AsyncMethod getData = new AsyncMethod("getData", "Data", String.class, boolean.class);
    private final AsyncMethod sync = new AsyncMethod("sync", "Void", String.class);
    private final Object openAccess = constant("ZooDefs$Ids", "OPEN_ACL_UNSAFE");
    private final Object persistent = constant("CreateMode", "PERSISTENT");
    private final String nodes;
    private final int timeoutMillis;
    private final Object watcher;

    /** Null before the first session; later it may be one that has ended. */
    private volatile Object session;

    /** The content of a node. */
    record Data(String text, int version) {}

    /** A call of the client. */
    private interface Call {
        Object make() throws ReflectiveOperationException;
    }

    /**
     * Loads the client, without opening a session.
     *
     * @param events is called on the client's thread when a watch fires or the state of the session changes
     */
    public ZooKeeperSession(ZooKeeperPlan plan, List<Address> nodes, Runnable events) {
        this.nodes = nodes.stream().map(Address::toString).collect(Collectors.joining(","));
        this.timeoutMillis = plan.sessionMillis();
        this.watcher = Proxy.newProxyInstance(
                loader, new Class<?>[] {watcherType}, (self, method, arguments) -> switch (method.getName()) {
                    // The client keeps watchers in sets, and has only this one.
                    case "equals" -> watcherType.isInstance(arguments[0]);
                    case "hashCode" -> 0;
                    case "toString" -> "watcher";
                    default -> {
                        events.run();
                        yield null;
                    }
                });
    }

    private static synchronized ClassLoader loader() {
        if (shared == null) {
            shared = newLoader();
        }
        return shared;
    }

    private static ClassLoader newLoader() {
        System.setProperty("zookeeper.sasl.client", "false");
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
        try (Stream<Path> files = Files.list(Installation.folder())) {
            List<URL> jars = new ArrayList<>();
            for (Path jar : files.sorted().toList()) {
                jars.add(jar.toUri().toURL());
            }
            return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read ZooKeeper's jars: " + e, e);
        }
    }

    private Class<?> type(String name) {
        try {
            return Class.forName(PACKAGE + name, true, loader);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("ZooKeeper's jars lack " + PACKAGE + name, e);
        }
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) {
        return (Method) reflect(() -> type.getMethod(name, parameters));
    }

    private Object constant(String type, String name) {
        return reflect(() -> type(type).getField(name).get(null));
    }

    /** Opens a session unless there is one that has not expired. Returns true if it has opened one. */
    public synchronized boolean open() throws IOException {
        if (session != null
                && (Boolean)
                        call(() -> type("ZooKeeper$States").getMethod("isAlive").invoke(getState.invoke(session)))) {
            return false;
        }
        close();
        session = call(() ->
                client.getConstructor(String.class, int.class, watcherType).newInstance(nodes, timeoutMillis, watcher));
        return true;
    }

    /** Creates the node of a service unless it exists, and returns its path. */
    public String service(String service) throws IOException {
        String path = "/service-" + service;
        if (!exists(path)) {
            try {
                add(path, "").join();
            } catch (CompletionException e) {
                throw AsyncClient.failure(e);
            }
        }
        return path;
    }

    /** Creates a node without data, in the {@code CreateMode} of this name. */
    public void create(String path, String mode) throws IOException {
        call(() -> client.getMethod("create", String.class, byte[].class, List.class, type("CreateMode"))
                .invoke(session, path, new byte[0], openAccess, constant("CreateMode", mode)));
    }

    /** Returns true if the session has a connection. Without one, calls would wait for the next. */
    boolean isConnected() {
        return session != null && (Boolean) reflect(() -> isConnected.invoke(getState.invoke(session)));
    }

    /** Creates a lasting node with this text. Returns false if it exists. */
    CompletableFuture<Boolean> add(String path, String text) {
        return create.call(path, text.getBytes(StandardCharsets.UTF_8), openAccess, persistent)
                .thenApply(Optional::isPresent);
    }

    /** Replaces the text of a node. Returns false if it does not exist or has another version. */
    CompletableFuture<Boolean> set(String path, String text, int version) {
        return setData.call(path, text.getBytes(StandardCharsets.UTF_8), version)
                .thenApply(Optional::isPresent);
    }

    /** Reads a node from the copy of the connected server; empty if it does not exist. */
    CompletableFuture<Optional<Data>> get(String path) {
        return getData.call(path, false).thenApply(found -> found.map(this::data));
    }

    private Data data(List<Object> results) {
        int version = (Integer) reflect(() -> getVersion.invoke(results.get(1)));
        return new Data(new String((byte[]) results.get(0), StandardCharsets.UTF_8), version);
    }

    /** Completes when the connected server has all that its leader has committed. */
    CompletableFuture<?> sync(String path) {
        return sync.call(path);
    }

    /** A method of the client whose last parameters are a callback and a context, which is the call's future here. */
    private final class AsyncMethod {
        private final Method method;
        private final Object callback;

        AsyncMethod(String name, String callbackKind, Class<?>... parameters) {
            Class<?> callbacks = type("AsyncCallback$" + callbackKind + "Callback");
            method = method(client, name, with(parameters, callbacks, Object.class));
            callback = Proxy.newProxyInstance(loader, new Class<?>[] {callbacks}, (self, called, arguments) -> {
                // The code, the path, the context, and then the results.
                ((Pending) arguments[2])
                        .end((Integer) arguments[0], Arrays.asList(arguments).subList(3, arguments.length));
                return null;
            });
        }

        /** Returns the results; empty if the node's existence or version did not allow the call. */
        CompletableFuture<Optional<List<Object>>> call(Object... arguments) {
            Pending pending = new Pending(new CompletableFuture<>());
            reflect(() -> method.invoke(session, with(arguments, callback, pending)));
            return pending.future();
        }

        private static <T> T[] with(T[] first, T callback, T context) {
            T[] all = Arrays.copyOf(first, first.length + 2);
            all[first.length] = callback;
            all[first.length + 1] = context;
            return all;
        }
    }

    private record Pending(CompletableFuture<Optional<List<Object>>> future) {
        void end(int code, List<Object> results) {
            switch (code) {
                case OK -> future.complete(Optional.of(results));
                case NO_NODE, BAD_VERSION, NODE_EXISTS -> future.complete(Optional.empty());
                case CONNECTION_LOSS ->
                    future.completeExceptionally(new SocketException("the connection to ZooKeeper was lost"));
                default -> future.completeExceptionally(new IOException("ZooKeeper answered with the code " + code));
            }
        }
    }

    /** Returns true if a node exists. */
    public boolean exists(String path) throws IOException {
        return call(() ->
                        client.getMethod("exists", String.class, boolean.class).invoke(session, path, false))
                != null;
    }

    /** Returns the names of a node's children, and leaves a watch that fires once. */
    public List<String> watchChildren(String path) throws IOException {
        List<?> children = (List<?>) call(() ->
                client.getMethod("getChildren", String.class, boolean.class).invoke(session, path, true));
        return children.stream().map(String::valueOf).toList();
    }

    /** Closes the session, which deletes its ephemeral nodes. */
    public void close() throws IOException {
        if (session != null) {
            call(() -> client.getMethod("close").invoke(session));
        }
    }

    /** Makes a call that does not wait for the network. */
    private static Object reflect(Call call) {
        try {
            return call(call);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Object call(Call call) throws IOException {
        try {
            return call.make();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException || e.getCause() instanceof Error) {
                throw new IllegalStateException("ZooKeeper's client failed: " + e.getCause(), e);
            }
            IOException failure = e.getCause().getClass().getSimpleName().equals("ConnectionLossException")
                    ? new SocketException(e.getCause().toString())
                    : new IOException(e.getCause().toString());
            failure.initCause(e.getCause());
            throw failure;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of ZooKeeper's client is not supported: " + e, e);
        }
    }
}
