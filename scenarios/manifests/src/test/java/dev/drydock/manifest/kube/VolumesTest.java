package dev.drydock.manifest.kube;

import static dev.drydock.manifest.kube.Manifests.accepted;
import static dev.drydock.manifest.kube.Manifests.deployment;
import static dev.drydock.manifest.kube.Manifests.terms;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.manifest.Concern;
import dev.drydock.manifest.Imported;
import dev.drydock.manifest.Omission;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.orchestration.Claim;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which claims attach to one machine. */
class VolumesTest {
    private static final String WEB =
            deployment("", "volumes: [ { name: v, persistentVolumeClaim: { claimName: data } } ]", "");

    private static String claim(String spec) {
        return WEB + "---\n{ apiVersion: v1, kind: PersistentVolumeClaim, metadata: { name: data }, spec: { " + spec
                + ", resources: { requests: { storage: 1Gi } } } }\n---\n";
    }

    @Test
    void theAccessModeDecides() {
        assertThat(terms(accepted(claim("accessModes: [ ReadWriteOnce ]"))).claims())
                .containsExactly(new Claim("data", false));
        assertThat(terms(accepted(claim("accessModes: [ ReadWriteOncePod ]"))).claims())
                .containsExactly(new Claim("data", true));
        Imported many = accepted(claim("accessModes: [ ReadWriteOnce, ReadWriteMany ]"));
        assertThat(terms(many).claims()).isEmpty();
        assertThat(many.omissions()).isEmpty();
    }

    @Test
    void aClaimThatIsNotInTheFilesIsNamed() {
        assertThat(terms(accepted(WEB)).claims()).isEmpty();
        assertThat(accepted(WEB).omissions())
                .containsExactly(
                        new Omission(
                                "the unknown access mode of the volume 'data'",
                                "block the update",
                                Concern.UPDATE,
                                "web"),
                        Omission.absent("the PersistentVolumeClaim 'data'", Concern.PODS)
                                .of("web"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gp3        | v1, kind: ConfigMap                                                    | 1 | 0
        local-path | v1, kind: ConfigMap                                                    | 0 | 1
        nfs-client | v1, kind: ConfigMap                                                    | 0 | 0
        s          | storage.k8s.io/v1, kind: StorageClass, provisioner: efs.csi.aws.com    | 0 | 0
        s          | storage.k8s.io/v1, kind: StorageClass, provisioner: ebs.csi.aws.com    | 1 | 0
        m          | v1, kind: PersistentVolume, spec: { storageClassName: m, hostPath: {} } | 0 | 0
        m          | v1, kind: PersistentVolume, spec: { storageClassName: m, local: {} }    | 0 | 1
        """)
    void volumesThatAreNotAttachedBlockNothing(String storageClass, String object, int claims, int omissions) {
        Imported imported = accepted(claim("accessModes: [ ReadWriteOnce ], storageClassName: " + storageClass)
                + "{ metadata: { name: s }, apiVersion: " + object + " }");
        assertThat(terms(imported).claims()).hasSize(claims);
        assertThat(imported.omissions())
                .filteredOn(each -> !each.what().contains("StorageClass"))
                .hasSize(omissions);
    }

    @Test
    void anInvalidClaimIsOnlyAnErrorForKubectl() {
        String text = claim("accessModes: [ ReadWriteOnce ], resources: { requests: { storage: $SIZE } }");
        assertThat(terms(accepted(text)).claims()).hasSize(1);
        assertThat(KubernetesManifests.read(List.of(new ScenarioText("a.yaml", text)), true)
                        .isAccepted())
                .isFalse();
    }
}
