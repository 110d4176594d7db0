package dev.drydock.live.kube;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.kube.Applied.Outcome;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Applies objects one by one. A new object is posted as kubectl posts it, which saves a process for each; an existing
 * one is left to kubectl, which computes the patch.
 */
final class Applier {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String STRICT = "?fieldValidation=Strict&fieldManager=kubectl-client-side-apply";
    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final int UNAVAILABLE = 503;
    private static final Duration EFFECT = Duration.ofSeconds(30);

    private final ControlPlane plane;
    private final Set<String> namespaces = new HashSet<>();
    private final List<String> created = new ArrayList<>();
    /** The server's description of each kind, by API version and kind. */
    private final Map<String, JsonNode> resources = new HashMap<>();

    Applier(ControlPlane plane) {
        this.plane = plane;
    }

    /** Returns the paths of the objects that were created, and forgets them. */
    List<String> takeCreated() {
        List<String> paths = List.copyOf(created);
        created.clear();
        namespaces.clear();
        resources.clear();
        return paths;
    }

    /** Creates a namespace and its default account. If its name is invalid, the server refuses the objects in it. */
    void prepare(String namespace) {
        if (namespaces.add(namespace)) {
            plane.api().send("POST", NAMESPACES, named(namespace));
            plane.api().send("POST", NAMESPACES + "/" + encoded(namespace) + "/serviceaccounts", named("default"));
        }
    }

    private static Object named(String name) {
        return Map.of("metadata", Map.of("name", name));
    }

    Applied apply(KubeObject object) {
        Optional<JsonNode> resource = resource(object.apiVersion(), object.kind());
        if (resource.isEmpty()) {
            return unknown(object);
        }
        if (object.name().isEmpty() || object.json().has("items")) {
            return result(object, Outcome.REFUSED, "kubectl apply needs one object with a metadata.name", List.of());
        }
        String collection = root(object.apiVersion());
        if (resource.get().path("namespaced").asBoolean()) {
            prepare(object.namespace());
            collection += "/namespaces/" + encoded(object.namespace());
        }
        collection += "/" + resource.get().path("name").asString();
        ObjectNode safe = (ObjectNode) object.json().deepCopy();
        String removed = Precautions.disarm(safe);
        if (Precautions.calls(object) || !removed.isEmpty()) {
            KubeApi.Reply tried =
                    plane.api().send("POST", collection + STRICT + "&dryRun=All", asCreated(object.json()));
            if (!tried.isOk() && !tried.body().path("reason").asString("").equals("AlreadyExists")) {
                return result(object, Outcome.REFUSED, tried.message(), tried.warnings());
            }
            if (Precautions.calls(object)) {
                return result(object, Outcome.LEFT_OUT, "the server would call its address", tried.warnings());
            }
        }
        moveIntoRange(safe);
        return store(object, collection, safe, removed);
    }

    /** Gives the fixed address of a Service the prefix of this control plane, since the user's range is unknown. */
    private static void moveIntoRange(JsonNode object) {
        if (object.path("kind").asString("").equals("Service") && object.path("spec") instanceof ObjectNode spec) {
            for (String key : List.of("clusterIP", "clusterIPs")) {
                if (spec.has(key)) {
                    spec.set(
                            key,
                            KubeApi.JSON.readTree(spec.get(key)
                                    .toString()
                                    .replaceAll("\"((1?\\d?\\d|2[0-4]\\d|25[0-5])\\.){2}", "\"10.96.")));
                }
            }
        }
    }

    private Applied store(KubeObject object, String collection, JsonNode safe, String removed) {
        String path = collection + "/" + encoded(object.name());
        KubeApi.Reply old = plane.api().send("GET", path, null);
        if (old.isOk()) {
            String last =
                    old.body().at("/metadata/annotations").path(LAST_APPLIED).asString("");
            return last.equals(safe.toString())
                    ? result(object, Outcome.ACCEPTED, removed, List.of())
                    : update(object, safe, removed);
        }
        KubeApi.Reply reply = plane.api().send("POST", collection + STRICT, asCreated(safe));
        if (!reply.isOk()) {
            plane.check();
            if (reply.status() >= UNAVAILABLE || reply.message().startsWith("etcdserver: request timed out")) {
                throw new FleetException("the API server was too busy to check " + object.title() + "; try again");
            }
            return result(object, Outcome.REFUSED, reply.message(), reply.warnings());
        }
        if (!collection.equals(NAMESPACES) && reply.body().path("metadata").has("uid")) {
            created.add(path);
        }
        plane.await(EFFECT, () -> isInEffect(object, path));
        return result(object, Outcome.ACCEPTED, removed, reply.warnings());
    }

