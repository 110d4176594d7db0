package dev.drydock.cli.play;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Library;
import dev.drydock.player.Situation;
import dev.drydock.player.own.TrialMoment;
import dev.drydock.player.story.Stories;
import dev.drydock.protocol.InputException;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.scenario.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds out what a word on the command line means: a protocol, a story, a script, or a scenario. */
public final class Opening {
    private static final String STANDARD_INPUT = "-";
    private static final int LARGEST_SCRIPT = 1 << 20;

    private final Protocols protocols;
    private final InputStream in;

    /** Finds scripts in files and in the standard input of the process. */
    public Opening(Protocols protocols) {
        this(protocols, System.in);
    }

    /** @param in the standard input, which {@code -} names */
    Opening(Protocols protocols, InputStream in) {
        this.protocols = protocols;
        this.in = in;
    }

    /** Returns the script or story that the word names; a protocol gives a group of three nodes. */
    public Optional<Situation.OfScript> script(String word) {
        if (protocols.withExamples().containsKey(word)) {
            return Optional.of(new Situation.OfScript("", "$ protocol " + word + "\n$ group 3\n$ start\n"));
        }
        for (Stories.Entry story : Library.stories()) {
            if (story.name().equals(word)) {
                return Optional.of(new Situation.OfScript(word, story.text()));
            }
        }
        return word.equals(STANDARD_INPUT) || isScript(word)
                ? Optional.of(situation(word.equals(STANDARD_INPUT) ? "" : word, read(word)))
                : Optional.empty();
    }

    /** Returns true if a file has the name of a script or a story. */
    static boolean isScript(String file) {
        return file.matches("(?i).*\\.(txt|play)(\\.gz)?");
    }

    String read(String word) {
        try {
            return word.equals(STANDARD_INPUT)
                    ? TextFile.read(in, LARGEST_SCRIPT)
                    : TextFile.read(Path.of(word), LARGEST_SCRIPT);
        } catch (IOException e) {
            throw new InputException(named(word) + ": " + e.getMessage(), e);
        }
    }

    /** Returns a word of the command line as messages name it. */
    static String named(String word) {
        return word.equals(STANDARD_INPUT) ? "standard input" : word;
    }

    /** Throws an exception if a word names nothing at all; it proposes what is spelt like it. */
    void requireKnown(String word) {
        List<String> names = new ArrayList<>(protocols.withExamples().keySet());
        Library.stories().forEach(story -> names.add(story.name()));
        Library.entries()
                .forEach(entry -> names.add(entry.name().substring(entry.name().indexOf('/') + 1)));
        boolean isPath = word.contains("/") || word.contains(".");
        if (!isPath && !names.contains(word) && !Files.exists(Path.of(word))) {
            throw new InputException("there is no protocol, story, scenario or file '" + word + "'"
                    + Nearest.family(word, names)
                            .or(() -> Nearest.to(word, names).map(near -> "; did you mean '" + near + "'?"))
                            .orElse("; 'drydock play' lists protocols and stories, 'drydock list' scenarios"));
        }
    }

    /** Returns a script with the scenario whose trial it continues, if it does. */
    private static Situation.OfScript situation(String name, String script) {
        return new Situation.OfScript(
                name, script, TrialMoment.scenarioOf(script).map(scenarios(name, () -> script)));
    }

    /**
     * Returns what finds the scenarios that a script names: in the current folder, beside the script, or among the
     * ready-made ones. Each is read once.
     *
     * @param script its file; empty if it has none
     * @param text of the script, whose settings follow those of a stored run
     */
    static Function<String, ScenarioText> scenarios(String script, Supplier<String> text) {
        Map<String, ScenarioText> read = new HashMap<>();
        return name -> read.computeIfAbsent(name, word -> {
            Path beside = Path.of(script).resolveSibling(word);
            boolean isBeside = isScript(script) && !Files.exists(Path.of(word)) && Files.isRegularFile(beside);
            GivenScenario given = GivenScenario.named(isBeside ? beside.toString() : word);
            return given.textWith(given.run().flatMap(any -> TrialMoment.openedBy(text.get())).stream()
                    .flatMap(moment -> moment.settings().stream())
                    .skip(given.settings().size())
                    .map(Setting::parse)
                    .toList());
        });
    }

    /** Returns the script with these commands, which are separated by semicolons; {@code \;} is one within a command. */
    static Situation.OfScript commands(String text) {
        String script = text.lines()
                .flatMap(line -> List.of(line.split("(?<!\\\\);")).stream())
                .map(command -> command.replace("\\;", ";").strip())
                .filter(command -> !command.isEmpty())
                .map(command -> "$ " + command + "\n")
                .collect(Collectors.joining());
        return situation("", script);
    }

    /**
     * Returns a trial of the scenario that the word names.
     *
     * @param settings in place of values in the scenario, each {@code key=value}
     */
    Situation trial(String word, List<String> settings, int variant, int trial, Long atNanos, Integer shard) {
        GivenScenario given = GivenScenario.named(word);
        given.checkRecord(protocols);
        return new Situation.OfTrial(
                given.shortest(),
                given.textWith(settings.stream().map(Setting::parse).toList()),
                given.repeatable(settings),
                variant,
                trial,
                atNanos == null ? OptionalLong.empty() : OptionalLong.of(atNanos),
                Optional.empty(),
                shard == null ? OptionalInt.empty() : OptionalInt.of(shard));
    }

    /** Returns what there is to open, for people who name nothing. */
    String overview(TextStyle style) {
        var screen = new dev.drydock.report.block.Screen(style);
        String commands = protocols.names().stream()
                .map(name -> "  drydock play " + name + "\n")
                .collect(Collectors.joining());
        Listing.ofNames(
                screen,
                Need.ESSENTIAL,
                "Choose what to play. A protocol, with three nodes:\n" + commands,
                "Protocols, with three nodes",
                List.copyOf(protocols.names()));
        List<Stories.Entry> stories = Library.stories();
        int width =
                stories.stream().mapToInt(story -> story.name().length()).max().orElse(0);
        StringBuilder text = new StringBuilder("A story, with a question before each answer:\n");
        for (Stories.Entry story : stories) {
            text.append("  drydock play ")
                    .append(story.name())
                    .append(" ".repeat(width - story.name().length() + 2))
                    .append(TextStyle.wrap(story.title(), style.width() - width - 17, " ".repeat(width + 17)))
                    .append('\n');
        }
        Listing.ofNames(
                screen,
                Need.ESSENTIAL,
                text.toString(),
                "Lessons and other stories",
                stories.stream().map(Stories.Entry::name).toList());
        screen.add(
                Need.MAIN,
                "A moment of a simulated trial:\n  drydock play leader-crash-five-regions --trial 3 --at 20s");
        screen.say(Need.ESSENTIAL, "Choose what to play, such as: drydock play election")
                .shortOnly()
                .last();
        return screen.render();
    }
}
