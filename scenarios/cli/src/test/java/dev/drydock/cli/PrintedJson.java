package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Holds what commands print with {@code --json} against {@code drydock schema COMMAND}. */
public final class PrintedJson {
    private static final Map<String, Schema> SCHEMAS = new HashMap<>();

    private PrintedJson() {}

    /** Fails if the schema lacks a key, or the output one that the schema requires. */
    public static void assertMatchesSchema(String command, String json) {
        assertThat(schema(command).validate(JsonMapper.shared().readTree(json)).stream()
                        .limit(9))
                .as("drydock " + command + " --json against drydock schema " + command)
                .isEmpty();
    }

    private static synchronized Schema schema(String command) {
        return SCHEMAS.computeIfAbsent(command, name -> {
            JsonNode tree = Done.drydock("schema", name).json();
            close(tree);
            return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                    .getSchema(tree);
        });
    }

    /** Forbids keys that are not described. Users' schemas allow them, because later versions may add some. */
    private static void close(JsonNode schema) {
        if (schema instanceof ObjectNode object && object.has("properties") && !object.has("additionalProperties")) {
            object.put("additionalProperties", false);
        }
        schema.forEach(PrintedJson::close);
    }
}
