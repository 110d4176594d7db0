package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.local.ReservedPorts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A private etcd and API server from the PATH, with or without scheduler and controllers. Only the API server has a
 * port, on loopback and behind a random token. All failures are {@link FleetException}s.
 */
public final class ControlPlane implements AutoCloseable {
    private static final String MODELLED = "1.34";
    private static final String SERVER = "kube-apiserver";
    private static final String SCHEDULER = "kube-scheduler";
    private static final String CONTROLLERS = "kube-controller-manager";
    static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final long POLL_MILLIS = 50;

    /** These addresses are names of sockets in the private folder; etcd demands that they look like host and port. */
    private static final String ETCD_FLAGS = """
            --data-dir=data --unsafe-no-fsync --enable-grpc-gateway=false --election-timeout=100 --heartbeat-interval=20
            --listen-client-urls=unix://localhost:0 --advertise-client-urls=unix://localhost:0
            --listen-peer-urls=unix://127.0.0.1:0 --initial-advertise-peer-urls=unix://127.0.0.1:0
            --initial-cluster=default=unix://127.0.0.1:0
            """;

    /** Services get kubeadm's range of addresses. Nothing is sent there. */
    private static final String SERVER_FLAGS = """
            --etcd-servers=unix://localhost:0 --bind-address=127.0.0.1 --advertise-address=127.0.0.1 --cert-dir=.
            --endpoint-reconciler-type=none --token-auth-file=tokens --anonymous-auth=false --authorization-mode=RBAC
            --allow-privileged --service-cluster-ip-range=10.96.0.0/12 --service-account-issuer=https://127.0.0.1
            --service-account-key-file=accounts.pub --service-account-signing-key-file=accounts.key
            --egress-selector-config-file=egress --profiling=false
            """;

    /** Sends the server's calls to webhooks, extensions, nodes and pods to a socket that does not exist. */
    private static final String NO_EGRESS = """
            apiVersion: apiserver.k8s.io/v1beta1
            kind: EgressSelectorConfiguration
            egressSelections:
            - {name: cluster, connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: nowhere}}}}
            - {name: controlplane, connection: {proxyProtocol: HTTPConnect, transport: {uds: {udsName: nowhere}}}}
            """;

    private static final String CLIENT_FLAGS = "--kubeconfig=config --leader-elect=false --secure-port=0 ";
    private static final String CONTROLLER_FLAGS =
            "--root-ca-file=apiserver.crt --service-account-private-key-file=accounts.key --flex-volume-plugin-dir=flex";

    private static final ThreadLocal<Kept> KEPT = new InheritableThreadLocal<>();

    private final List<String> clients;
    private final Components components;
    private final Applier applier = new Applier(this);
    private volatile KubeApi api;
    private String version;
    private Kept keeper;

    private ControlPlane(List<String> clients) {
        this.clients = clients;
        components =
                new Components(Components.find(Stream.concat(Stream.of(SERVER, "etcd", "kubectl"), clients.stream())
                        .toList()));
    }

    /** Starts a control plane with scheduler and controllers. */
    public static ControlPlane start() {
        return with(List.of(SCHEDULER, CONTROLLERS));
    }

    /** Starts one that only checks and stores objects. */
    public static ControlPlane apiOnly() {
        return with(List.of());
    }

    /** Starts one with a scheduler, for callers that create pods themselves. */
    public static ControlPlane withoutControllers() {
        return with(List.of(SCHEDULER));
    }

    /**
     * Until the result is closed, control planes of this thread and the threads that it starts are emptied and used
     * again, instead of stopped. A start costs seconds.
     */
    public static Kept keep() {
        KEPT.set(new Kept());
        return KEPT.get();
    }

    /** Control planes that wait for their next use. */
    public static final class Kept implements AutoCloseable {
        private final Map<List<String>, ControlPlane> idle = new ConcurrentHashMap<>();
        private volatile boolean closed;

        private Kept() {}

        @Override
        public void close() {
            closed = true;
            KEPT.remove();
            idle.values().forEach(ControlPlane::stop);
            idle.clear();
        }
    }

    private static ControlPlane with(List<String> clients) {
        Kept kept = KEPT.get();
        ControlPlane plane = kept == null ? null : kept.idle.remove(clients);
        if (plane == null) {
            plane = new ControlPlane(clients);
            plane.keeper = kept;
            try {
                plane.startServer();
                plane.startClients();
            } catch (RuntimeException e) {
                plane.stop();
                throw e;
            }
        }
        return plane;
    }

