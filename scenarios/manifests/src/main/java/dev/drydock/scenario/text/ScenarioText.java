package dev.drydock.scenario.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * The text of a scenario file, YAML 1.2 or JSON (a subset of YAML).
 *
 * @param name the file as the user named it
 * @param text its content
 * @param files finds the files that it names
 */
public record ScenarioText(String name, String text, ScenarioFiles files) {
    /** Maximum size of a file, in bytes. */
    public static final int LARGEST_BYTES = 4 << 20;

    static final int DEEPEST = 40;
    private static final String TITLE = "scenario";
    static final int MOST_ALIASES = 2_000;

    /** Creates a text whose files are beside it. */
    public ScenarioText(String name, String text) {
        this(name, text, ScenarioFiles.beside(name));
    }

    /** Reads a text file of at most {@link #LARGEST_BYTES}. */
    public static ScenarioText read(Path file) throws Mistakes {
        return read(file, LARGEST_BYTES);
    }

    /**
     * Reads a text file.
     *
     * @param largest maximum size, in bytes
     */
    public static ScenarioText read(Path file, long largest) throws Mistakes {
        String name = file.toString();
        try {
            return new ScenarioText(name, withoutFence(TextFile.read(file, largest)));
        } catch (UnreadableFile e) {
            if (!Files.exists(file)) {
                throw Mistakes.ofFile(name, "no such file" + NearbyFiles.ofScenario(file));
            }
            if (Files.isDirectory(file)) {
                throw Mistakes.ofFile(name, e.reason() + NearbyFiles.in(file));
            }
            throw new Mistakes(name, List.of(e.at(name)));
        }
    }

    /** Blanks the fence lines of a Markdown code block around the text, so that line numbers stay the same. */
    private static String withoutFence(String text) {
        String begin = text.stripLeading();
        String end = text.stripTrailing();
        boolean fenced = begin.startsWith("```") && begin.indexOf('\n') > 0 && end.endsWith("\n```");
        return fenced
                ? "\n".repeat((int) text.substring(0, text.length() - begin.length())
                                .lines()
                                .count())
                        + begin.substring(begin.indexOf('\n'), begin.length() - (text.length() - end.length()) - 3)
                : text;
    }

    /** Composes the text into a document, with its model and the settings of the command line applied. */
    public Document document(List<Setting> settings) throws Mistakes {
        return document(settings, true);
    }

    /** Like {@link #document}, but ignores the model. */
    public Document unmodelled(List<Setting> settings) throws Mistakes {
        return document(settings, false);
    }

    private Document document(List<Setting> settings, boolean modelled) throws Mistakes {
        List<String> lines = text.lines().toList();
        Node root = composed(lines)
                .orElseThrow(() -> Mistakes.ofFile(
                        name,
                        "the file is empty; a scenario needs at least a title (scenario:) and nodes.group.protocol"));
        if (!isTitled(root)
                && settings.stream().noneMatch(setting -> setting.path().equals(TITLE))) {
            refuse(YamlKind.of(root));
        }
        if (!(root instanceof MappingNode map)) {
            refuse(YamlKind.ofWords(text));
            throw Mistakes.ofFile(name, "not a scenario: expected a map of keys such as scenario:, nodes: and faults:");
        }
        leaveOutTemplates(map);
        Optional<ScenarioText> model = modelled
                ? ModelFile.layOver(map, settings, this, new Document(name, lines, root))
                : ModelFile.leaveOut(map, settings, this, new Document(name, lines, root));
        List<Mistake> mistakes = new ArrayList<>();
        for (Setting setting : settings) {
            if (!setting.path().equals(ModelFile.KEY)) {
                setting.apply(map).ifPresent(mistakes::add);
            }
        }
        if (!mistakes.isEmpty()) {
            throw new Mistakes(name, mistakes, true);
        }
        return new Document(name, lines, root, model, files);
    }

    private Optional<Node> composed(List<String> lines) throws Mistakes {
        try {
            return compose(name, text, lines);
        } catch (Mistakes e) {
            refuse(YamlKind.ofInvalid(text, e));
            throw e;
        }
    }

    private static boolean isTitled(Node root) {
        return root instanceof MappingNode map
                && map.getValue().stream()
                        .anyMatch(tuple -> tuple.getKeyNode() instanceof ScalarNode key
                                && key.getValue().equals(TITLE));
    }

