package dev.drydock.scenario.failure;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.Checks;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.TimeShape;
import dev.drydock.scenario.TrialStart;
import dev.drydock.scenario.form.RecordForm;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlPrinter;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.service.spec.GroupCallers;
import dev.drydock.sim.workload.ListedRequest;
import dev.drydock.trial.TrialSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a plot as a scenario file, with only those other keys of the failed scenario that differ from their defaults. */
final class StoryFile {
    private static final String NETWORK = "network";
    private static final Map<String, Object> PLAIN_NETWORK = Map.of("latency", "1ms");

    /** Keys that a failure may not need, and that make one change in a trial shift all that follows. */
    private static final List<String> SETTINGS =
            List.of(NETWORK, "workload.clients.latency", "nodes.clock", "nodes.disk", "nodes.cpu", "operator");

    /** Keys that a plot replaces, or that change no trial. */
    private static final List<String> LEFT_OUT = List.of(
            "about",
            "faults",
            "measure",
            "expect",
            "live",
            "sweep",
            "answer",
            "monitor",
            "figures",
            "workload.arrivals",
            "workload.requests",
            "workload.operations",
            "workload.keys",
            "workload.activeKeys",
            "workload.writesPerKey",
            "workload.transactionLength",
            "workload.valueSize");

    private static final List<String> CALLERS = List.of("services", "queues");

    private final Scenario failed;
    private final Protocols protocols;
    private final String check;
    private final ScenarioLoader loader;
    private final RecordForm<Scenario> form;
    private final Map<String, Object> template;

    /** @throws Mistakes if the scenario cannot be written without what a plot replaces */
    StoryFile(Scenario failed, Protocols protocols, String check) {
        this.failed = failed;
        this.protocols = protocols;
        this.check = check;
        this.loader = new ScenarioLoader(protocols);
        this.form = ScenarioKeys.form(protocols);
        this.template = copy(form.print(failed));
        LEFT_OUT.forEach(key -> remove(template, key));
        if (GroupCallers.areAmong(failed.services())) {
            // Their operations are among the listed requests.
            CALLERS.forEach(template::remove);
        }
        if (!check.equals(Checks.CONVERGED) && !check.equals(Checks.LOGGED) && !check.equals(Checks.CATCHES_UP)) {
            // A wrong answer is wrong at once.
            remove(template, "workload.quiet");
        }
        template.put("scenario", "A failure of the check '" + check + "'");
        RunPrograms.of(failed)
                .ifPresent(program -> under(template, "nodes." + ProgramProvider.NAME)
                        .put("folder", program.directory().toString()));
        prune(template, loader.tree(source(YamlPrinter.print(template)), List.of()));
    }

    /** Lets every plot run at least until this time, for a failure that a timer causes after the last request. */
    void runPast(long nanos) {
        under(template, "workload").put("quiet", (nanos / (1_000 * Plot.MILLI) + 1) + "s");
    }

    private void prune(Map<String, Object> part, Object whole) {
        for (String key : List.copyOf(part.keySet())) {
            Map<String, Object> before = new LinkedHashMap<>(part);
            part.remove(key);
            if (!readsAs(whole)) {
                part.clear();
                part.putAll(before);
                if (part.get(key) instanceof Map) {
                    prune(map(part.get(key)), whole);
                }
            }
        }
    }

    private boolean readsAs(Object whole) {
        try {
            return loader.tree(source(YamlPrinter.print(template)), List.of()).equals(whole);
        } catch (Mistakes required) {
            return false;
        }
    }

    /** Returns the keys that a plot can make plain. */
    List<String> settings() {
        return SETTINGS.stream()
                .filter(key ->
                        key.equals(NETWORK) ? !PLAIN_NETWORK.equals(template.get(key)) : remove(copy(template), key))
                .toList();
    }

    /** Returns the text of the file. */
    String text(Plot plot) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("scenario", template.get("scenario"));
        tree.put("seed", plot.seed());
        tree.put("duration", time(plot.duration()));
        copy(template).forEach(tree::putIfAbsent);
        plot.plain().forEach(key -> remove(tree, key));
        if (plot.plain().contains(NETWORK)) {
            tree.put(NETWORK, PLAIN_NETWORK);
        }
        under(tree, "nodes.group").put("count", plot.nodes());

