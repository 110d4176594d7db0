package dev.drydock.scenario.keys;

import static dev.drydock.scenario.form.DeferredForm.deferred;
import static dev.drydock.scenario.form.Forms.DURATION;
import static dev.drydock.scenario.form.Forms.SHARE;
import static dev.drydock.scenario.form.Forms.TEXT;
import static dev.drydock.scenario.form.Forms.count;

import dev.drydock.protocol.InputException;
import dev.drydock.record.FigureOptions;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.VariantNames;
import dev.drydock.scenario.ContainerLimits;
import dev.drydock.scenario.EntryMeasures;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.ExpectParser;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Precision;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.SeriesInterval;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.Forms;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.MapOf;
import dev.drydock.scenario.form.OneOrMoreForm;
import dev.drydock.scenario.form.Quantity;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.form.ScalarForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.YamlValue;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The keys of a scenario file. */
public final class ScenarioKeys {
    private static final long SECOND = 1_000_000_000L;
    private static final Measuring MEASURING =
            new Measuring(OptionalLong.of(0), 10, Measuring.BY_DURATION, 0.95, false, Precision.NONE);

    /** The warm-up is determined by a pilot. */
    private static final String AUTO = "auto";

    private ScenarioKeys() {}

    private static Form<Expect> expect(MeasureCatalogue measures) {
        return new ScalarForm<>(
                "an expectation such as linearizable or p99(write) < 400ms",
                "string",
                "",
                text -> ExpectParser.parse(text, measures),
                Expect::text);
    }

    private static Form<List<String>> answer(MeasureCatalogue measures) {
        return new OneOrMoreForm<>(new ScalarForm<>(
                "a measure or a check, such as outage or linearizable",
                "string",
                "",
                text -> ExpectParser.answer(text, measures),
                name -> name));
    }

    private static final Form<Double> CONFIDENCE = SHARE.as(ScenarioKeys::confidence, value -> value);

    private static final Form<OptionalLong> WARMUP = new ScalarForm<>(
            "a duration such as 10s, or auto",
            "string",
            "^auto$|" + Quantity.DURATION.pattern(),
            text -> text.equals(AUTO) ? OptionalLong.empty() : OptionalLong.of(Quantity.DURATION.parse(text)),
            warmup -> warmup.isEmpty() ? AUTO : Quantity.DURATION.print(warmup.getAsLong()));

    private static RecordForm<Measuring> measure(MeasureCatalogue measures) {
        return RecordForm.<Measuring>of("how to measure, a map with keys such as trials")
                .key(
                        "warmup",
                        WARMUP,
                        MEASURING.warmupNanos(),
                        "Time at the start that is excluded from the measures; auto: determined by MSER-5 in a pilot"
                                + " of five trials.",
                        Measuring::warmupNanos)
                .key(
                        "trials",
                        count(1),
                        MEASURING.trials(),
                        "Number of trials, each with its own seed.",
                        Measuring::trials)
                .optional(
                        "interval",
                        DURATION.as(ScenarioKeys::interval, value -> value),
                        "Interval of the curves over time. Default: 500ms, and more for long runs, so that a"
                                + " curve has at most "
                                + SeriesInterval.USUAL_POINTS + " points, or " + SeriesInterval.SWEEP_POINTS
                                + " with a sweep.",
                        "500ms",
                        measuring -> Optional.of(measuring.intervalNanos())
                                .filter(interval -> interval != Measuring.BY_DURATION))
                .key(
                        "confidence",
                        CONFIDENCE,
                        MEASURING.confidence(),
                        "Confidence level of the intervals.",
                        Measuring::confidence)
                .optional(
                        "start",
                        Forms.word("a start of a trial", List.of("running", "cold")),
                        "How a trial begins. running: a leader is elected and containers serve at 0s; cold: nodes and"
                                + " containers only start then. Default: running, unless the scenario asks about the start.",
                        "cold",
                        measuring -> Optional.of(measuring.start())
                                .filter(start -> start != TrialStart.AUTO)
                                .map(start -> start == TrialStart.COLD ? "cold" : "running"))
                .key(
                        "until",
                        Forms.word("an end of a trial", List.of("end", "leader")),
                        "end",
                        "When a trial ends: at the end of the duration, or when a node first becomes leader.",
                        measuring -> measuring.untilLeader() ? "leader" : "end")
                .key(
                        "precision",
                        new MapForm<>("names of measures", SHARE),
                        Map.of(),
                        "Runs more trials until half the confidence interval of each of these measures is at most this"
                                + " share of its mean, such as { latency.p99: 2% }. Each variant stops by itself, except in a ranking.",
                        measuring -> measuring.precision().bounds())
                .key(
                        "maxTrials",
                        count(1),
                        Precision.NONE.maxTrials(),
                        "With a precision: the largest number of trials.",
                        measuring -> measuring.precision().maxTrials())
                .build(map -> new Measuring(
                        map.the("warmup"),
                        map.the("trials"),
                        map.<Long>maybe("interval").orElse(Measuring.BY_DURATION),
                        map.the("confidence"),
                        map.the("until").equals("leader"),
                        new Precision(map.the("precision"), map.the("maxTrials")).checked(measures),
                        map.<String>maybe("start")
                                .map(word -> word.equals("cold") ? TrialStart.COLD : TrialStart.RUNNING)
                                .orElse(TrialStart.AUTO)));
    }

