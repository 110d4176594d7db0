package dev.drydock.cli.run;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.Shard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** Options that say which stored trials a run uses, and which part of its trials it simulates. */
final class StoreOptions {
    private static final Pattern SHARD = Pattern.compile("(\\d{1,9})/(\\d{1,9})");

    @Option(names = "--restart", description = "Rerun all trials instead of reusing stored results.")
    boolean restart;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Split the trials into N shards for batch jobs, and run only shard I. Shard 0 is an"
                    + " alias for shard N.")
    private String shard;

    @Option(
            names = "--merge",
            paramLabel = "DIR",
            description = "Merge the shard results stored in this folder or file; may be repeated.")
    List<Path> merge = new ArrayList<>();

    /** Returns the part to simulate; empty for the whole run. */
    Optional<Shard> shard() {
        if (shard == null) {
            return Optional.empty();
        }
        Matcher parts = SHARD.matcher(shard);
        int number = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
        int count = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        if (count < 1 || number > count || count > Shard.MOST) {
            throw new InputException(
                    "--shard must be the number of a shard, counted from 1, and the number of shards, at most "
                            + Shard.MOST + ", such as 3/8, not '" + shard + "'");
        }
        return Optional.of(new Shard(number == 0 ? count : number, count));
    }

    /** Returns the first of these options that is given. */
    Optional<String> given() {
        return Optional.ofNullable(
                shard != null ? "--shard" : !merge.isEmpty() ? "--merge" : restart ? "--restart" : null);
    }

    /** Returns true if the run is split into shards. */
    boolean isSharded() {
        return shard != null || !merge.isEmpty();
    }

    /** Returns the words that follow "the same command" in advice on how to resume a run. */
    String toResume() {
        return restart ? " without --restart" : "";
    }

    void check() {
        if (!merge.isEmpty() && (shard().isPresent() || restart)) {
            throw new InputException("--merge simulates nothing but a check: remove it, or remove "
                    + (shard != null ? "--shard" : "--restart"));
        }
        shard();
    }

    /** Refuses a scenario that these options cannot run. */
    void check(Scenario scenario) {
        if (isSharded() && scenario.measure().precision().isAsked()) {
            throw new InputException(
                    given().orElseThrow() + " needs a fixed number of trials, but measure.precision decides it during"
                            + " the run: add --set 'measure.precision={}' and --trials N, or use --engine spark");
        }
    }
}
