package dev.drydock.scenario.keys;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.drydock.scenario.Protocols;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** What editors find in a scenario file by its schema. */
class ScenarioSchemaTest {
    private static final JsonNode TREE = JsonMapper.shared().valueToTree(ScenarioKeys.schema(Protocols.builtIn()));
    private static final Schema SCHEMA =
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7).getSchema(TREE);

    private static List<String> wrong(String yaml) {
        return SCHEMA.validate(YAMLMapper.builder().build().readTree("scenario: A\n" + yaml)).stream()
                .map(Object::toString)
                .toList();
    }

    /** For YAML these are numbers, not texts. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "about: 2024",
                "network: { loss: 0.01 }",
                "measure: { warmup: 0, confidence: 0.9 }",
                "faults: [ { at: 0, crash: n1 } ]",
                "nodes: { group: { protocol: raft }, disk: { sync: 0 } }",
                "nodes: { group: { protocol: [raft, epaxos] } }"
            })
    void validFilesHaveNoErrors(String yaml) {
        assertThat(wrong(yaml)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duratoin: 5s",
                "duration: 5",
                "duration: 5 parsecs",
                "network: { topology: lann }",
                "nodes: { group: { protocol: rafft } }",
                "measure: { trials: 0 }",
                "faults: [ { at: 5s, crush: n1 } ]"
            })
    void mistakesAreFound(String yaml) {
        assertThat(wrong(yaml)).isNotEmpty();
    }

    @Test
    void editorsSuggestWordsAndExplainEveryKey() {
        assertThat(TREE.at("/properties/network/properties/topology/enum")).hasSize(2);
        List<String> silent = new ArrayList<>();
        for (JsonNode keys : TREE.findValues("properties")) {
            keys.properties().forEach(key -> {
                if (key.getValue().path("description").asString("").isBlank()) {
                    silent.add(key.getKey());
                }
            });
        }
        assertThat(silent).isEmpty();
    }
}