        Map<String, Object> workload = under(tree, "workload");
        tree.remove("workload");
        workload.remove("clients", Map.of());
        NodeNaming names = RunPrograms.naming(failed, plot.nodes());
        workload.put(
                "requests",
                plot.requests().stream().map(request -> entry(request, names)).toList());
        tree.put("workload", workload);
        tree.put("faults", entries(plot.faults(), names));
        return finished(tree, plot.trial());
    }

    /** Returns the text of a file with the load and the faults of the failed scenario, for one of its trials, from 1. */
    String unchanged(int trial) {
        Map<String, Object> tree = copy(template);
        Map<String, Object> all = copy(form.print(failed));
        List.of("seed", "workload", "faults").forEach(key -> tree.compute(key, (same, any) -> all.get(key)));
        if (GroupCallers.areAmong(failed.services())) {
            CALLERS.forEach(key -> tree.compute(key, (same, any) -> all.get(key)));
        }
        return finished(tree, trial);
    }

    private String finished(Map<String, Object> tree, int trial) {
        // Without a word on it, a scenario with a load begins with the nodes at work.
        under(tree, "measure").put("trials", trial);
        TrialStart start = TrialStart.isRunning(failed) ? failed.measure().start() : TrialStart.COLD;
        if (start != TrialStart.AUTO) {
            under(tree, "measure").put("start", start == TrialStart.COLD ? "cold" : "running");
        }
        if (!check.equals(Checks.NO_EXCEPTION)) {
            tree.put("expect", List.of(Checks.covers(Checks.INVARIANTS, check) ? Checks.INVARIANTS : check));
        }
        return YamlPrinter.print(tree);
    }

    /**
     * Reads a text as {@code drydock run} does.
     *
     * @throws Mistakes if the plot contradicts another key, as fewer nodes do a list of places
     */
    TrialSpec read(String text) {
        return loader.load(source(text), List.of()).scenario().trial(protocols);
    }

    private static ScenarioText source(String text) {
        return new ScenarioText(RunFolder.FAILURE_SCENARIO, text);
    }

    private static Map<String, Object> entry(PlotRequest request, NodeNaming names) {
        Map<String, Object> entry = new LinkedHashMap<>();
        entry.put("at", time(request.at()));
        entry.put("to", names.of(request.to()));
        entry.put("send", ListedRequest.words(request.command()));
        return entry;
    }

    private List<Map<String, Object>> entries(List<PlotFault> faults, NodeNaming names) {
        List<FaultSpec> specs = faults.stream()
                .<FaultSpec>map(fault ->
                        new FaultSpec.Once(new Drawn(new TimeShape.Constant(0)), Optional.empty(), fault.named(names)))
                .toList();
        List<?> printed = (List<?>) copy(form.print(withFaults(specs))).get("faults");
        List<Map<String, Object>> entries = new ArrayList<>();
        for (PlotFault fault : faults) {
            Map<String, Object> entry = copy(printed.get(entries.size()));
            entry.values().removeIf(Boolean.FALSE::equals);
            entry.put("at", time(fault.at()));
            if (fault.ends() && !fault.kind().isPermanent()) {
                entry.put("for", time(fault.end() - fault.at()));
            }
            entries.add(entry);
        }
        return entries;
    }

    /** Returns a scenario that only serves to print faults. */
    private Scenario withFaults(List<FaultSpec> faults) {
        return new Scenario(
                "",
                "",
                0,
                failed.durationNanos(),
                failed.network(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                faults,
                List.of(),
                failed.measure(),
                List.of(),
                Optional.empty(),
                Map.of());
    }

    private static String time(long nanos) {
        return TimeText.secondsArgument(nanos);
    }

    private static Map<String, Object> copy(Object map) {
        Map<String, Object> copy = new LinkedHashMap<>();
        ((Map<?, ?>) map).forEach((key, value) -> copy.put(key.toString(), value instanceof Map ? copy(value) : value));
        return copy;
    }

    @SuppressWarnings("unchecked") // All maps are made by copy or under.
    private static Map<String, Object> map(Object value) {
        return (Map<String, Object>) value;
    }

    /** Returns the map at a path, and adds it if there is none. */
    private static Map<String, Object> under(Map<String, Object> tree, String path) {
        Map<String, Object> part = tree;
        for (String key : path.split("\\.", -1)) {
            part = map(part.computeIfAbsent(key, any -> new LinkedHashMap<>()));
        }
        return part;
    }

    /** Removes the value at a path, and returns true if there was one. */
    private static boolean remove(Map<?, ?> tree, String path) {
        int dot = path.indexOf('.');
        return dot < 0
                ? tree.remove(path) != null
                : tree.get(path.substring(0, dot)) instanceof Map<?, ?> part && remove(part, path.substring(dot + 1));
    }
}
