package dev.drydock.manifest.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Accepts the manifests that a real API server accepted, and rejects those that it rejected. */
class ServerAnswersTest {
    private static final JsonMapper JSON = new JsonMapper();

    @Test
    @Tag("simulation")
    void agreesWithARealServer() {
        Map<String, JsonNode> manifests = new LinkedHashMap<>();
        List<String> different = new ArrayList<>();
        for (String line : answers()) {
            String[] parts = line.substring(1).split("\t", -1);
            if (line.startsWith("=")) {
                manifests.put(parts[0], JSON.readTree(parts[1]));
            } else if (!line.startsWith("#")) {
                JsonNode manifest = manifests.get(parts[0]).deepCopy();
                for (int i = 1; i < parts.length; i++) {
                    int equals = parts[i].indexOf('=');
                    set(manifest, parts[i].substring(0, equals), JSON.readTree(parts[i].substring(equals + 1)));
                }
                if (accepts(manifest) != line.startsWith("+")) {
                    different.add(line);
                }
            }
        }
        assertThat(manifests).hasSizeGreaterThan(8);
        assertThat(different).isEmpty();
    }

    private static boolean accepts(JsonNode manifest) {
        return KubernetesManifests.read(List.of(new ScenarioText("test.json", manifest.toString())), true)
                .isAccepted();
    }

    private static void set(JsonNode root, String path, JsonNode value) {
        String[] keys = path.split("\\.", -1);
        JsonNode at = root;
        for (int i = 0; i + 1 < keys.length; i++) {
            JsonNode next = at.isArray() ? at.get(Integer.parseInt(keys[i])) : at.get(keys[i]);
            if (next == null || next.isNull()) {
                next = keys[i + 1].matches("\\d+") ? JSON.createArrayNode() : JSON.createObjectNode();
                put(at, keys[i], next);
            }
            at = next;
        }
        put(at, keys[keys.length - 1], value);
    }

    private static void put(JsonNode at, String key, JsonNode value) {
        boolean removed = value.isString() && value.stringValue().equals("<del>");
        if (at instanceof ArrayNode list) {
            int index = Integer.parseInt(key);
            if (index == list.size()) {
                list.add(value);
            } else {
                list.set(index, value);
            }
        } else if (removed) {
            ((ObjectNode) at).remove(key);
        } else {
            ((ObjectNode) at).set(key, value);
        }
    }

    private static List<String> answers() {
        try (var in = ServerAnswersTest.class.getResourceAsStream("/manifests/answers.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
