package dev.drydock.manifest.kube;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Omission;
import dev.drydock.scenario.text.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether an object of a kind that is not read can change an answer. An operator may run pods for any custom kind,
 * so a kind that is not known to be harmless can.
 */
final class UnusedObjects {
    /** Groups that only have permissions, certificates, secrets, routes, storage and definitions of the API. */
    private static final Pattern HARMLESS_GROUP = Pattern.compile(
            "(rbac\\.authorization|apiextensions|apiregistration|networking|storage|certificates|coordination|discovery|events"
                    + "|flowcontrol\\.apiserver|node|scheduling|gateway\\.networking|snapshot\\.storage)\\.k8s\\.io"
                    + "|(.*\\.)?(cert-manager\\.io|external-secrets\\.io|traefik\\.io|containo\\.us|gke\\.io|konghq\\.com"
                    + "|istio\\.io|metallb\\.io|cilium\\.io|projectcalico\\.org|projectcontour\\.io|cni\\.cncf\\.io)"
                    + "|cloud\\.google\\.com|source\\.toolkit\\.fluxcd\\.io");

    /** Kinds that configure something, by how their names end. */
    private static final Pattern HARMLESS_KIND = Pattern.compile(
            ".*(Monitor|Probe|Rules?|Secret|Class|Route|Ingress|NetworkPolicy|SecurityPolicy|Dashboard|Datasource|Role|Binding"
                    + "|Project|Topic|User|Template|Authentication|ImageStream|SecurityContextConstraints)"
                    + "|(Alertmanager|Scrape|Build)Config");

    /** Labels and annotations that make a webhook add a container to pods. */
    private static final Pattern INJECTION = Pattern.compile(
            "(istio-injection|sidecar\\.istio\\.io/inject|linkerd\\.io/inject|dapr\\.io/enabled|.*/agent-inject|.*/connect-inject)"
                    + "=(enabled|true)|istio\\.io/rev=.*");

    private UnusedObjects() {}

    /**
     * @param group of its API; empty for the core group
     */
    static Optional<Omission> omission(String group, String kind, String name, YamlValue value) {
        String what = "the " + kind + " '" + name + "'";
        return switch (kind) {
            case "Job", "CronJob" -> requestsResources(value) ? Optional.of(ofJob(what)) : Optional.empty();
            case "Namespace" -> Refusals.under(value, "metadata").flatMap(UnusedObjects::injection);
            case "VerticalPodAutoscaler" ->
                Refusals.text(value, "spec", "updatePolicy", "updateMode").equals("Off")
                        ? Optional.empty()
                        : ofPods(what, "change what pods request");
            case "ScaledObject" -> ofPods(what, "change the number of replicas");
            case "Rollout", "Canary", "DeploymentConfig" -> ofPods(what, "run and update pods by other rules");
            case "MutatingWebhookConfiguration",
                    "ValidatingWebhookConfiguration",
                    "ValidatingAdmissionPolicy",
                    "MutatingAdmissionPolicy" ->
                namesPods(value) ? ofPods(what, "change or reject pods") : Optional.empty();
            case "ClusterPolicy", "Policy" -> ofPods(what, "change or reject pods");
            case "DestinationRule", "VirtualService", "EnvoyFilter" ->
                Optional.of(new Omission(what, "change where requests go", Concern.REQUESTS));
            default -> mayRunPods(group, kind) ? ofPods(what, "run pods") : Optional.empty();
        };
    }

    /** True if an object of a kind that is not read may have pods of its own. */
    static boolean mayRunPods(String group, String kind) {
        return switch (kind) {
            case "Job", "CronJob", "IstioOperator" -> true;
            case "VerticalPodAutoscaler", "ScaledObject", "ClusterPolicy", "Policy" -> false;
            default ->
                Kinds.builtIn(group).isEmpty()
                        && !HARMLESS_GROUP.matcher(group).matches()
                        && !HARMLESS_KIND.matcher(kind).matches();
        };
    }

    private static Optional<Omission> ofPods(String what, String effect) {
        return Optional.of(new Omission(what, effect, Concern.PODS));
    }

    /** Returns the omission of pods that end by themselves. */
    static Omission ofJob(String what) {
        return new Omission(what, "need room on the machines for a while", Concern.ROOM);
    }

    private static boolean requestsResources(YamlValue job) {
        YamlValue template = Refusals.under(job, "spec", "jobTemplate").orElse(job);
        return Stream.of("containers", "initContainers")
                .flatMap(key -> Refusals.elements(template, "spec", "template", "spec", key).stream())
                .flatMap(container -> Refusals.under(container, "resources").stream())
                .anyMatch(resources -> resources.entries().values().stream()
                        .anyMatch(each -> !each.entries().isEmpty()));
    }

    /** True if the rules of a webhook or policy include pods or the objects that create them. */
    private static boolean namesPods(YamlValue value) {
        return Stream.concat(
                        Refusals.elements(value, "webhooks").stream()
                                .flatMap(hook -> Refusals.elements(hook, "rules").stream()),
                        Refusals.elements(value, "spec", "matchConstraints", "resourceRules").stream())
                .filter(rule -> hasAny(rule, "apiGroups", List.of("", "apps", "*")))
                .anyMatch(rule -> hasAny(
                        rule, "resources", List.of("pods", "deployments", "statefulsets", "daemonsets", "*", "*/*")));
    }

    private static boolean hasAny(YamlValue rule, String key, List<String> words) {
        return Refusals.elements(rule, key).stream()
                .anyMatch(each -> words.contains(each.text().orElse("")));
    }

    /** Finds a label or annotation that adds a sidecar to pods. */
    static Optional<Omission> injection(YamlValue metadata) {
        return Stream.of("labels", "annotations")
                .flatMap(key -> Refusals.under(metadata, key).stream())
                .flatMap(map -> map.entries().entrySet().stream())
                .filter(entry -> INJECTION
                        .matcher(entry.getKey() + "=" + entry.getValue().text().orElse(""))
                        .matches())
                .findFirst()
                .flatMap(entry -> ofPods("'" + entry.getKey() + "'", "add a container to pods"));
    }
}
