package dev.drydock.live.kube;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class PrecautionsTest {
    private static ObjectNode json(String text) {
        return (ObjectNode) KubeApi.JSON.readTree(text.replace('\'', '"'));
    }

    @Test
    void noControllerMayDeleteAHostPath() {
        String volume =
                "{'kind':'PersistentVolume','spec':{'%s':{'path':'/tmp/a'},'persistentVolumeReclaimPolicy':'%s'}}";
        ObjectNode onHost = json(volume.formatted("hostPath", "Delete"));
        assertThat(Precautions.disarm(onHost)).contains("reclaim policy");
        assertThat(onHost).isEqualTo(json(volume.formatted("hostPath", "Retain")));
        assertThat(Precautions.disarm(json(volume.formatted("nfs", "Delete")))).isEmpty();
    }

    @Test
    void aDefinitionLosesItsConversionWebhook() {
        ObjectNode definition =
                json("{'kind':'CustomResourceDefinition','spec':{'group':'a.b','conversion':{'webhook':{}}}}");
        assertThat(Precautions.disarm(definition)).contains("conversion webhook");
        assertThat(definition.path("spec").propertyNames()).containsExactly("group");
    }

    @Test
    void messagesHaveNeitherSecretsNorPatches() {
        KubeObject secret =
                new KubeObject("a.yaml", 1, json("{'kind':'Secret','stringData':{'a':'p4$$ (word','b':1234}}"));
        assertThat(Precautions.redact(secret, "\"p4$$ (word\" and 1234, not 12345"))
                .isEqualTo("\"redacted\" and redacted, not 12345");
        assertThat(
                        Precautions.redact(
                                secret,
                                "patch:\n{old}\nerror when patching \"object.json\": patch: Invalid value: \"{\\\"old\\\"}\": unknown field"))
                .isEqualTo("unknown field");
        assertThat(secret.toString()).doesNotContain("1234");
    }
}
