package dev.drydock.record.files;

import dev.drydock.record.Reuse;
import java.nio.file.Files;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;

/**
 * The part of a record that identifies the run, read without its results.
 *
 * @param fingerprint equal for runs that repeat each other; empty in records of versions that did not write it
 * @param interrupted true if the run was stopped before all trials were done
 * @param startedFrom relative path from its folder to the folder in which it was started; empty in records of versions
 *     that did not write it
 * @param build the build that made the run; empty in records of versions that did not write it
 * @param reused empty if it took no stored trial, and in records of versions that did not write it
 */
public record RunHead(
        String fingerprint, boolean interrupted, String startedFrom, Optional<Build> build, Optional<Reuse> reused) {
    /** The key in {@value RunFolder#RUN}. */
    static final String FINGERPRINT = "fingerprint";

    static final String REUSED = "reused";

    /** Reads the head of the run in a folder; empty if there is none or it cannot be read. */
    public static Optional<RunHead> of(RunFolder folder) {
        if (!Files.isRegularFile(folder.file(RunFolder.RUN))) {
            return Optional.empty();
        }
        String fingerprint = "";
        boolean interrupted = false;
        String startedFrom = "";
        Optional<Build> build = Optional.empty();
        Optional<Reuse> reused = Optional.empty();
        boolean isRun = false;
        try (JsonParser json = RunJson.MAPPER.createParser(folder.file(RunFolder.RUN))) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return Optional.empty();
            }
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                json.nextToken();
                switch (name) {
                    case "format" -> isRun = true;
                    case "interrupted" -> interrupted = json.getBooleanValue();
                    case FINGERPRINT -> fingerprint = json.getString();
                    case WorkingFolder.KEY -> startedFrom = json.getString();
                    case Build.KEY -> build = buildIn(json.readValueAsTree());
                    case REUSED ->
                        reused = Optional.ofNullable(RunJson.MAPPER.treeToValue(json.readValueAsTree(), Reuse.class));
                    default -> json.skipChildren();
                }
            }
        } catch (JacksonException damaged) {
            return Optional.empty();
        }
        return isRun
                ? Optional.of(new RunHead(fingerprint, interrupted, startedFrom, build, reused))
                : Optional.empty();
    }

    private static Optional<Build> buildIn(JsonNode json) {
        return Optional.of(new Build(
                        json.path("code").asString(""), json.path("commit").asString("")))
                .filter(build -> !build.code().isEmpty());
    }
}
