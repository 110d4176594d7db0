package dev.drydock.scenario.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Kinds of YAML and JSON files that are easily confused with scenarios, Compose files or manifests. */
public enum YamlKind {
    SCENARIO("a scenario", "use it with 'drydock run', 'validate' or 'place'"),
    MODEL("a model of machines and networks", "name it in a scenario (model: FILE) or with --model FILE"),
    RUN("the record of a run", "give the folder of the run, or rename the file to run.json"),
    COMPOSE("a Compose file", Advice.IMPORT),
    MANIFEST("a Kubernetes manifest", Advice.IMPORT),
    KUSTOMIZATION(
            "a kustomization",
            "write the manifests with 'kubectl kustomize FOLDER > all.yaml', then use 'drydock import all.yaml'"),
    CHART("the description of a Helm chart", Advice.HELM),
    CHART_VALUES("a file of values for a Helm chart", Advice.HELM),
    TEMPLATE("a template with {{ }}", "render it first, such as with 'helm template CHART > all.yaml'"),
    WORKFLOW("a workflow of GitHub Actions", Advice.NONE),
    PIPELINE("a pipeline of a CI server", Advice.NONE),
    PLAYBOOK("an Ansible playbook", Advice.NONE),
    SCHEMA("a JSON schema", "editors use it to check scenarios"),
    OPEN_API("a description of an HTTP interface (OpenAPI)", Advice.NONE),
    DOCKERFILE("a Dockerfile", "a Compose file names it below 'build'"),
    TABLE_OF_VALUES("a table (CSV)", "a scenario names it, such as arrivals: { trace: FILE }"),
    HISTORY("a history of operations", "check it with 'drydock check FILE'"),
    PROXY("the configuration of a proxy", "'drydock import FILE --scenario NEW.yaml' converts it to a scenario");

    /** Advice for files of other kinds. */
    private static final class Advice {
        static final String IMPORT = "'drydock import FILE --scenario NEW.yaml' converts it to a scenario;"
                + " 'drydock place', 'rollout' and 'lint' read it directly";
        static final String HELM =
                "write the manifests with 'helm template CHART > all.yaml', then use" + " 'drydock import all.yaml'";
        static final String NONE = "Drydock reads scenarios, Compose files and Kubernetes manifests";
    }

    private static final Pattern ACTION = Pattern.compile("\\{\\{-?\\s*[./$\\w\"(].*?}}");
    private static final Pattern TITLE = Pattern.compile("(?m)^['\"]?scenario['\"]?\\s*:");
    private static final Pattern MANIFEST_START =
            Pattern.compile("(?m)^[{\\s]*['\"]?(services['\"]?\\s*:|kind['\"]?\\s*:(?!\\s*Kustomization\\b))");
    private static final Pattern DOCKER = Pattern.compile("(FROM|ARG) \\S+.*");
    private static final Pattern PROXY_START = Pattern.compile(
            "global|defaults|(backend|frontend|listen) \\S+|(events|http|upstream \\S+) ?\\{.*|(user|worker_processes) .*;");
    private static final Pattern OPERATION = Pattern.compile("\\[?\\s*(#\\S+\\s*)?\\{\\s*:[a-z].*");
    private static final Pattern TABLE = Pattern.compile("[^,;\t]+([,;\t]) ?[^,;\t]+(\\1[^,;\t]*)*");
    private static final Set<String> SERVICE_KEYS = Set.of(
            "image",
            "build",
            "container_name",
            "ports",
            "environment",
            "env_file",
            "volumes",
            "command",
            "depends_on",
            "deploy",
            "extends",
            "restart",
            "entrypoint",
            "networks",
            "healthcheck",
            "expose",
            "hostname");
    private static final Set<String> COMPOSE_KEYS =
            Set.of("version", "name", "networks", "volumes", "configs", "secrets", "models");
    private static final Set<String> CHART_KEYS = Set.of(
            "replicaCount",
            "nameOverride",
            "fullnameOverride",
            "imagePullSecrets",
            "serviceAccount",
            "podAnnotations",
            "podSecurityContext",
            "nodeSelector",
            "tolerations",
            "affinity",
            "autoscaling",
            "ingress");
    private static final Set<String> KUSTOMIZE_KEYS = Set.of(
            "resources",
            "patches",
            "patchesStrategicMerge",
            "bases",
            "configMapGenerator",
            "secretGenerator",
            "commonLabels",
            "namePrefix",
            "components");
    private static final Set<String> MODEL_KEYS = Set.of("network", "nodes", "services");

    private final String what;
    private final String advice;

    YamlKind(String what, String advice) {
        this.what = what;
        this.advice = advice;
    }

    /**
     * A message for a user who gave such a file where another kind was expected.
     *
     * @param expected such as {@code a scenario}
     * @param file as the user named it
     */
    public String insteadOf(String expected, String file) {
        return "it is " + what + ", not " + expected + ": " + advice.replace("FILE", file);
    }

    /** The kind of a file that is clearly not a Compose file or a manifest; empty for all others. */
    public static Optional<YamlKind> inPlaceOfManifest(ScenarioText text) {
        // The first lines of most files, which may be large, show their kind.
        boolean titled = TITLE.matcher(text.text()).find();
        if (!titled && MANIFEST_START.matcher(text.text()).find()) {
            return Optional.empty();
        }
        Optional<YamlKind> kind;
        try {
            Optional<Node> root = text.nodes(Integer.MAX_VALUE).stream().findFirst();
            kind = root.flatMap(YamlKind::of)
                    .or(() -> root.filter(ScalarNode.class::isInstance).flatMap(node -> ofWords(text.text())));
        } catch (Mistakes e) {
            kind = ofInvalid(text.text(), e).filter(each -> each != SCENARIO);
        }
        return kind.filter(each -> each != COMPOSE && each != MANIFEST);
    }

