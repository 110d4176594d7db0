package dev.drydock.player.own;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.GroupSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A moment of a simulated trial, with which a script begins: {@code open leader-crash.yaml --trial 3 --step 4711}.
 *
 * @param scenario name of the scenario, or its file
 * @param settings in place of values in the scenario, as {@code key=value}
 * @param variant of a sweep, from 1
 * @param trial from 1
 * @param shard from 1; 1 for a group without shards
 * @param step number of steps of nodes that have happened
 */
public record TrialMoment(String scenario, List<String> settings, int variant, int trial, int shard, int step) {
    private static final String COMMAND = "open";
    private static final List<String> OPTIONS =
            List.of("--trial", "--seed", "--variant", "--set", "--show-shard", "--step");

    public TrialMoment {
        settings = List.copyOf(settings);
        if (variant < 1 || trial < 1 || step < 0) {
            throw new InputException("--variant and --trial must be at least 1, and --step at least 0");
        }
    }

    /**
     * Returns the name of the scenario whose trial a script continues; empty if it begins with a group of its own.
     *
     * @throws InputException if its command to open the trial is invalid
     */
    public static Optional<String> scenarioOf(String script) {
        return openedBy(script).map(TrialMoment::scenario);
    }

    /** Like {@link #scenarioOf}, but returns the whole moment. */
    public static Optional<TrialMoment> openedBy(String script) {
        return script.lines()
                .filter(line -> line.startsWith("$"))
                .map(line -> line.substring(1).strip())
                .findFirst()
                .filter(TrialMoment::isOpening)
                .map(TrialMoment::of);
    }

    static boolean isOpening(String command) {
        return command.startsWith(COMMAND + " ") || command.equals(COMMAND);
    }

    /** Reads the command of a script. */
    static TrialMoment of(String command) {
        List<String> words = words(command.substring(COMMAND.length()));
        if (words.isEmpty() || words.get(0).startsWith("--")) {
            throw new InputException("open must name a scenario, such as open leader-crash.yaml --trial 3 --step 4711");
        }
        List<String> settings = new ArrayList<>();
        int variant = 1;
        int trial = 1;
        int shard = 1;
        int step = 0;
        for (int i = 1; i < words.size(); i += 2) {
            String option = words.get(i);
            if (!OPTIONS.contains(option)) {
                throw new InputException("open has no option '" + option + "'" + Nearest.hint(option, OPTIONS));
            }
            if (i + 1 == words.size()) {
                throw new InputException(option + " must have a value");
            }
            String value = words.get(i + 1);
            switch (option) {
                case "--set" -> settings.add(value);
                case "--seed" -> settings.add("seed=" + value);
                case "--variant" -> variant = number(option, value);
                case "--trial" -> trial = number(option, value);
                case "--show-shard" -> shard = number(option, value);
                default -> step = number(option, value);
            }
        }
        return new TrialMoment(words.get(0), settings, variant, trial, shard, step);
    }

    private static int number(String option, String value) {
        if (!value.matches("[0-9]{1,9}")) {
            String limit = value.matches("[0-9]+") ? " below 1000000000" : "";
            throw new InputException(option + " must be a whole number" + limit + ", not '" + value + "'");
        }
        return Integer.parseInt(value);
    }

    /** Divides a line at its spaces, except those between double quotes, where two double quotes mean one. */
    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean quoted = false;
        boolean begun = false;
        for (int i = 0; i < line.length(); i++) {
            char letter = line.charAt(i);
            if (quoted && line.startsWith("\"\"", i)) {
                word.append(letter);
                i++;
            } else if (letter == '"') {
                quoted = !quoted;
                begun = true;
            } else if (letter == ' ' && !quoted) {
                if (begun) {
                    words.add(word.toString());
                }
                word.setLength(0);
                begun = false;
            } else {
                word.append(letter);
                begun = true;
            }
        }
        if (quoted) {
            throw new InputException("a double quote has no end");
        }
        if (begun) {
            words.add(word.toString());
        }
        return words;
    }

    private static String quoted(String word) {
        return word.isEmpty() || word.contains(" ") || word.contains("\"")
                ? '"' + word.replace("\"", "\"\"") + '"'
                : word;
    }

    List<Setting> parsedSettings() {
        return settings.stream().map(Setting::parse).toList();
    }

    /** Returns another moment of the same trial. */
    TrialMoment at(int other) {
        return new TrialMoment(scenario, settings, variant, trial, shard, other);
    }

    /** Returns the command, without {@code $}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(COMMAND).append(' ').append(quoted(scenario));
        for (String setting : settings) {
            boolean seed = setting.startsWith("seed=");
            text.append(seed ? " --seed " : " --set ")
                    .append(quoted(seed ? setting.substring("seed=".length()) : setting));
        }
        if (variant != 1) {
            text.append(" --variant ").append(variant);
        }
        if (shard != 1) {
            text.append(" --show-shard ").append(shard);
        }
        return text.append(" --trial ")
                .append(trial)
                .append(" --step ")
                .append(step)
                .toString();
    }

    /**
     * Checks that a play can continue a trial of this group.
     *
     * @throws InputException if its nodes are guests
     */
    public static void requireNoGuests(GroupSpec group) {
        if (group.hasGuests()) {
            throw new InputException(
                    "a trial of programs or other guests cannot be taken over, because their state cannot"
                            + " be copied; to try something else, change the faults of the scenario");
        }
    }
}