    private static long interval(long nanos) {
        if (nanos < 1) {
            throw new IllegalArgumentException("must be above 0s, such as 500ms");
        }
        return nanos;
    }

    private static double confidence(double share) {
        if (share < 0.5 || share > 0.9999) {
            throw new IllegalArgumentException("must be between 50% and 99.99%, such as 95%");
        }
        return share;
    }

    /** Returns the form of a scenario that can use these protocols. */
    public static RecordForm<Scenario> form(Protocols protocols) {
        RecordForm.Builder<Scenario> keys = RecordForm.<Scenario>of(
                        "a scenario, a map with keys such as scenario: and nodes:")
                .required("scenario", TEXT, "The title: one line.", "A leader crash under load", Scenario::title)
                .key("about", TEXT, "", "A paragraph: the question, the set-up, what to look for.", Scenario::about)
                .key("seed", Forms.WHOLE_NUMBER, 1L, "Random seed.", Scenario::seed)
                .key("duration", DURATION, 60 * SECOND, "Simulated time of a trial.", Scenario::durationNanos)
                .optional(
                        "model",
                        TEXT,
                        "A model file, such as drydock calibrate writes, relative to this file's folder; its values"
                                + " replace those of this file. Default: none.",
                        "calibrated.yaml",
                        // Its values are merged into the tree before this form reads it.
                        scenario -> Optional.empty())
                .key("network", NetworkKeys.FORM, NetworkSpec.DEFAULT, "The network.", Scenario::network)
                .optional(
                        "machines",
                        deferred(() -> MachineKeys.FORM),
                        "Machines that host containers or shards. Default: the Nodes in the manifests, also if only faults or registry are given; with shards, one for each replica of a shard.",
                        "{ count: 3, cpu: 4, memory: 8GiB }",
                        Scenario::machines)
                .optional(
                        "nodes",
                        deferred(() -> NodeKeys.form(protocols)),
                        "What runs: a consensus group, containers on the machines, or both. Default: neither.",
                        "{ group: { protocol: raft } }",
                        Scenario::nodes)
                .key(
                        "services",
                        deferred(() -> ServiceKeys.form(protocols)),
                        List.of(),
                        "Balanced services by name. Default: none.",
                        scenario -> scenario.services().stream()
                                .filter(each -> each.queue().isEmpty())
                                .toList())
                .optional(
                        "queues",
                        deferred(() -> QueueKeys.FORM),
                        "Message queues by name, as in RabbitMQ or Kafka. Default: none.",
                        "{ orders: { rabbitmq: {}, publish: { poisson: 50/s }, consumers: {} } }",
                        scenario -> Optional.of(scenario.services().stream()
                                        .filter(each -> each.queue().isPresent())
                                        .toList())
                                .filter(queues -> !queues.isEmpty()))
                .optional(
                        "workload",
                        deferred(() -> WorkloadKeys.FORM),
                        "The clients. Default: none.",
                        "{ arrivals: { poisson: 500/s } }",
                        Scenario::workload)
                .key(
                        "faults",
                        new ListForm<>(deferred(() -> FaultKeys.FORM), false),
                        List.of(),
                        "Faults, and when they happen.",
                        Scenario::faults)
                .key(
                        "operator",
                        new ListForm<>(deferred(() -> OperatorKeys.FORM), false),
                        List.of(),
                        "Tasks of an operator for the group, and when they are due; done one after the other. Default:"
                                + " no operator.",
                        Scenario::operator)
                .key(
                        "measure",
                        measure(protocols.measures()),
                        MEASURING,
                        "How many trials to run and what to measure.",
                        Scenario::measure)
                .key(
                        "expect",
                        new ListForm<>(expect(protocols.measures()), false),
                        List.of(),
                        "Conditions that must hold; if one fails, the exit status is 1. One that ends like 'with"
                                + " policy = random' applies to those variants only.",
                        Scenario::expect)
                .optional(
                        "answer",
                        answer(protocols.measures()),
                        "The measures and checks that answer the scenario's question, for the first lines of the"
                                + " results. Default: those in expect, or else the usual ones.",
                        "[outage, linearizable]",
                        scenario -> Optional.of(scenario.answer()).filter(names -> !names.isEmpty()))
                .optional(
                        "live",
                        deferred(() -> OptionKeys.of(ContainerLimits.class)),
                        "Resources of each container of a live run; ignored in simulations. Default: all CPUs,"
                                + " 512 MiB.",
                        "{ cpu: 0.5, memory: 256MiB }",
                        Scenario::live)
                .optional(
                        MonitorKeys.KEY,
                        deferred(() -> MonitorKeys.FORM),
                        "Writes the run for Prometheus and Grafana; changes no result. Default: only live runs are written.",
                        "{ scrape_interval: 15s }",
                        Scenario::monitor)
                .optional(
                        FigureKeys.KEY,
                        deferred(() -> FigureKeys.FORM),
                        "Labels, ranges and width of the figures; changes no result. Default: they follow from the run.",
                        "{ width: 17cm }",
                        Scenario::figures)
                .key(
                        "sweep",
                        new SweepForm(),
                        Map.of(),
                        "Values to try, by the path of the key that they replace: a list, a range such as { from: 10%,"
                                + " to: 90%, step: 10% } (or factor: 2), or a map from the names that tables show to the"
                                + " values. The entry points: [{ KEY: VALUE, ... }, ...] sets several keys together. Every"
                                + " combination is a variant.",
                        Scenario::sweep);
        protocols
                .parts()
                .forEach((key, provider) -> keys.optional(
                        key,
                        OptionKeys.of(key, provider.defaults(), options -> {}),
                        provider.summary() + " Default: none.",
                        "{}",
                        scenario -> Optional.ofNullable(scenario.parts().get(key))));
        RecordForm<Scenario> form = keys.build(map -> scenario(map, protocols)).presetting(ScenarioKeys::presets);
        protocols.parts().keySet().forEach(key -> {
            if (form.keys().stream().filter(each -> each.name().equals(key)).count() > 1
                    || List.of(SweepForm.POINTS, VariantNames.POINT).contains(key)) {
                throw new InputException("the key of a part must be new, but '" + key + "' is taken; choose another");
            }
        });
        return form;
    }