    private void refuse(Optional<YamlKind> other) throws Mistakes {
        if (other.isPresent() && other.get() != YamlKind.SCENARIO) {
            throw Mistakes.ofFile(name, other.get().insteadOf("a scenario", name));
        }
    }

    /** Removes top-level keys that begin with {@code x-}: they only contain values for aliases to refer to. */
    static void leaveOutTemplates(MappingNode root) {
        root.setValue(root.getValue().stream()
                .filter(tuple -> !(tuple.getKeyNode() instanceof ScalarNode key
                        && key.getValue().startsWith("x-")))
                .toList());
    }

    /**
     * Returns the roots of all documents, without resolving aliases.
     *
     * @param mostAliases maximum number of aliases that refer to lists and maps
     * @throws Mistakes if the text is not valid YAML
     */
    public List<Node> nodes(int mostAliases) throws Mistakes {
        return composeAll(name, text, mostAliases);
    }

    /**
     * Returns all documents of a file, whatever their content, with the entries merged by {@code <<} in place.
     *
     * @throws Mistakes if the text is not valid YAML
     */
    public List<Document> documents() throws Mistakes {
        List<String> lines = List.copyOf(text.lines().toList());
        List<Document> documents = new ArrayList<>();
        for (Node root : composeAll(name, text, MOST_ALIASES)) {
            Aliases.resolve(name, lines, root);
            documents.add(new Document(name, lines, root));
        }
        return documents;
    }

    /** The only document of a text, with its aliases resolved; empty when there is none. */
    static Optional<Node> compose(String name, String text, List<String> lines) throws Mistakes {
        List<Node> documents = composeAll(name, text, MOST_ALIASES);
        if (documents.isEmpty()) {
            return Optional.empty();
        }
        Node root = documents.get(0);
        if (documents.size() > 1) {
            throw Mistakes.ofFile(
                    name,
                    YamlKind.of(root)
                            .filter(kind -> kind != YamlKind.SCENARIO)
                            .map(kind -> kind.insteadOf("a scenario", name))
                            .orElse("a scenario must be one YAML document, not " + documents.size()));
        }
        Aliases.resolve(name, lines, root);
        DecimalCommas.join(root);
        return Optional.of(root);
    }

    private static List<Node> composeAll(String name, String text, int mostAliases) throws Mistakes {
        try {
            List<Node> documents = new ArrayList<>();
            new Compose(settings(name, text, mostAliases))
                    .composeAllFromString(text)
                    .forEach(documents::add);
            return documents;
        } catch (YamlEngineException | StackOverflowError e) {
            throw wrong(name, text, mostAliases, e);
        }
    }

    static LoadSettings settings(String name, String text, int mostAliases) {
        return LoadSettings.builder()
                .setLabel(name)
                .setUseMarks(true)
                .setAllowDuplicateKeys(true)
                .setCodePointLimit(Math.max(LARGEST_BYTES, text.length()))
                .setMaxAliasesForCollections(mostAliases)
                .build();
    }

    /** Converts an error of the YAML parser to a message for the user. */
    static Mistakes wrong(String name, String text, int mostAliases, Throwable e) {
        if (e instanceof MarkedYamlEngineException marked) {
            return new Mistakes(
                    name, List.of(SyntaxErrors.of(name, marked, text.lines().toList())));
        }
        if (e instanceof ReaderException reader) {
            return new Mistakes(name, List.of(control(name, text, reader.getCodePoint())));
        }
        if (e instanceof StackOverflowError) {
            return Mistakes.ofFile(name, "nested too deeply");
        }
        if (String.valueOf(e.getMessage()).startsWith("Number of aliases")) {
            return Mistakes.ofFile(name, "at most " + mostAliases + " aliases may refer to lists and maps");
        }
        return new Mistakes(
                name, List.of(SyntaxErrors.ofKey(name, text, text.lines().toList())));
    }

    private static Mistake control(String name, String text, int character) {
        int at = Math.max(0, text.indexOf(character));
        int begin = Math.max(text.lastIndexOf('\n', at), text.lastIndexOf('\r', at)) + 1;
        int line = (int) text.substring(0, begin).lines().count() + 1;
        String why = character == 0x1B ? " (the start of a terminal colour code)" : "";
        return new Mistake(
                name,
                line,
                at - begin + 1,
                1,
                "",
                String.format(Locale.ROOT, "remove the control character U+%04X here%s", character, why),
                "");
    }
}
