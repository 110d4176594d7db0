package dev.drydock.manifest.kube;

import static dev.drydock.manifest.kube.Manifests.accepted;
import static dev.drydock.manifest.kube.Manifests.deployment;
import static dev.drydock.manifest.kube.Manifests.only;
import static dev.drydock.manifest.kube.Manifests.terms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omission;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** LimitRanges and ResourceQuotas apply to the pods of their namespace. */
class NamespaceRulesTest {
    private static String with(String kind, String spec, String resources) {
        return deployment("", "", "resources: " + resources) + "---\n{ apiVersion: v1, kind: " + kind
                + ", metadata: { name: team }, spec: " + spec + " }";
    }

    private static Imported ranged(String item, String resources) {
        return accepted(with("LimitRange", "{ limits: [ { " + item + " } ] }", resources));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        default: { cpu: 2 }, defaultRequest: { cpu: 1 } | {}                        | 1000 | 2000
        default: { cpu: 2 }                             | {}                        | 2000 | 2000
        max: { cpu: 3 }, min: { cpu: 1 }                | {}                        | 3000 | 3000
        min: { cpu: 1 }                                 | {}                        | 1000 | 0
        default: { cpu: 2 }, defaultRequest: { cpu: 1 } | { limits: { cpu: 3 } }    | 3000 | 3000
        default: { cpu: 2 }                             | { requests: { cpu: 0 } }  | 0    | 2000
        """)
    void defaultsFillInWhatIsNotStated(String item, String resources, long request, long limit) {
        Imported imported = ranged("type: Container, " + item, resources);
        assertThat(only(imported).requests().cpuMillis()).isEqualTo(request);
        assertThat(only(imported).containers().getFirst().limits().cpuMillis()).isEqualTo(limit);
        assertThat(terms(imported).rejection()).isEmpty();
        assertThat(imported.findings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        type: Container, max: { memory: 1Gi }            | { limits: { memory: 2Gi } }                  | limit of at most 1Gi, but container 'web' has 2Gi
        type: Container, min: { cpu: 200m }              | { requests: { cpu: 100m } }                  | request of at least 200m
        type: Container, default: { cpu: 500m }          | { requests: { cpu: 700m } }                  | limit of 500m, but container 'web' requests 700m
        type: Container, maxLimitRequestRatio: { cpu: 2 }| { requests: { cpu: 1 }, limits: { cpu: 3 } } | at most 2 times the request
        type: Pod, max: { cpu: 1 }                       | {}                                           | but the pod has none
        """)
    void podsOutsideTheBoundsAreRejected(String item, String resources, String words) {
        assertThat(terms(ranged(item, resources)).rejection().orElseThrow()).contains("the LimitRange 'team'", words);
    }

    @Test
    void aQuotaOnCpuOrMemoryNeedsThemStated() {
        String spec = "{ hard: { cpu: 2, requests.cpu: 1500m, limits.memory: 1Gi, count/pods: 4, services: 2 } }";
        Imported imported = accepted(with("ResourceQuota", spec, "{ requests: { cpu: 1 } }"));
        assertThat(terms(imported).quotas().getFirst().hard())
                .isEqualTo(Map.of("requests.cpu", 1500L, "limits.memory", 1L << 30, "pods", 4L));
        assertThat(terms(imported).rejection())
                .contains("the ResourceQuota 'team' requires container 'web' to state limits.memory");
        assertThat(imported.omissions()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        scopes: [ BestEffort ]                                                                                 | 0
        scopes: [ NotBestEffort, NotTerminating ]                                                              | 1
        scopes: [ Terminating ]                                                                                | 0
        scopeSelector: { matchExpressions: [ { scopeName: PriorityClass, operator: In, values: [ high ] } ] }    | 0
        scopeSelector: { matchExpressions: [ { scopeName: PriorityClass, operator: NotIn, values: [ high ] } ] } | 1
        """)
    void scopesSelectPods(String scopes, int quotas) {
        assertThat(terms(accepted(with(
                                "ResourceQuota", "{ hard: { pods: 1 }, " + scopes + " }", "{ requests: { cpu: 1 } }")))
                        .quotas())
                .hasSize(quotas);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { hard: { count/replicasets.apps: 1 } }                     | 'count/replicasets.apps' of the ResourceQuota
        { hard: { pods: 1 }, scopes: [ CrossNamespacePodAffinity ] } | the scope 'CrossNamespacePodAffinity'
        { hard: { pods: $PODS } }                                   | invalid parts of ResourceQuota/team
        """, quoteCharacter = '`')
    void whatIsNotSimulatedOfAQuotaIsNamed(String spec, String words) {
        assertThat(accepted(with("ResourceQuota", spec, "{}")).omissions())
                .anyMatch(each -> each.what().contains(words));
    }

    @Test
    void limitsOnClaimsAreOnlyNamedIfClaimsExceedThem() {
        String quota = with("ResourceQuota", "{ hard: { requests.storage: 1Gi } }", "{}");
        assertThat(accepted(quota).omissions()).isEmpty();
        assertThat(accepted(
                                quota + "\n---\n{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: a },"
                                        + " spec: { accessModes: [ ReadWriteOnce ], resources: { requests: { storage: 2Gi } } } }")
                        .omissions())
                .extracting(Omission::what)
                .containsExactly("that the claims exceed the ResourceQuota 'team'");
    }

    @Test
    void aQuotaThatMayBeMeantForTheWorkloadsIsNamed() {
        String elsewhere = with("ResourceQuota", "{ hard: { pods: 1 } }", "{}")
                .replace("name: team", "name: team, namespace: shop");
        assertThat(terms(accepted(elsewhere)).quotas()).isEmpty();
        assertThat(accepted(elsewhere).omissions())
                .singleElement()
                .matches(each -> each.what().contains("namespace 'shop'"));
        assertThat(accepted(elsewhere.replace("metadata: { name: web }", "metadata: { name: web, namespace: blog }"))
                        .omissions())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"net.core.somaxconn, true", "net.ipv4.tcp_keepalive_time, false"})
    void podSecurityAllowsOnlySafeSysctls(String name, boolean rejected) {
        String text = deployment("", "securityContext: { sysctls: [ { name: " + name + ", value: '9' } ] }", "")
                + "---\n{ apiVersion: v1, kind: Namespace, metadata: { name: default, labels: { " + PodSecurity.LABEL
                + ": baseline } } }";
        assertThat(terms(accepted(text)).rejection().isPresent()).isEqualTo(rejected);
    }
}
