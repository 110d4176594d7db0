package dev.drydock.manifest.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RawObjectTest {
    @Test
    void listsAreFlattenedAndWordsHaveTheTypesOfKubectl() {
        List<RawObject> objects = RawObject.in(List.of(new ScenarioText("a.yaml", """
                apiVersion: v1
                kind: ConfigMapList
                items:
                - data: {<<: {mode: 0644}, flag: yes, text: "yes", tagged: !!str 5}
                ---
                {apiVersion: example.org/v1, kind: Widget}
                """)));

        assertThat(objects).extracting(RawObject::line).containsExactly(4, 6);
        assertThat(objects.getFirst().content())
                .isEqualTo(Map.of(
                        "apiVersion",
                        "v1",
                        "kind",
                        "ConfigMap",
                        "data",
                        Map.of("mode", 420L, "flag", true, "text", "yes", "tagged", "5")));
    }
}
