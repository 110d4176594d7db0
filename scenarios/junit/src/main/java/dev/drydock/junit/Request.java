package dev.drydock.junit;

import dev.drydock.record.CommandLineText;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** What an annotation asks for besides the file, as settings of the scenario and as options of a command line. */
final class Request {
    /** How the loader names a value that is not from the file. */
    private static final Pattern OPTION = Pattern.compile("--(\\w+) (.*)", Pattern.DOTALL);

    private final Scenario asked;

    /** @throws ExtensionConfigurationException if a number is out of range */
    Request(Scenario asked) {
        this.asked = asked;
        requireCount("trials", asked.trials());
        requireCount("trial", asked.trial());
    }

    private static void requireCount(String element, int value) {
        if (value < 0) {
            throw new ExtensionConfigurationException(
                    "@Scenario: " + element + " must be at least 1, or 0 for the scenario's, not " + value);
        }
    }

    /** Returns the number of the only trial to run; 0 for all. */
    int trial() {
        return asked.trial();
    }

    /** Returns the keys of the scenario that the annotation replaces. */
    List<Setting> settings() throws Mistakes {
        List<Setting> settings = new ArrayList<>();
        for (String each : asked.set()) {
            settings.add(Setting.parse(each));
        }
        if (asked.seed() != 0) {
            settings.add(Setting.parse("--seed " + asked.seed(), "seed=" + asked.seed()));
        }
        if (asked.trials() != 0) {
            settings.add(Setting.parse("--trials " + asked.trials(), "measure.trials=" + asked.trials()));
        }
        return settings;
    }

    /** Lists errors with their places. Where the loader names an option, this names the element of the annotation. */
    static String text(Mistakes mistakes) {
        return mistakes.all().stream().map(Request::text).collect(Collectors.joining("\n\n"));
    }

    private static String text(Mistake mistake) {
        Matcher option = OPTION.matcher(mistake.source());
        if (!option.matches()) {
            return mistake.toString();
        }
        boolean isSetting = option.group(1).equals("set");
        String value = isSetting ? '"' + option.group(2) + '"' : option.group(2);
        return "@Scenario(" + option.group(1) + " = " + value + "): "
                + (isSetting && !mistake.path().isEmpty() ? mistake.path() + ": " : "") + mistake.message();
    }

    /** Returns the command that repeats the run. */
    String command(ScenarioFile file, List<Path> plugins) {
        List<String> words = new ArrayList<>(List.of("drydock", "run", file.argument()));
        if (asked.seed() != 0) {
            words.addAll(List.of("--seed", Long.toString(asked.seed())));
        }
        if (asked.trials() != 0) {
            words.addAll(List.of("--trials", Integer.toString(asked.trials())));
        }
        for (String setting : asked.set()) {
            words.addAll(List.of("--set", setting));
        }
        for (Path plugin : plugins) {
            words.addAll(List.of("--plugin", plugin.toString()));
        }
        return words.stream().map(CommandLineText::quoted).collect(Collectors.joining(" "));
    }
}