    /** The kind of a valid YAML file; empty when it has no typical features. */
    static Optional<YamlKind> of(Node root) {
        Object plain = PlainTree.of(root);
        if (plain instanceof List<?> list) {
            return list.stream().anyMatch(each -> has(each, "hosts") && (has(each, "tasks") || has(each, "roles")))
                    ? Optional.of(PLAYBOOK)
                    : Optional.empty();
        }
        return plain instanceof Map<?, ?> map && !map.isEmpty() ? ofMap(map) : Optional.empty();
    }

    private static Optional<YamlKind> ofMap(Map<?, ?> map) {
        if (map.containsKey("format") && map.containsKey("digest") && map.containsKey("variants")) {
            return Optional.of(RUN);
        }
        if (map.get("scenario") instanceof String) {
            return Optional.of(SCENARIO);
        }
        if (map.containsKey("apiVersion") && (map.containsKey("kind") || !map.containsKey("version"))) {
            return Optional.of("Kustomization".equals(map.get("kind")) ? KUSTOMIZATION : MANIFEST);
        }
        if (map.containsKey("apiVersion") && map.containsKey("name")) {
            return Optional.of(CHART);
        }
        if (map.containsKey("static_resources") || map.containsKey("dynamic_resources")) {
            return Optional.of(PROXY);
        }
        if (isCompose(map)) {
            return Optional.of(COMPOSE);
        }
        if (map.containsKey("$schema") && (map.containsKey("properties") || map.containsKey("definitions"))) {
            return Optional.of(SCHEMA);
        }
        if (map.containsKey("jobs") && (map.containsKey("on") || map.containsKey("true"))) {
            return Optional.of(WORKFLOW);
        }
        if (map.containsKey("openapi") || map.containsKey("swagger")) {
            return Optional.of(OPEN_API);
        }
        if (map.containsKey("stages") || map.values().stream().anyMatch(each -> has(each, "script"))) {
            return Optional.of(PIPELINE);
        }
        if (count(map, KUSTOMIZE_KEYS) > 0 && map.get("resources") instanceof List<?>) {
            return Optional.of(KUSTOMIZATION);
        }
        if (count(map, CHART_KEYS) > 1 || has(map.get("image"), "repository")) {
            return Optional.of(CHART_VALUES);
        }
        boolean world = MODEL_KEYS.containsAll(map.keySet())
                && map.get("nodes") instanceof Map<?, ?> nodes
                && Set.of("disk", "cpu", "clock").containsAll(nodes.keySet());
        return world ? Optional.of(MODEL) : Optional.empty();
    }

    /** Compose files and scenarios both have the key {@code services}. */
    private static boolean isCompose(Map<?, ?> map) {
        if (map.get("services") instanceof Map<?, ?> services) {
            return services.values().stream()
                    .anyMatch(each -> each instanceof Map<?, ?> service && count(service, SERVICE_KEYS) > 0);
        }
        if (map.keySet().stream()
                .allMatch(key -> COMPOSE_KEYS.contains(key) || key.toString().startsWith("x-"))) {
            return true;
        }
        boolean firstFormat = map.values().stream()
                .allMatch(
                        each -> each instanceof Map<?, ?> service && (has(service, "image") || has(service, "build")));
        return firstFormat || (map.containsKey("include") && !map.containsKey("stages"));
    }

    private static boolean has(Object map, String key) {
        return map instanceof Map<?, ?> entries && entries.containsKey(key);
    }

    private static long count(Map<?, ?> map, Set<String> keys) {
        return map.keySet().stream().filter(keys::contains).count();
    }

    /** The kind of a text that is not valid YAML; empty when it has no typical features. */
    static Optional<YamlKind> ofInvalid(String text, Mistakes wrong) {
        boolean template = text.lines().anyMatch(line -> line.startsWith("{{") || line.startsWith("{%"))
                || wrong.all().stream()
                        .anyMatch(each -> ACTION.matcher(each.excerpt()).find());
        if (TITLE.matcher(text).find()) {
            return Optional.of(SCENARIO);
        }
        return ofWords(text).or(() -> template ? Optional.of(TEMPLATE) : Optional.empty());
    }

    /** The kind of a text that is not a map; empty when it has no typical features. */
    static Optional<YamlKind> ofWords(String text) {
        List<String> start = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#") && !line.startsWith(";"))
                .limit(2)
                .toList();
        String first = start.isEmpty() ? "" : start.get(0);
        if (DOCKER.matcher(first).matches()) {
            return Optional.of(DOCKERFILE);
        }
        if (PROXY_START.matcher(first).matches()) {
            return Optional.of(PROXY);
        }
        if (OPERATION.matcher(first).matches()) {
            return Optional.of(HISTORY);
        }
        boolean table = !start.isEmpty()
                && start.stream()
                        .allMatch(
                                line -> TABLE.matcher(line).matches() && !line.contains(": ") && !line.startsWith("{"));
        return table ? Optional.of(TABLE_OF_VALUES) : Optional.empty();
    }
}
