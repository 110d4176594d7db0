package dev.drydock.cli.play.homework;

import dev.drydock.record.Json;
import java.util.List;
import java.util.Optional;

/** JSON output of {@code drydock play --check} for regression scripts. */
@Json(name = "regressions", value = "Whether the bugs of regression scripts are gone.")
public record RegressionsJson(
        @Json("Whether every script passed.") boolean passed, List<RegressionScript> regressions) {

    record RegressionScript(
            String file,

            @Json("As the script names it; empty if it cannot be read.")
            String law,

            @Json("passed, failed or not checked.") String outcome,
            String reason,
            @Json("At which it fails.") Optional<Integer> line,

            @Json("Number of those that make something happen.")
            int commands,

            @Json("Number of these that were not possible.") int skipped,

            @Json("Those that were not possible.") List<SkippedCommand> skippedCommands,

            @Json("Whether the last command, which once broke the invariant, is among them; a pass then says little.")
            boolean endSkipped) {}

    record SkippedCommand(
            int line,
            String command,
            @Json("Why it was not possible.") String reason) {}
}