    private static Map<String, ?> presets(YamlValue scenario) {
        Map<String, Object> all = new LinkedHashMap<>(NetworkKeys.preset(scenario));
        scenario.under("nodes").flatMap(any -> NodeKeys.preset(scenario)).ifPresent(nodes -> all.put("nodes", nodes));
        Map<String, Object> workload = new LinkedHashMap<>(ShardKeys.preset(scenario));
        workload.putAll(WorkloadKeys.preset(scenario));
        if (!workload.isEmpty()) {
            all.put("workload", workload);
        }
        return all;
    }

    private static Scenario scenario(MapOf map, Protocols protocols) {
        Map<String, Record> parts = new LinkedHashMap<>();
        protocols.parts().keySet().forEach(key -> map.<Record>maybe(key).ifPresent(options -> parts.put(key, options)));
        SweepForm.checkSweepable(map.<Map<String, Object>>the("sweep").keySet());
        long duration = map.the("duration");
        Measuring measure = map.the("measure");
        List<ServiceSpec> services = ServiceKeys.together(
                map.the("services"), map.<List<ServiceSpec>>maybe("queues").orElse(List.of()));
        EntryMeasures entry = new EntryMeasures(services, protocols.measures());
        return new Scenario(
                map.the("scenario"),
                map.the("about"),
                map.the("seed"),
                duration,
                map.the("network"),
                map.maybe("machines"),
                map.maybe("nodes"),
                services,
                map.maybe("workload"),
                map.the("faults"),
                map.the("operator"),
                entry.plain(measure.lasting(
                        duration, !map.<Map<String, Object>>the("sweep").isEmpty())),
                map.<List<Expect>>the("expect").stream().map(entry::plain).toList(),
                map.maybe("live"),
                map.the("sweep"),
                map.<List<String>>maybe("answer").orElse(List.of()).stream()
                        .map(entry::plain)
                        .toList(),
                parts,
                map.maybe(MonitorKeys.KEY),
                map.<FigureOptions>maybe(FigureKeys.KEY).map(figures -> FigureKeys.renamed(figures, entry::plain)));
    }

    /**
     * Returns the JSON Schema of scenario files with these protocols. It is draft 7, which all editors support; VS
     * Code's YAML extension warns about later drafts.
     */
    public static Map<String, Object> schema(Protocols protocols) {
        SchemaDefinitions definitions = new SchemaDefinitions();
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("$schema", "http://json-schema.org/draft-07/schema#");
        schema.put("$id", "urn:drydock:scenario");
        schema.put("title", "A Drydock scenario");
        schema.putAll(form(protocols).schema(definitions));
        schema.put("patternProperties", Map.of("^x-", Map.of("description", "Anything, for aliases to refer to.")));
        schema.put("definitions", definitions.all());
        return schema;
    }

    /** Returns the options of a plug-in as a map, including those with their default. */
    @SuppressWarnings("unchecked") // It is the class of this very record.
    public static <O extends Record> Object printed(O options) {
        return OptionKeys.of((Class<O>) options.getClass()).print(options);
    }
}
