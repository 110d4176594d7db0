package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.YamlValue;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the common reasons for which a level of the Pod Security Standards rejects a pod. The rules for SELinux, AppArmor,
 * {@code procMount} and the types of volumes other than {@code hostPath} are not checked.
 */
final class PodSecurity {
    /** The label of a namespace that names its level. */
    static final String LABEL = "pod-security.kubernetes.io/enforce";

    private static final String CONTEXT = "securityContext";

    private static final List<String> BASELINE_CAPABILITIES = List.of(
            "AUDIT_WRITE",
            "CHOWN",
            "DAC_OVERRIDE",
            "FOWNER",
            "FSETID",
            "KILL",
            "MKNOD",
            "NET_BIND_SERVICE",
            "SETFCAP",
            "SETGID",
            "SETPCAP",
            "SETUID",
            "SYS_CHROOT");

    private static final List<String> SAFE_SYSCTLS = List.of(
            "kernel.shm_rmid_forced",
            "net.ipv4.ip_local_port_range",
            "net.ipv4.ip_local_reserved_ports",
            "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ping_group_range",
            "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl",
            "net.ipv4.tcp_keepalive_probes",
            "net.ipv4.tcp_keepalive_time",
            "net.ipv4.tcp_rmem",
            "net.ipv4.tcp_syncookies",
            "net.ipv4.tcp_wmem");

    private PodSecurity() {}

    /** Returns a clause such as {@code forbids hostNetwork}; empty if the pod is admitted. */
    static Optional<String> violation(String level, YamlValue pod) {
        boolean restricted = level.equals("restricted");
        if (!restricted && !level.equals("baseline")) {
            return Optional.empty();
        }
        List<YamlValue> containers = Stream.of("containers", "initContainers")
                .flatMap(key -> Refusals.elements(pod, key).stream())
                .toList();
        List<String> allowed = restricted ? List.of("NET_BIND_SERVICE") : BASELINE_CAPABILITIES;
        return Stream.of(
                        Stream.of("hostNetwork", "hostPID", "hostIPC").filter(key -> is("true", pod, key)),
                        Refusals.elements(pod, "volumes").stream()
                                .flatMap(volume -> Refusals.under(volume, "hostPath").stream())
                                .map(any -> "hostPath volumes"),
                        Refusals.elements(pod, CONTEXT, "sysctls").stream()
                                .map(sysctl -> Refusals.text(sysctl, "name"))
                                .filter(name -> !SAFE_SYSCTLS.contains(name))
                                .map(name -> "the sysctl " + name),
                        containers.stream().flatMap(container -> forbidden(container, allowed)))
                .flatMap(each -> each)
                .map(what -> "forbids " + what)
                .findFirst()
                .or(() -> containers.stream()
                        .filter(any ->
                                restricted && !Refusals.text(pod, "os", "name").equals("windows"))
                        .flatMap(container -> missing(container, pod).stream())
                        .map(what -> "requires " + what)
                        .findFirst());
    }

    private static Stream<String> forbidden(YamlValue container, List<String> allowed) {
        return Stream.of(
                        Stream.of("privileged").filter(key -> is("true", container, CONTEXT, key)),
                        Stream.of("hostPort")
                                .filter(key -> Refusals.elements(container, "ports").stream()
                                        .anyMatch(port -> Refusals.whole(port, 0, key) != 0)),
                        capabilities(container, "add")
                                .filter(name -> !allowed.contains(name))
                                .map(name -> "the capability " + name))
                .flatMap(each -> each);
    }

    private static Optional<String> missing(YamlValue container, YamlValue pod) {
        if (!is("false", container, CONTEXT, "allowPrivilegeEscalation")) {
            return Optional.of("allowPrivilegeEscalation: false");
        }
        if (capabilities(container, "drop").noneMatch("ALL"::equals)) {
            return Optional.of("capabilities.drop: [ALL]");
        }
        if (!isNonRoot(container, pod)) {
            return Optional.of("runAsNonRoot: true");
        }
        String profile = Refusals.text(setting(container, pod, "seccompProfile"), CONTEXT, "seccompProfile", "type");
        return profile.isEmpty() || profile.equals("Unconfined") ? Optional.of("a seccompProfile") : Optional.empty();
    }

    /** Returns the {@code runAsUser} of a container that the kubelet does not start because of {@code runAsNonRoot}. */
    static Optional<PodReferences.Name> forbiddenRoot(YamlValue container, YamlValue pod) {
        return PodReferences.Name.under(setting(container, pod, "runAsUser"), CONTEXT, "runAsUser")
                .filter(user -> user.text().equals("0") && isNonRoot(container, pod));
    }

    private static boolean isNonRoot(YamlValue container, YamlValue pod) {
        return is("true", setting(container, pod, "runAsNonRoot"), CONTEXT, "runAsNonRoot");
    }

    /** Returns the container if it sets a key of its security context, and else its pod. */
    private static YamlValue setting(YamlValue container, YamlValue pod, String key) {
        return Refusals.under(container, CONTEXT, key).isPresent() ? container : pod;
    }

    private static Stream<String> capabilities(YamlValue container, String key) {
        return Refusals.elements(container, CONTEXT, "capabilities", key).stream()
                .flatMap(name -> name.text().stream());
    }

    private static boolean is(String truth, YamlValue value, String... keys) {
        return Refusals.under(value, keys)
                .flatMap(YamlScalars::canonical)
                .filter(truth::equals)
                .isPresent();
    }
}
