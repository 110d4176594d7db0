package dev.drydock.lab;

import dev.drydock.lab.json.JsonObject;
import dev.drydock.record.CommandLineText;
import dev.drydock.scenario.run.ComparisonChoices;
import java.util.ArrayList;
import java.util.List;

/** What the page's user chose beside the scenario: {@code name}, {@code seed}, {@code trials}, {@code compare}. */
record Choices(JsonObject given) {

    /** True if the variants are ranked. */
    boolean compares() {
        return given.isTrue("compare");
    }

    /** What is ranked, if the variants are. */
    ComparisonChoices comparison() {
        int trials = given.text("trials").isPresent() ? 1 : ComparisonChoices.USUAL.trials();
        return new ComparisonChoices(null, null, null, null, true, trials);
    }

    /** Keys of the scenario that the choices replace, with their values. */
    List<String> settings() {
        List<String> settings = new ArrayList<>();
        given.text("seed").ifPresent(seed -> settings.add("seed=" + seed));
        given.text("trials").ifPresent(trials -> settings.add("measure.trials=" + trials));
        return settings;
    }

    /** The command that runs the same on the command line. */
    String command(String file) {
        return "drydock " + (compares() ? "compare " : "run ")
                + CommandLineText.quoted(given.text("name").orElse(file))
                + given.text("seed").map(seed -> " --seed " + seed).orElse("")
                + given.text("trials").map(trials -> " --trials " + trials).orElse("");
    }
}
