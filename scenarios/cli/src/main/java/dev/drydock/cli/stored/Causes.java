package dev.drydock.cli.stored;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.Build;
import dev.drydock.record.files.InputIndex;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.pair.Change;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.scenario.run.StoredInputs;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What may have made a repetition differ from its original.
 *
 * @param otherVersion true if another version of Drydock made the original, and no plug-in is known to have changed
 * @param knowsBuild true if the original names its build
 */
record Causes(List<String> all, boolean otherVersion, boolean knowsBuild) {

    /** Those of a repetition that came out the same. */
    static final Causes NONE = new Causes(List.of(), false, false);

    /** In a scenario with every default filled in. */
    private static final Pattern PROGRAM = Pattern.compile("(?m)^ {2}program:");

    /** Reads the original's record again, and both runs' plug-ins. */
    static Causes of(GivenRun original, RunRecord again, StoredInputs inputs) {
        List<String> all = new ArrayList<>();
        FileChanges.ofPlugins(original, inputs).forEach(change -> all.add(words(change)));
        boolean changed = !all.isEmpty() && !original.inputs().index().plugins().isEmpty();
        Optional<Build> made = original.build();
        String version = original.record().version();
        // Builds that write no table of trials had the same number as later ones.
        boolean otherVersion = !version.equals(again.version())
                || !Files.exists(original.folder().file(RunFolder.TRIALS));
        if (otherVersion) {
            all.add(
                    version.equals(again.version())
                            ? "an earlier build of Drydock " + version + " made the original"
                            : "Drydock " + version + " made the original, and this is " + again.version());
        } else {
            Build running = DrydockVersion.build();
            made.filter(build -> !build.code().equals(running.code()))
                    .ifPresent(build ->
                            all.add("the build " + build.name() + " made the original, and this is " + running.name()));
        }
        if (original.inputs().index().files().isEmpty()
                && inputs.index().files().stream().anyMatch(file -> file.kind() != InputIndex.Kind.PLUGIN)) {
            all.add("its folder has no copies of the scenario's files, which may have been edited");
        }
        if (PROGRAM.matcher(again.scenario()).find()) {
            all.add("its folder has no copy of the program, which may have been edited");
        }
        return new Causes(all, otherVersion && !changed, made.isPresent());
    }

    private static String words(Change change) {
        if (change.kind() == Change.Kind.ORDER_OF_PLUGINS) {
            return "the plug-ins were given in another order";
        }
        String plugin = "the " + change.what();
        if (change.a().equals(Change.NONE)) {
            return plugin + " was added";
        }
        if (change.b().equals(Change.NONE)) {
            return plugin + " was not given";
        }
        return change.a().equals(Change.UNKNOWN)
                ? plugin + " may be another build"
                : plugin + " is another build (SHA-256 " + change.b() + ", not " + change.a() + ")";
    }

    String sentence() {
        if (!all.isEmpty()) {
            return CountText.noun(all.size(), "Likely cause") + ": " + String.join("; ", all) + ".";
        }
        return knowsBuild
                ? "Drydock and the files are the same, so the record was edited, or a plug-in is not deterministic."
                : "Version and files are the same, so this is another build of Drydock, the record was edited, or a"
                        + " plug-in is not deterministic.";
    }
}
