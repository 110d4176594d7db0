package dev.drydock.cli.manifest;

import dev.drydock.manifest.ImportOptions;
import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** Options shared by all commands that read Compose files. */
public final class ManifestOptions {
    @Option(
            names = "--profile",
            paramLabel = "NAME",
            split = ",",
            description = "Compose profile to enable, or '*' for all; may be repeated. Default: the value of"
                    + " COMPOSE_PROFILES.")
    private List<String> profiles = new ArrayList<>();

    @Option(
            names = "--env",
            paramLabel = "KEY=VALUE",
            description = "Set a variable to substitute in the input files; may be repeated. This option takes"
                    + " precedence over Compose's .env file.")
    private List<String> variables = new ArrayList<>();

    /** Returns the options for reading the files. */
    public ImportOptions chosen() {
        return new ImportOptions(profiles, environment());
    }

    Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        for (String each : variables) {
            int equals = each.indexOf('=');
            if (equals <= 0) {
                throw new InputException("--env " + each + ": expected KEY=VALUE, such as --env TAG=1.2");
            }
            environment.put(each.substring(0, equals), each.substring(equals + 1));
        }
        return environment;
    }
}
