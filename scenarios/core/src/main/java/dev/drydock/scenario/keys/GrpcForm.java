package dev.drydock.scenario.keys;

import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.library.GrpcLibrary;
import dev.drydock.scenario.library.GrpcOptions;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.library.MissingLibrary;
import dev.drydock.scenario.text.Unclear;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.service.spec.PolicySpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The options of the policy {@code grpc-java}, which the library checks itself if it is there. */
record GrpcForm(GrpcProvider provider) implements Form<PolicySpec<?>> {
    static final String EXAMPLE = "{ name: round_robin, version: 1.76.0 }";

    static final String OTHER_KEYS = "Add config: {...} for its settings and keyHeader: NAME for keys; or write"
            + " loadBalancingConfig: [...] or file: FILE in place of name.";

    /** The options as written; the policies of a file are not yet in them. */
    record Written(GrpcOptions options, Optional<ServiceConfigFile> file) {}

    static final RecordForm<Written> KEYS = RecordForm.<Written>of("a map such as " + EXAMPLE)
            .optional(
                    "name",
                    Forms.TEXT,
                    "A policy of gRPC, or the name of your own LoadBalancerProvider. Default: pick_first.",
                    "round_robin",
                    written -> Optional.empty())
            .optional(
                    "config",
                    new ServiceConfigForms.Settings(),
                    "The configuration of the policy under name, with gRPC's keys.",
                    "{ choiceCount: 3 }",
                    written -> Optional.empty())
            .optional(
                    "loadBalancingConfig",
                    new ServiceConfigForms.Policies(),
                    "Instead of name: the list from a service config. gRPC takes the first policy that it knows.",
                    "[{ round_robin: {} }]",
                    written -> Optional.of(written.options().loadBalancingConfig()))
            .optional(
                    "file",
                    new ServiceConfigForms.File(),
                    "Instead of name: a service config in JSON or YAML, relative to the scenario file.",
                    "service-config.json",
                    written -> Optional.empty())
            .optional(
                    "version",
                    Forms.TEXT,
                    "The version of grpc-java in your local Maven repository. Default: that in the jars of --plugin.",
                    "1.76.0",
                    written -> written.options().version())
            .optional(
                    "keyHeader",
                    Forms.TEXT,
                    "A header in which each request carries its key, for a balancer of your own.",
                    "x-user",
                    written -> written.options().keyHeader())
            .build(GrpcForm::written);

    private static Written written(MapOf map) {
        List<String> given = Stream.of("name", "loadBalancingConfig", "file")
                .filter(map::isWritten)
                .toList();
        if (given.size() > 1) {
            throw new IllegalArgumentException(
                    "must have only one of name, loadBalancingConfig and file, not " + String.join(" and ", given));
        }
        if (map.isWritten("config") && !map.isWritten("name")) {
            throw new IllegalArgumentException("config needs the name of its policy: add name");
        }
        Map<String, Object> named = Map.of(
                map.<String>maybe("name").orElse(GrpcOptions.USUAL_POLICY),
                map.maybe("config").orElse(Map.of()));
        GrpcOptions options = new GrpcOptions(
                map.<List<Map<String, Object>>>maybe("loadBalancingConfig").orElse(List.of(named)),
                map.maybe("version"),
                map.maybe("keyHeader"));
        return new Written(options, map.maybe("file"));
    }

    private GrpcOptions options(Written written) {
        return written.file()
                .map(file -> file.applyTo(written.options(), provider))
                .orElse(written.options());
    }

    /** Returns the policy; throws an IllegalArgumentException if gRPC rejects the options. */
    PolicySpec<?> spec(GrpcOptions options, Consumer<Unclear> warnings) {
        try {
            GrpcLibrary.Reading reading = provider.library(options).read(options);
            reading.warnings().forEach(warnings);
            return new PolicySpec<>(provider.of(reading), options);
        } catch (MissingLibrary missing) {
            warnings.accept(missing.warning());
            return new PolicySpec<>(provider, options);
        }
    }

    @Override
    public Optional<PolicySpec<?>> read(YamlValue value) {
        return KEYS.<PolicySpec<?>>as(written -> spec(options(written), value::note), GrpcForm::optionsOf)
                .read(value);
    }

    private static Written optionsOf(PolicySpec<?> spec) {
        return new Written((GrpcOptions) spec.options(), Optional.empty());
    }

    @Override
    public Object print(PolicySpec<?> value) {
        return KEYS.print(optionsOf(value));
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        return KEYS.schema(definitions);
    }

    @Override
    public String expected() {
        return KEYS.expected();
    }

    @Override
    public boolean acceptsNothing() {
        return true;
    }
}
