package dev.drydock.cli.bench;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.Gzip;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.scenario.MeasuredScenario;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.library.GrpcProvider;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.sim.service.spec.PolicySpec;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Turns scenarios into benchmarks. */
final class ScenarioBenchmarks {
    private ScenarioBenchmarks() {}

    /**
     * Returns true if a word of the command line names a scenario: a file, or a ready-made scenario by its full name.
     */
    static boolean isScenario(String word) {
        return isFile(word)
                || Library.entries().stream()
                        .map(Library.Entry::name)
                        .anyMatch(name ->
                                name.equals(word) || Library.withoutFolder(name).equals(word));
    }

    /** Returns the name that results have for a word, if that is a scenario. Its file need not exist. */
    static String savedName(String word) {
        if (isFile(word)) {
            return Benchmark.plain(new File(word).isFile() ? Library.shortest(Path.of(word)) : word);
        }
        return isScenario(word) ? Library.withoutFolder(word) : word;
    }

    /** Returns true if the name of a ready-made scenario could also be that of a method. */
    static boolean mayNameMethod(String word) {
        return word.chars().allMatch(Character::isJavaIdentifierPart) && isScenario(word);
    }

    /** Returns true if a word has the ending of a scenario file. */
    static boolean isFile(String word) {
        return Gzip.plainName(word).matches("(?s).*\\.ya?ml");
    }

    /** Returns true if a scenario of this name exists. */
    static boolean exists(String name) {
        return Files.exists(Path.of(name)) || (isScenario(name) && !isFile(name));
    }

    /** Returns a warning if a valid scenario names nothing in its plug-ins, and they add no measure and replace no example. */
    static Optional<String> unusedPlugins(String word, ScenarioOptions options) {
        if (options.plugins().isEmpty()) {
            return Optional.empty();
        }
        Protocols own = Protocols.builtIn();
        Protocols all = options.protocols();
        if (all.measureProviders().size() > own.measureProviders().size()
                || all.byName().keySet().stream().anyMatch(own::isExample)) {
            return Optional.empty();
        }
        ScenarioText text = GivenScenario.named(word).textWith(options.parsed(List.of()));
        if (options.load(text, all, List.of()).variants().stream()
                .flatMap(variant -> variant.scenario().services().stream())
                .flatMap(service -> service.balancer().policies().stream())
                .anyMatch(ScenarioBenchmarks::takesGrpcFromPlugins)) {
            return Optional.empty();
        }
        try {
            options.load(text, own, List.of());
        } catch (Mistakes needsThem) {
            return Optional.empty();
        }
        return Optional.of("warning: " + word + " is valid without --plugin, so it may not run that code;"
                + " name the plug-in's protocol or policy in it");
    }

    private static boolean takesGrpcFromPlugins(PolicySpec<?> policy) {
        return GrpcProvider.runsOwnCode(policy)
                || GrpcProvider.libraryOf(policy)
                        .filter(library -> library.jars().isEmpty())
                        .isPresent();
    }

    /**
     * Reads a scenario and checks it as {@code drydock run} does.
     *
     * @throws Mistakes with all its errors
     */
    static MeasuredScenario of(String word, ScenarioOptions options) {
        GivenScenario given = GivenScenario.named(word);
        Protocols protocols = options.protocols();
        Loaded loaded = options.load(given.textWith(options.parsed(List.of())), protocols, List.of());
        if (!RunPrograms.of(loaded.variants()).isEmpty()) {
            throw new InputException("drydock bench measures Drydock's own code and starts no programs; run "
                    + given.shortest() + " with drydock run");
        }
        List<String> words = new ArrayList<>(options.changes());
        Measuring measure = loaded.scenario().measure();
        // One operation is one trial of each variant, regardless of the scenario's own number of trials or
        // precision.
        if (measure.precision().isAsked()) {
            words.addAll(List.of("--set", "measure.precision={}"));
        }
        if (measure.warmupNanos().isEmpty()) {
            words.addAll(List.of("--set", "measure.warmup=0s"));
        }
        Benchmark benchmark = MeasuredScenario.benchmark(given.shortest(), new TreeMap<>(options.changedKeys()));
        return new MeasuredScenario(
                benchmark, given.file(), words, !options.plugins().isEmpty());
    }
}
