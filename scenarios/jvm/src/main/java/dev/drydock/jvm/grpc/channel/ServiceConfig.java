package dev.drydock.jvm.grpc.channel;

import dev.drydock.jvm.grpc.GrpcJars;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.library.GrpcLibrary.Reading;
import dev.drydock.scenario.library.GrpcOptions;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Unclear;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.NameResolver.ConfigOrError;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedSet;
import java.util.TreeSet;

/** The balancing policy of a service config, as gRPC chooses and parses it. */
final class ServiceConfig {
    private static final String PROVIDERS = "META-INF/services/io.grpc.LoadBalancerProvider";
    private static final String CHILDREN = "childPolicy";
    private static final List<String> OF_XDS =
            List.of("least_request_experimental", "weighted_round_robin", GrpcOptions.RING_HASH);

    /** These work only with the resources of a control plane, or with a balancing server. */
    private static final String NEED_SERVER =
            "(cds|cluster_\\w+|priority|weighted_target|wrr_locality|xds\\w*|rls)_experimental|grpclb";

    private final String version;
    private final LoadBalancerRegistry registry = LoadBalancerRegistry.getDefaultRegistry();
    private final List<String> policies = new ArrayList<>();
    private final List<NotedMap> settings = new ArrayList<>();
    private final List<Unclear> skipped = new ArrayList<>();
    private final Object parsed;

    /** The first name in a list of which gRPC knows no policy. */
    private Optional<String> missing = Optional.empty();

    /**
     * Parses the configuration.
     *
     * @param version for messages
     * @throws InputException if it is invalid
     */
    ServiceConfig(GrpcOptions options, String version) {
        this.version = version;
        choose(options.loadBalancingConfig().stream().map(NotedMap::new).toList());
        if (policies.isEmpty()) {
            throw unknown();
        }
        ConfigOrError result;
        try {
            result = provider().parseLoadBalancingPolicyConfig(settings.getFirst());
        } catch (RuntimeException thrown) {
            result = ConfigOrError.fromError(Status.INTERNAL.withCause(thrown));
        }
        if (result.getError() != null) {
            if (missing.isPresent() && words(result.getError()).contains(missing.get())) {
                throw unknown();
            }
            throw new InputException("grpc-java " + version + " rejects the configuration of " + name() + ": "
                    + words(result.getError()));
        }
        parsed = result.getConfig();
    }

    /** Returns the description of a status and the message of its root cause. */
    static String words(Status status) {
        Throwable cause = status.getCause();
        while (cause != null && cause.getCause() != null) {
            cause = cause.getCause();
        }
        List<String> parts = new ArrayList<>();
        Optional.ofNullable(status.getDescription()).ifPresent(parts::add);
        Optional.ofNullable(cause).map(Throwable::getMessage).ifPresent(parts::add);
        return parts.isEmpty() ? status.getCode().name() : String.join(": ", parts);
    }

    /** Takes the first policy that gRPC knows, and then that of its children. */
    private void choose(List<?> choices) {
        List<String> unknown = new ArrayList<>();
        for (Object choice : choices) {
            if (!(choice instanceof NotedMap map) || map.size() != 1) {
                return;
            }
            Map.Entry<String, Object> policy =
                    map.content().entrySet().iterator().next();
            if (registry.getProvider(policy.getKey()) == null) {
                unknown.add(policy.getKey());
            } else if (policy.getValue() instanceof NotedMap own) {
                unknown.forEach(name ->
                        skipped.add(new Unclear("uses " + policy.getKey() + ", because " + lacks(name), advice(name))));
                take(policy.getKey(), own);
                return;
            } else {
                return;
            }
        }
        missing = unknown.stream().findFirst();
    }

    private InputException unknown() {
        String name = missing.orElseThrow();
        return new InputException(lacks(name) + "; " + advice(name));
    }

    private void take(String name, NotedMap own) {
        if (name.matches(NEED_SERVER)) {
            throw new InputException(
                    name + " needs a control plane, which is not simulated; name the policy that chooses"
                            + " among the endpoints, such as round_robin");
        }
        if (Boolean.TRUE.equals(own.content().get("enableOobLoadReport"))) {
            throw new InputException("servers report their load with each answer here, not on a stream of its own;"
                    + " remove enableOobLoadReport");
        }
        policies.add(name);
        settings.add(own);
        if (own.content().get(CHILDREN) instanceof List<?> children) {
            choose(children);
        }
    }

    private String lacks(String name) {
        return "grpc-java " + version + " has no policy '" + name + "'";
    }

    private String advice(String name) {
        SortedSet<String> names = new TreeSet<>();
        try {
            ServiceLoader.load(LoadBalancerProvider.class, LoadBalancerProvider.class.getClassLoader())
                    .forEach(each -> names.add(each.getPolicyName()));
        } catch (ServiceConfigurationError e) {
            return "a provider cannot be used: " + e.getMessage();
        }
        names.removeIf(each -> each.matches(NEED_SERVER) || registry.getProvider(each) == null);
        if (OF_XDS.contains(name)) {
            return "it is in grpc-xds: add that jar, or get it with " + GrpcJars.download(version);
        }
        return Nearest.to(name, names)
                .map(near -> "write " + near + ", or name a provider of your own in " + PROVIDERS)
                .orElse("use " + Nearest.oneOf(names)
                        + ". For a policy of your own, give its jar with --plugin; the file " + PROVIDERS
                        + " in that jar must name your provider");
    }

    String name() {
        return policies.getFirst();
    }

    /** Returns true if the policy that chooses among the servers is the user's. */
    boolean isOwn() {
        return isOwn(policies.getLast());
    }

    private boolean isOwn(String policy) {
        return registry.getProvider(policy) instanceof ClientProvider;
    }

    boolean uses(String policy) {
        return policies.contains(policy);
    }

    /** Returns the header whose value ring_hash hashes, if one is configured. */
    Optional<String> hashHeader() {
        return settings.stream()
                .map(each -> each.content().get("requestHashHeader"))
                .filter(each -> each instanceof String text && !text.isEmpty())
                .map(String.class::cast)
                .findFirst();
    }

    LoadBalancerProvider provider() {
        return registry.getProvider(name());
    }

    Object parsed() {
        return parsed;
    }

    Reading reading() {
        List<Unclear> warnings = new ArrayList<>(skipped);
        for (int i = 0; i < policies.size(); i++) {
            addUnread(policies.get(i) + ".", settings.get(i), warnings);
        }
        return new Reading(policies, policies.stream().anyMatch(this::isOwn), warnings);
    }

    private void addUnread(String path, NotedMap map, List<Unclear> warnings) {
        map.content().forEach((key, value) -> {
            if (!map.wasRead(key)) {
                warnings.add(new Unclear(
                        "has " + path + key + ", which grpc-java " + version + " never reads",
                        Nearest.to(key, map.asked())
                                .map(near -> "write " + near)
                                .orElse(
                                        map.asked().isEmpty()
                                                ? "remove it"
                                                : "remove it, or use " + Nearest.oneOf(map.asked()))));
            } else if (value instanceof NotedMap inner) {
                addUnread(path + key + ".", inner, warnings);
            }
        });
    }
}
