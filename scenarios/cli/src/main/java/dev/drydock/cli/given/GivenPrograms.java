package dev.drydock.cli.given;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.program.ProgramOptions;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.run.RunPrograms;
import java.util.List;
import picocli.CommandLine;

/** The programs of a scenario whose trials are about to be opened in the player. */
public record GivenPrograms(GivenScenario given, Protocols protocols, List<ProgramOptions> all) {

    /** Finds them; none in a scenario that cannot be read, since the player says why, and a report does not need it. */
    public static GivenPrograms of(GivenScenario given, ScenarioOptions options, Protocols protocols) {
        try {
            // Most scenarios need not be read for this. Without consent, one that is missed starts nothing either.
            boolean mayHave = protocols.startsPrograms() || given.text().text().contains(ProgramProvider.NAME);
            return new GivenPrograms(
                    given,
                    protocols,
                    mayHave
                            ? RunPrograms.of(given.toRun(options.parsed(List.of()), protocols)
                                    .loaded()
                                    .variants())
                            : List.of());
        } catch (InputException unreadable) {
            return new GivenPrograms(given, protocols, List.of());
        }
    }

    /**
     * Says why the player may show another trial than the run had.
     *
     * @throws InputException without the user's consent
     */
    public void announce(CommandLine command) {
        if (!all.stream().allMatch(each -> protocols.programs().starterOf(each).isRepeatable(each))) {
            Console.note(
                    command,
                    "The program runs in real time, so the player shows a new trial, not one of an earlier run.");
        } else if (!all.isEmpty() && given.run().isPresent()) {
            Console.note(
                    command,
                    "Runs do not store a copy of the program. If you have changed it since, the player shows a"
                            + " different trial.");
        }
    }
}
