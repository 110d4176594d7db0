package dev.drydock.scenario.placed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.kube.KubeApi;
import dev.drydock.live.kube.KubeObject;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportedObjectsTest {
    private static final KubeObject POD = object("""
        {"kind": "Pod", "metadata": {"name": "debug", "uid": "1"}, "spec": {"nodeName": "m1"}}""");
    private static final KubeObject NODE = object("""
        {"kind": "Node", "metadata": {"name": "m1"}}""");

    @Test
    void aPodWithoutOwnerKeepsItsNodeOnlyIfThatIsInTheFiles() {
        assertThat(nodeOfFirst(POD, NODE)).isEqualTo("m1");
        assertThat(nodeOfFirst(POD)).isEmpty();
    }

    private static String nodeOfFirst(KubeObject... objects) {
        return ExportedObjects.fresh(List.of(objects))
                .getFirst()
                .json()
                .at("/spec/nodeName")
                .asString("");
    }

    private static KubeObject object(String json) {
        return new KubeObject("dump.json", 1, KubeApi.JSON.readTree(json));
    }
}
