package dev.drydock.scenario.keys;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.About;
import dev.drydock.protocol.KeyRole;
import dev.drydock.protocol.OptionRole;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.KeyLookup;
import dev.drydock.scenario.text.KeyPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyRolesTest {
    private static final Form<?> FORM = ScenarioKeys.form(Protocols.builtIn());
    private static final Map<String, Object> SCHEMA = ScenarioKeys.schema(Protocols.builtIn());

    @Test
    void everyKeyHasARole() {
        List<String> without = new ArrayList<>();

        collect(SCHEMA, List.of(), without);

        assertThat(without).as("keys to add to KeyRoles").isEmpty();
    }

    private static void collect(Object part, List<String> path, List<String> without) {
        Map<?, ?> schema = (Map<?, ?>) part;
        if (KeyRoles.of(FORM, path).isPresent()) {
            return;
        }
        if (schema.get("$ref") instanceof String reference) {
            collect(
                    ((Map<?, ?>) SCHEMA.get("definitions")).get(reference.replace("#/definitions/", "")),
                    path,
                    without);
        } else if (schema.get(schema.containsKey("allOf") ? "allOf" : "anyOf") instanceof List<?> forms) {
            forms.forEach(form -> collect(form, path, without));
        } else if (schema.get("items") instanceof Map<?, ?> items) {
            collect(items, path, without);
        } else if (schema.get("properties") instanceof Map<?, ?> keys) {
            keys.forEach((name, value) -> collect(value, below(path, name), without));
        } else if (schema.get("additionalProperties") instanceof Map<?, ?> named) {
            collect(named, below(path, "any"), without);
        } else {
            without.add(String.join(".", path));
        }
    }

    private static List<String> below(List<String> path, Object name) {
        return Stream.concat(path.stream(), Stream.of(name.toString())).toList();
    }

    @Test
    void everyListedKeyExists() {
        assertThat(KeyRoles.listed().keySet().stream()
                        .filter(path -> KeyLookup.key(FORM, List.of(path.split("\\.", -1)))
                                .isEmpty()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "services.api.caller.retries.most, SETTING",
        "services.api.balancer.connections.connectCost, WORLD",
        "services.api.servers.groups[1].count, CAPACITY",
        "queues.orders.v1.rabbitmq.autoAck, SAFETY",
        "nodes.containers.web.probes.liveness.period, SETTING",
        "services.api.balancer.policy.rabbitmq.autoAck, SAFETY",
        "measure.warmup, EXPERIMENT"
    })
    void theNearestBlockDecides(String path, KeyRole role) {
        assertThat(KeyRoles.of(FORM, KeyPath.keys(KeyPath.steps(path)))).contains(role);
    }

    record Options(
            @About("Size of a batch.") @OptionRole(KeyRole.SETTING)
            int batch,

            @About("Acknowledgements.") int acks) {}

    @Test
    void anOptionOfAPlugInDeclaresItsRole() {
        Form<?> options = OptionKeys.of("mine", new Options(1, 2), any -> {});

        assertThat(KeyRoles.of(options, List.of("batch"))).contains(KeyRole.SETTING);
        assertThat(KeyRoles.of(options, List.of("acks"))).isEmpty();
    }
}