    private Applied update(KubeObject object, JsonNode safe, String removed) {
        Kubectl.Result done = plane.kubectlApply(safe);
        if (done.status() == Kubectl.TIMED_OUT) {
            throw new FleetException("kubectl apply did not end for " + object.title());
        }
        String prefix = "Warning: ";
        List<String> warnings = done.err()
                .lines()
                .filter(line -> line.startsWith(prefix) && !line.contains(LAST_APPLIED))
                .map(line -> line.substring(prefix.length()))
                .toList();
        return done.status() == 0
                ? result(object, Outcome.ACCEPTED, removed, warnings)
                : result(object, Outcome.REFUSED, done.err().replaceAll("(?m)^" + prefix + ".*", ""), warnings);
    }

    /** Returns false while the objects after this one could still overtake it. */
    private boolean isInEffect(KubeObject object, String path) {
        JsonNode spec = object.json().path("spec");
        return switch (object.kind()) {
            case "ResourceQuota" ->
                !plane.hasControllers()
                        || spec.path("hard").isEmpty()
                        || plane.api().get(path).path("status").has("used");
            case "CustomResourceDefinition" ->
                spec.path("versions")
                        .valueStream()
                        .filter(version -> version.path("served").asBoolean(false))
                        .map(version -> spec.path("group").asString("") + "/"
                                + version.path("name").asString(""))
                        .allMatch(version -> resource(
                                        version, spec.at("/names/kind").asString(""))
                                .isPresent());
            default -> true;
        };
    }

    private static JsonNode asCreated(JsonNode object) {
        JsonNode copy = object.deepCopy();
        dropNulls(copy);
        ObjectNode metadata = (ObjectNode) copy.path("metadata");
        metadata.remove("resourceVersion");
        if (!metadata.has("annotations") || metadata.path("annotations").isObject()) {
            metadata.withObjectProperty("annotations").put(LAST_APPLIED, object.toString());
        }
        return copy;
    }

    private static void dropNulls(JsonNode value) {
        if (value instanceof ObjectNode map) {
            map.removeNulls();
        }
        value.forEach(Applier::dropNulls);
    }

    private Optional<JsonNode> resource(String version, String kind) {
        if (!resources.containsKey(version + " " + kind) && version.matches("(\\w[\\w.-]*/)?\\w+")) {
            for (JsonNode each : plane.api().get(root(version)).path("resources")) {
                if (!each.path("name").asString().contains("/")) {
                    resources.put(version + " " + each.path("kind").asString(), each);
                }
            }
        }
        return Optional.ofNullable(resources.get(version + " " + kind));
    }

    /** A custom group has a dot in its name, and each of its kinds has a definition of its own. */
    private Applied unknown(KubeObject object) {
        String group = object.group();
        boolean builtIn = !group.contains(".")
                || plane
                        .api()
                        .list(
                                "/apis/apiregistration.k8s.io/v1/apiservices?labelSelector=kube-aggregator.kubernetes.io/automanaged=onstart")
                        .stream()
                        .anyMatch(each -> each.at("/spec/group").asString("").equals(group))
                || Precautions.calls(object);
        boolean defined = resources.keySet().stream()
                .anyMatch(key -> key.startsWith(group + "/") && key.endsWith(" " + object.kind()));
        return builtIn || defined
                ? result(
                        object,
                        Outcome.REFUSED,
                        "the server has no kind " + object.kind() + " in version " + object.apiVersion(),
                        List.of())
                : result(
                        object,
                        Outcome.UNDEFINED,
                        "no CustomResourceDefinition for it comes earlier in the files",
                        List.of());
    }

    private static Applied result(KubeObject object, Outcome outcome, String reason, List<String> warnings) {
        return new Applied(
                object,
                outcome,
                Precautions.redact(object, reason),
                warnings.stream().map(each -> Precautions.redact(object, each)).toList());
    }

    private static String root(String version) {
        return (version.contains("/") ? "/apis/" : "/api/") + version;
    }

    /** The server decodes slashes before it routes, so they are encoded twice; no valid name has one. */
    private static String encoded(String name) {
        return URLEncoder.encode(name.replace("/", "%2F"), StandardCharsets.UTF_8)
                .replace("+", "%20");
    }
}