    private void startServer() {
        try (ReservedPorts ports = new ReservedPorts()) {
            Process etcd = components.serve("etcd", ETCD_FLAGS);
            int port = ports.next().port();
            String address = "https://127.0.0.1:" + port;
            String token = Credentials.write(components, address);
            components.write("egress", NO_EGRESS);
            awaitStart("etcd", () -> components.has("localhost:0"));
            components.serve(SERVER, SERVER_FLAGS + "--secure-port=" + port);
            // The key is written after the certificate.
            awaitStart(SERVER, () -> components.has("apiserver.key"));
            api = new KubeApi(
                    address, token, Credentials.trusting(components.read("apiserver.crt")), components::check);
            // Without etcd, the server would hold every request for a minute.
            var unused = etcd.onExit().thenRun(api::close);
            awaitStart(SERVER, this::isReady);
            version = api.get("/version").path("gitVersion").asString("").replaceAll("^v|[-+].*", "");
        } catch (IOException e) {
            throw new FleetException("the API server needs a free port on 127.0.0.1: " + e.getMessage(), e);
        }
    }

    private boolean isReady() {
        try {
            return api.send("GET", "/readyz", null).isOk();
        } catch (FleetException notListening) {
            return false;
        }
    }

    private void startClients() {
        clients.forEach(
                each -> components.serve(each, CLIENT_FLAGS + (each.equals(CONTROLLERS) ? CONTROLLER_FLAGS : "")));
        if (hasControllers()) {
            awaitStart(
                    CONTROLLERS,
                    () -> api.get("/api/v1/namespaces/default/serviceaccounts/default")
                            .isObject());
        }
        applier.prepare("default");
        if (clients.contains(SCHEDULER)) {
            // It has no port to ask, but it is at work once it finds no node for a pod.
            applier.prepare(SchedulerProbe.NAMESPACE);
            awaitStart(SCHEDULER, () -> SchedulerProbe.pass(this, () -> api.list("/api/v1/pods"), PATIENCE));
        }
    }

    private void awaitStart(String program, BooleanSupplier ready) {
        if (!await(PATIENCE, ready)) {
            throw new FleetException(program + " was not ready after " + PATIENCE.toMinutes() + " minutes"
                    + components.lastWords(program));
        }
    }

    boolean hasControllers() {
        return clients.contains(CONTROLLERS);
    }

    public KubeApi api() {
        return api;
    }

    /** Returns the version of the API server, such as {@code 1.34.3}. */
    public String version() {
        return version;
    }

    /** Returns a sentence if this is not the version that Drydock models. */
    public List<String> warnings() {
        return version.startsWith(MODELLED + ".")
                ? List.of()
                : List.of("Kubernetes " + version + " is installed, but the model follows " + MODELLED + ".");
    }

    /** Creates or updates objects in their order, like {@code kubectl apply}, and creates missing namespaces. */
    public List<Applied> apply(List<KubeObject> objects) {
        return objects.stream().map(applier::apply).toList();
    }

    /** Runs kubectl against this control plane. */
    public Kubectl.Result kubectl(Duration limit, String... arguments) {
        return Kubectl.run(components, limit, arguments);
    }

    Kubectl.Result kubectlApply(JsonNode object) {
        components.write("object.json", object.toString());
        return kubectl(PATIENCE, "apply", "-f", "object.json");
    }

    /** Polls a condition and {@link #check}; returns false if the time is up. */
    public boolean await(Duration limit, BooleanSupplier condition) {
        long start = System.nanoTime();
        while (true) {
            check();
            if (condition.getAsBoolean()) {
                return true;
            }
            if (System.nanoTime() - start >= limit.toNanos()) {
                return false;
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                throw Components.interrupted(e);
            }
        }
    }

    /** Fails if a component has ended or a watch has failed. */
    public void check() {
        components.check();
        if (api != null) {
            api.checkWatches();
        }
    }

    /** Closes all watches, and deletes what was applied, with all workloads, volumes and Nodes. */
    public void empty() {
        api.closeWatches();
        Emptying.run(this, applier.takeCreated());
        applier.prepare("default");
    }

    @Override
    public void close() {
        boolean kept = false;
        try {
            if (keeper != null && !keeper.closed) {
                empty();
                kept = equals(keeper.idle.computeIfAbsent(clients, key -> this));
            }
        } finally {
            if (!kept) {
                stop();
            }
        }
    }

    private void stop() {
        if (api != null) {
            api.close();
        }
        components.close();
    }
}
