package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.NodeNaming;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.program.ProgramStarter;
import java.util.List;
import java.util.Optional;

/** Finds the programs that scenarios start. */
public final class RunPrograms {
    private RunPrograms() {}

    /** Returns the program of a variant's group; empty if its nodes are no programs. */
    public static Optional<ProgramOptions> of(Scenario scenario) {
        return scenario.nodes()
                .filter(nodes -> nodes.group()
                        .filter(group -> group.protocol().equals(ProgramProvider.NAME))
                        .isPresent())
                .map(nodes -> nodes.options().get(ProgramProvider.NAME))
                // A plug-in's protocol may have the same name.
                .filter(ProgramOptions.class::isInstance)
                .map(ProgramOptions.class::cast);
    }

    /** Returns the programs of these variants, each once. */
    public static List<ProgramOptions> of(List<Variant> variants) {
        return variants.stream()
                .flatMap(variant -> of(variant.scenario()).stream())
                .distinct()
                .toList();
    }

    /** Returns the names of the nodes in a scenario without a sweep. */
    public static NodeNaming naming(Scenario scenario) {
        return scenario.nodes()
                .flatMap(Nodes::group)
                .map(group -> naming(scenario, group.count()))
                .orElse(NodeNaming.FROM_ONE);
    }

    /** Returns the names that they would have if the group had this many nodes. */
    public static NodeNaming naming(Scenario scenario, int count) {
        return of(scenario).map(options -> options.naming(count)).orElse(NodeNaming.FROM_ONE);
    }

    /** Returns false if one of these variants has a program that runs in real time. */
    public static boolean areRepeatable(List<Variant> variants, Protocols protocols) {
        return of(variants).stream()
                .allMatch(options -> protocols.programs().starterOf(options).isRepeatable(options));
    }

    /** Returns true if the trials of a run may be stored and reused: unless it has a program, they may. */
    public static boolean isStorable(ScenarioRun run) {
        return of(run.loaded().variants()).stream()
                .allMatch(
                        options -> run.protocols().programs().starterOf(options).isStorable(options));
    }

    /**
     * Returns what its trials depend on beyond the keys of the scenario.
     *
     * @throws InputException without the user's consent
     */
    static String print(ProgramOptions options, Protocols protocols) {
        ProgramStarter starter = protocols.programs().starterOf(options);
        return starter.digest(options) + " " + starter.isRepeatable(options);
    }

    /**
     * Refuses a run before its first trial would.
     *
     * @throws InputException if it has a program, and the user has not consented
     */
    public static void requireConsent(ScenarioRun run) {
        of(run.loaded().variants()).forEach(run.protocols().programs()::starterOf);
    }
}
