package dev.drydock.report.player;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.RunFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The command that opens trials of a run in the player: that of the run, with {@code play}, and without options that do not
 * change the trials.
 *
 * @param start up to the scenario, such as {@code drydock play my.yaml}
 * @param options that change the scenario, each a name and a value as they are typed in a shell
 */
public record PlayerCommand(String start, List<Option> options) {
    private static final Pattern SIMULATES = Pattern.compile("(\\S*drydock) (?:run|compare) (.*)", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\\\\'|[^\\s'])+");
    private static final Set<String> KEPT = Set.of("--seed", "--set", "--model", "--plugin");
    private static final String CONSENT = "--allow-programs";

    /** An option with its value, which is quoted for a shell if necessary, and empty for a switch. */
    public record Option(String name, String value) {
        String plain() {
            return value.replace("'\\''", "\0").replace("'", "").replace('\0', '\'');
        }
    }

    public PlayerCommand {
        options = List.copyOf(options);
    }

    /**
     * Returns the command for a run; empty if its trials cannot be repeated, as in a live run, or if there is nothing to step
     * through. A terminal shows nodes only, so trials of services or queues alone are opened with {@code view}.
     */
    public static Optional<PlayerCommand> of(RunRecord run) {
        Matcher command = SIMULATES.matcher(run.command());
        boolean hasGroup = run.setup().group() != null;
        if (!command.matches()
                || (!hasGroup
                        && run.setup().services().isEmpty()
                        && run.setup().queues().isEmpty())) {
            return Optional.empty();
        }
        List<String> words = words(command.group(2));
        List<Option> options = new ArrayList<>();
        for (int i = 1; i < words.size(); i++) {
            if (words.get(i).equals(CONSENT)) {
                options.add(new Option(CONSENT, ""));
            } else if (KEPT.contains(words.get(i)) && i + 1 < words.size()) {
                options.add(new Option(words.get(i), words.get(i + 1)));
                i++;
            }
        }
        return Optional.of(
                new PlayerCommand(command.group(1) + (hasGroup ? " play " : " view ") + words.getFirst(), options));
    }

    /** Returns the command that plays a script with the plug-ins and the consent of a run's command. */
    public static String ofScript(String runCommand, String file) {
        Matcher command = SIMULATES.matcher(runCommand);
        StringBuilder text = new StringBuilder(command.matches() ? command.group(1) : "drydock");
        text.append(" play ").append(CommandLineText.quoted(file));
        List<String> words = words(runCommand);
        for (int i = 0; i + 1 < words.size(); i++) {
            if (words.get(i).equals("--plugin")) {
                text.append(" --plugin ").append(words.get(i + 1));
            }
        }
        return text + (words.contains(CONSENT) ? " " + CONSENT : "");
    }

    /** Returns the command that plays the short story in the folder of a run; empty if it has none, or the folder is null. */
    public static Optional<String> ofStory(RunRecord run, Path folder) {
        return Optional.ofNullable(folder)
                .flatMap(saved -> ShortStory.of(run)
                        .map(story -> ofScript(
                                        run.command(),
                                        saved.resolve(RunFolder.nameFor(story)).toString())
                                + story.playOptions()));
    }

    private static List<String> words(String command) {
        return WORD.matcher(command).results().map(word -> word.group()).toList();
    }

    /** Returns true if the run needs protocols, policies or programs of the user's own, which a web page cannot load. */
    public boolean needsPlugin() {
        return options.stream()
                .anyMatch(option ->
                        option.name().equals("--plugin") || option.name().equals(CONSENT));
    }

    /** Settings of the scenario in the form {@code key=value}. */
    public List<String> settings() {
        return options.stream()
                .flatMap(option -> switch (option.name()) {
                    case "--seed" -> Stream.of("seed=" + option.plain());
                    case "--set" -> Stream.of(option.plain());
                    default -> Stream.empty();
                })
                .toList();
    }

    /**
     * Returns the command for a variant.
     *
     * @param variant from 0
     */
    public String of(RunRecord run, int variant) {
        StringBuilder text = new StringBuilder(start);
        options.forEach(option -> text.append(' ').append((option.name() + ' ' + option.value()).strip()));
        VariantRecord chosen = run.variants().get(variant);
        if (run.search() != null) {
            text.append(run.search().options(variant));
        } else if (run.comparing() != null
                && run.comparing().keys().size() == 1
                && VariantNames.isPolicy(run.comparing().key())) {
            // The command to compare adds policies that the scenario does not name, so the number would mean another
            // one.
            String key = run.comparing().key();
            String policy = chosen.settings().get(key);
            if (chosen.settings().size() == 1) {
                text.append(" --set ").append(CommandLineText.quoted(key + "=" + policy));
            } else {
                long number = run.variants().subList(0, variant + 1).stream()
                        .filter(each -> policy.equals(each.settings().get(key)))
                        .count();
                text.append(" --set ").append(CommandLineText.quoted("sweep." + key + "=[" + policy + "]"));
                text.append(" --variant ").append(number);
            }
        } else if (run.variants().size() > 1) {
            text.append(" --variant ").append(variant + 1);
        }
        return text.toString();
    }

    /**
     * Returns the command for a moment of a trial, or for its start.
     *
     * @param variant from 0
     * @param trial from 1
     */
    public String of(RunRecord run, int variant, int trial, OptionalLong nanos) {
        return opening(of(run, variant), trial, nanos);
    }

    /** Adds a moment of a trial to a command. */
    public static String opening(String command, int trial, OptionalLong nanos) {
        return command + " --trial " + trial
                + (nanos.isEmpty() ? "" : " --at " + TimeText.secondsArgument(nanos.getAsLong()));
    }
}
