package dev.drydock.live.discovery;

import dev.drydock.live.fleet.Installation;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.ZooKeeperPlan;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A session of ZooKeeper's own client, which pings, reconnects and restores watches. The client comes from the
 * installation's jars, so that Drydock need not ship it, and is called by reflection.
 */
final class ZooKeeperSession {
    private static final String PACKAGE = "org.apache.zookeeper.";

    private final ClassLoader loader = loader();
    private final Class<?> client = type("ZooKeeper");
    private final Class<?> watcherType = type("Watcher");
    private final String nodes;
    private final int timeoutMillis;
    private final Object watcher;

    /** Null while there is no session. */
    private Object session;

    /** A call of the client. */
    private interface Call {
        Object make() throws ReflectiveOperationException;
    }

    /**
     * Loads the client, without opening a session.
     *
     * @param events is called on the client's thread when a watch fires or the state of the session changes
     */
    ZooKeeperSession(ZooKeeperPlan plan, List<Address> nodes, Runnable events) {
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

    private static ClassLoader loader() {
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

    /** Opens a session unless there is one that has not expired. Returns true if it has opened one. */
    boolean open() throws IOException {
        if (session != null
                && (Boolean) call(() -> type("ZooKeeper$States")
                        .getMethod("isAlive")
                        .invoke(client.getMethod("getState").invoke(session)))) {
            return false;
        }
        close();
        session = call(() ->
                client.getConstructor(String.class, int.class, watcherType).newInstance(nodes, timeoutMillis, watcher));
        return true;
    }

    /** Creates the node of a service unless it exists, and returns its path. */
    String service(String service) throws IOException {
        String path = "/service-" + service;
        try {
            if (!exists(path)) {
                create(path, "PERSISTENT");
            }
        } catch (IOException e) {
            if (!type("KeeperException$NodeExistsException").isInstance(e.getCause())) {
                throw e;
            }
        }
        return path;
    }

    /** Creates a node without data, in the {@code CreateMode} of this name. */
    void create(String path, String mode) throws IOException {
        Class<?> modes = type("CreateMode");
        call(() -> client.getMethod("create", String.class, byte[].class, List.class, modes)
                .invoke(
                        session,
                        path,
                        new byte[0],
                        type("ZooDefs$Ids").getField("OPEN_ACL_UNSAFE").get(null),
                        modes.getField(mode).get(null)));
    }

    boolean exists(String path) throws IOException {
        return call(() ->
                        client.getMethod("exists", String.class, boolean.class).invoke(session, path, false))
                != null;
    }

    /** Returns the names of a node's children, and leaves a watch that fires once. */
    List<String> watchChildren(String path) throws IOException {
        List<?> children = (List<?>) call(() ->
                client.getMethod("getChildren", String.class, boolean.class).invoke(session, path, true));
        return children.stream().map(String::valueOf).toList();
    }

    /** Closes the session, which deletes its ephemeral nodes. */
    void close() throws IOException {
        if (session != null) {
            call(() -> client.getMethod("close").invoke(session));
            session = null;
        }
    }

    private static Object call(Call call) throws IOException {
        try {
            return call.make();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException || e.getCause() instanceof Error) {
                throw new IllegalStateException("ZooKeeper's client failed: " + e.getCause(), e);
            }
            throw new IOException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of ZooKeeper's client is not supported: " + e, e);
        }
    }
}
