package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.library.GrpcOptions;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Unclear;
import dev.drydock.scenario.text.YamlValue;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of a service config of gRPC. Only gRPC knows the keys of its policies, so they are read as JSON. */
final class ServiceConfigForms {
    private ServiceConfigForms() {}

    private static Object json(YamlValue value, int depth) {
        if (depth > 50) {
            value.mistake("is nested too deeply");
            return "";
        } else if (value.isNothing()) {
            return null;
        } else if (value.isMap()) {
            return object(value, depth);
        } else if (value.isList()) {
            return value.elements().stream().map(each -> json(each, depth + 1)).toList();
        }
        Object plain = value.plain();
        return plain instanceof String text && !value.isQuoted() && text.matches("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,2})?")
                ? Double.valueOf(text)
                : plain;
    }

    static Map<String, Object> object(YamlValue value, int depth) {
        Map<String, Object> map = new LinkedHashMap<>();
        value.entries().forEach((key, each) -> map.put(key, json(each, depth + 1)));
        return map;
    }

    static Unclear noPolicy(String advice) {
        return new Unclear("names no balancing policy, so gRPC takes " + GrpcOptions.USUAL_POLICY, advice);
    }

    /** The configuration of one policy. */
    record Settings() implements Form<Map<String, Object>> {
        @Override
        public Optional<Map<String, Object>> read(YamlValue value) {
            return value.isMap()
                    ? Optional.of(object(value, 0))
                    : value.mistake("expected " + expected() + ", found " + value.described());
        }

        @Override
        public Object print(Map<String, Object> value) {
            return value;
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            return Map.of("type", "object");
        }

        @Override
        public String expected() {
            return "a map with the keys of the policy, or {}";
        }
    }

    /** Policies in order of preference. */
    record Policies() implements Form<List<Map<String, Object>>> {
        @Override
        public Optional<List<Map<String, Object>>> read(YamlValue value) {
            if (!value.isList()) {
                return value.mistake("expected " + expected() + ", found " + value.described());
            }
            List<Map<String, Object>> policies = new ArrayList<>();
            for (YamlValue each : value.elements()) {
                if (each.entries().size() != 1
                        || !each.entries().values().iterator().next().isMap()) {
                    return each.mistake("must be one policy with a map of its settings, such as { round_robin: {} }");
                }
                policies.add(object(each, 0));
            }
            if (policies.isEmpty()) {
                value.note(noPolicy("to use another, list it, as in [{ round_robin: {} }]"));
            }
            return Optional.of(policies);
        }

        @Override
        public Object print(List<Map<String, Object>> value) {
            return value;
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            Map<String, Object> schema = new LinkedHashMap<>();
            schema.put("type", "array");
            schema.put("items", Map.of("type", "object"));
            return schema;
        }

        @Override
        public String expected() {
            return "a list of policies such as [{ round_robin: {} }]";
        }
    }

    /** The name of a file with a whole service config. The resolved scenario has its policies instead. */
    record File() implements Form<ServiceConfigFile> {
        @Override
        public Optional<ServiceConfigFile> read(YamlValue value) {
            if (value.text().isEmpty()) {
                return value.mistake("expected " + expected() + ", found " + value.described());
            }
            String name = value.text().get();
            try {
                String text = ScenarioText.read(value.resolved(name)).text();
                return Optional.of(new ServiceConfigFile(name, text, value));
            } catch (Mistakes e) {
                return value.mistake(ServiceConfigFile.unusable(e));
            } catch (InvalidPathException e) {
                return value.mistake("'" + name + "' cannot be the name of a file");
            }
        }

        @Override
        public Object print(ServiceConfigFile value) {
            return value.name();
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            return Map.of("type", "string");
        }

        @Override
        public String expected() {
            return "the name of a file";
        }
    }
}
