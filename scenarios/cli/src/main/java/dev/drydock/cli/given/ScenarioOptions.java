package dev.drydock.cli.given;

import dev.drydock.cli.terminal.Console;
import dev.drydock.program.Programs;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.Gzip;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.YamlPrinter;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Options shared by all commands that read a scenario file. */
public final class ScenarioOptions {
    /** Null unless a command line has been parsed. */
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    private final Set<String> warned = new HashSet<>();

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a scenario setting, such as nodes.raft.preVote=false; may be repeated.")
    private List<String> settings = new ArrayList<>();

    @Option(
            names = "--plugin",
            paramLabel = "JAR",
            description = "Load a plug-in, such as a protocol or policy; may be repeated. The path can be a jar,"
                    + " a Java file, or a folder containing jars, classes or source files.")
    private List<Path> plugins = new ArrayList<>();

    @Option(
            names = "--model",
            paramLabel = "FILE",
            description = "Override the scenario's model with a file created by 'drydock calibrate'.")
    private Path model;

    @Option(
            names = ProgramProvider.CONSENT,
            description = "Allow the scenario to run the external program specified in 'nodes.program'. The"
                    + " program runs with your permissions.")
    private boolean allowsPrograms;

    /** Command-line words that change the scenario. */
    public List<String> changes() {
        List<String> words = new ArrayList<>();
        if (model != null) {
            words.addAll(List.of("--model", model.toString()));
        }
        settings.forEach(each -> words.addAll(List.of("--set", each)));
        return words;
    }

    /** Changed keys with their values as typed, without those that a later setting replaces. */
    public Map<String, String> changedKeys() {
        Map<String, String> keys = new LinkedHashMap<>();
        if (model != null) {
            keys.put("model", model.toString());
        }
        for (Setting setting : parsed(List.of()).stream().skip(keys.size()).toList()) {
            keys.keySet().removeIf(setting::replaces);
            keys.put(setting.path(), setting.yaml().strip());
        }
        return keys;
    }

    /**
     * Returns everything that these options change, each {@code key=value} as in a scenario file.
     *
     * @param seed that replaces the scenario's; null if none is given
     * @throws Mistakes if an option is invalid
     */
    public List<String> changedValues(Long seed) {
        parsed(List.of());
        List<String> values = new ArrayList<>();
        if (model != null) {
            values.add(modelSetting());
        }
        values.addAll(settings);
        if (seed != null) {
            values.add("seed=" + seed);
        }
        return values;
    }

    /** Returns options with the same plug-ins but these changed keys, which belong to another command line. */
    public ScenarioOptions with(Map<String, String> changedKeys) {
        ScenarioOptions other = new ScenarioOptions();
        other.plugins = plugins;
        other.allowsPrograms = allowsPrograms;
        changedKeys.forEach((key, value) -> {
            // --set model=FILE has this key too, but its path starts at the scenario.
            if (key.equals("model") && new File(value).exists()) {
                other.model = Path.of(value);
            } else {
                other.settings.add(key + "=" + value);
            }
        });
        return other;
    }

    /**
     * Returns what these options change in a scenario, as parts of a name.
     *
     * @param more settings applied after those of the command line
     */
    public List<String> differences(GivenScenario given, Protocols protocols, List<String> more) {
        List<String> parts = new ArrayList<>();
        if (model != null) {
            parts.add("model=" + Gzip.plainName(model.getFileName().toString()).replaceFirst("\\.ya?ml$", ""));
        }
        if (settings.isEmpty() && more.isEmpty() && given.run().isEmpty()) {
            return parts;
        }
        ScenarioLoader loader = new ScenarioLoader(protocols);
        try {
            List<Setting> unchanged = model == null ? List.of() : List.of(Setting.parse(modelSetting()));
            Object changed = loader.tree(given.text(), given.after(parsed(more)));
            parts.addAll(RunNames.differences(loader.tree(given.source(), unchanged), changed));
        } catch (Mistakes rightOnlyWithSettings) {
            settings.forEach(each -> parts.add(each.substring(each.lastIndexOf('.', each.indexOf('=')) + 1)));
        }
        return parts;
    }

    private String modelSetting() {
        return "model=" + YamlPrinter.flow(model.toAbsolutePath().toString());
    }

    /** Returns true if these options change the scenario. */
    public boolean changesScenario() {
        return model != null || !settings.isEmpty();
    }

    /** Returns the options that add plug-ins to a command, each after a space. */
    public static String pluginWords(List<Path> plugins) {
        return plugins.stream()
                .map(jar -> " --plugin " + CommandLineText.quoted(jar.toString()))
                .collect(Collectors.joining());
    }

    /** Returns the options that another command needs to run the same code, each after a space. */
    public String codeWords() {
        return pluginWords(plugins) + (allowsPrograms ? " " + ProgramProvider.CONSENT : "");
    }

    public List<Path> plugins() {
        return plugins;
    }

    public Protocols protocols() {
        return protocols(plugins);
    }

    /** Returns the providers of these jars. They start programs only if this command line allows it. */
    Protocols protocols(List<Path> jars) {
        Protocols found = Protocols.with(jars, this::warnOnce);
        return allowsPrograms ? found.allowing(new Programs()) : found;
    }

    private void warnOnce(String sentence) {
        if (command != null && warned.add(sentence)) {
            Console.warn(command.commandLine(), sentence);
        }
    }

    /** Reads a scenario. The settings in {@code more} are applied after those of the command line. */
    public ScenarioLoader.Loaded load(ScenarioText text, Protocols protocols, List<String> more) {
        return new ScenarioLoader(protocols).load(text, parsed(more));
    }

    /** Converts a setting to the option it comes from, such as {@code --trials 0} for {@code measure.trials=0}. */
    private static String typed(String setting) {
        int equals = setting.indexOf('=');
        String value = " " + setting.substring(equals + 1);
        return switch (setting.substring(setting.lastIndexOf('.', equals) + 1, equals)) {
            case "seed" -> "--seed" + value;
            case "trials" -> "--trials" + value;
            default -> "--set " + setting;
        };
    }

    /** Parses the settings of the command line, followed by {@code more}. */
    public List<Setting> parsed(List<String> more) {
        List<Setting> all = new ArrayList<>();
        List<Mistakes> wrong = new ArrayList<>();
        // Keyed by what was typed, so that errors quote it. Options come after --set and override it.
        List<Map.Entry<String, String>> typed = new ArrayList<>();
        if (model != null) {
            typed.add(Map.entry("--model " + model, modelSetting()));
        }
        settings.forEach(each -> typed.add(Map.entry("--set " + each, each)));
        more.forEach(each -> typed.add(Map.entry(typed(each), each)));
        for (Map.Entry<String, String> each : typed) {
            try {
                all.add(Setting.parse(each.getKey(), each.getValue()));
            } catch (Mistakes e) {
                wrong.add(e);
            }
        }
        if (!wrong.isEmpty()) {
            throw new Mistakes(
                    "the command line",
                    wrong.stream().flatMap(e -> e.all().stream()).toList());
        }
        return all;
    }
}
