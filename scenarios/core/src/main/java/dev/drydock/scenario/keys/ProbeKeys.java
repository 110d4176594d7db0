package dev.drydock.scenario.keys;

import dev.drydock.scenario.ProbeValues.Probe;
import dev.drydock.scenario.ProbeValues.Settings;
import dev.drydock.scenario.ReadyValues;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.KeyLookup;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.NamedForm;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.container.Behaviour;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The keys of a workload's probes, and of what it needs to be ready. */
final class ProbeKeys {
    private ProbeKeys() {}

    static final Form<Probe> PROBE = new NamedForm<>("probe", new ProbeForm(OptionKeys.of(Settings.class)));

    static final Form<ReadyValues> READY = new ReadyForm(RecordForm.<ReadyValues>of("a map such as { needs: db }")
            .optional(
                    "after",
                    TimeForms.DISTRIBUTION,
                    "Time from the start of its process until it can serve requests.",
                    "2s",
                    ReadyValues::after)
            .optional(
                    "needs",
                    new ListForm<>(Forms.TEXT, true),
                    "What its readiness probe or health check fails without: quorum, or workloads, services and the brokers of queues.",
                    "[db]",
                    ReadyValues::needs)
            .build(map -> new ReadyValues(map.maybe("after"), map.maybe("needs"))));

    private static Map<String, Object> word(String word) {
        return Map.of("enum", List.of(word));
    }

    /** The settings of a probe, or {@code none}. */
    private record ProbeForm(Form<Settings> settings) implements Form<Probe>, KeyLookup.Delegating {
        private static final String NONE = "none";

        @Override
        public Form<?> ofMaps() {
            return settings;
        }

        @Override
        public Optional<Probe> read(YamlValue value) {
            if (value.isMap()) {
                return settings.read(value).map(read -> new Probe(Optional.of(read)));
            }
            return value.text().filter(NONE::equals).isPresent()
                    ? Optional.of(new Probe(Optional.empty()))
                    : value.mistake("expected " + expected() + ", found " + value.described());
        }

        @Override
        public Object print(Probe value) {
            return value.settings().map(settings::print).orElse(NONE);
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            return Map.of("anyOf", List.of(settings.schema(definitions), word(NONE)));
        }

        @Override
        public String expected() {
            return "a probe such as { period: 5s, failureThreshold: 3 }, or none";
        }
    }

    /** A time, {@code quorum}, or a map with a time and needs. */
    private record ReadyForm(RecordForm<ReadyValues> whole) implements Form<ReadyValues> {
        private static final ReadyValues QUORUM =
                new ReadyValues(Optional.empty(), Optional.of(List.of(Behaviour.QUORUM)));

        @Override
        public Optional<ReadyValues> read(YamlValue value) {
            String text = value.text().orElse("").strip();
            if (text.equals(Behaviour.QUORUM)) {
                return Optional.of(QUORUM);
            }
            if (text.matches("[A-Za-z].*")) {
                boolean quorum = Nearest.to(text, List.of(Behaviour.QUORUM)).isPresent();
                return value.mistake("expected " + expected() + ", found " + value.described()
                        + (quorum ? "; did you mean 'quorum'?" : "; to wait for it, write { needs: " + text + " }"));
            }
            if (value.isMap()
                    && value.entries().keySet().stream()
                            .anyMatch(key -> Nearest.to(key, whole.names()).isPresent())) {
                return whole.read(value);
            }
            return TimeForms.DISTRIBUTION.read(value).map(time -> new ReadyValues(Optional.of(time), Optional.empty()));
        }

        @Override
        public Object print(ReadyValues value) {
            if (value.needs().isEmpty() && value.after().isPresent()) {
                return TimeForms.DISTRIBUTION.print(value.after().get());
            }
            return value.equals(QUORUM) ? Behaviour.QUORUM : whole.print(value);
        }

        @Override
        public Map<String, Object> schema(SchemaDefinitions definitions) {
            return Map.of(
                    "anyOf",
                    List.of(
                            TimeForms.DISTRIBUTION.schema(definitions),
                            word(Behaviour.QUORUM),
                            whole.schema(definitions)));
        }

        @Override
        public String expected() {
            return "a time such as 2s, quorum, or a map such as { after: 2s, needs: db }";
        }
    }
}
