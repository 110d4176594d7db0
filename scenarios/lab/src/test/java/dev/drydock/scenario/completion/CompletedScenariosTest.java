package dev.drydock.scenario.completion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Cuts off words of the ready-made scenarios, as if they were being typed, and looks for them among the proposals. */
class CompletedScenariosTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final ScenarioCompletion COMPLETION = new ScenarioCompletion(PROTOCOLS);
    private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);
    private static final String TYPED = " \n:,-{}[]&*<\"'#|>!?\\9.esé~\uE000";

    /** Texts, quantities, and names that the author of the scenario chose. */
    private static final String FREE =
            "scenario|about|model|(services|queues) KEY|nodes\\.containers KEY|sweep\\..* KEY|.*\\.labels KEY"
                    + "|figures\\.names( KEY|\\..*)|.*(file|columns|image\\.name)";

    private static final List<Word> WORDS = words();

    /** A key or word of a scenario, and the keys above it. */
    private record Word(String text, int from, String value, String path) {
        /** The text while the word is typed, with or without what follows it. */
        String cut(int typed, boolean end) {
            return text.substring(0, from + typed) + (end ? "" : text.substring(from + value.length()));
        }

        private boolean isIn(Completion completion) {
            return completion.proposals().stream()
                    .map(Proposal::label)
                    .anyMatch(label -> value.equals(label)
                            || (path.equals("expect") && value.startsWith(label))
                            || (path.equals("sweep KEY") && value.startsWith(label + ".")));
        }
    }

    private static List<Word> words() {
        List<Word> words = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("../library"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".yaml"))
                    .sorted()
                    .toList()) {
                String text = Files.readString(file);
                new ScenarioText(file.toString(), text).nodes(100).forEach(root -> add(root, "", text, words));
            }
        } catch (IOException | Mistakes e) {
            throw new IllegalStateException(e);
        }
        return words;
    }

    private static void add(Node node, String path, String text, List<Word> words) {
        if (node instanceof MappingNode map) {
            map.getValue().forEach(entry -> {
                String key = ((ScalarNode) entry.getKeyNode()).getValue();
                add(entry.getKeyNode(), path + " KEY", text, words);
                add(entry.getValueNode(), path.isEmpty() ? key : path + "." + key, text, words);
            });
        } else if (node instanceof SequenceNode list) {
            list.getValue().forEach(each -> add(each, path, text, words));
        } else if (node instanceof ScalarNode scalar && !path.matches(FREE)) {
            int from = scalar.getStartMark().orElseThrow().getIndex();
            if (scalar.getValue().matches("[A-Za-z].*") && text.startsWith(scalar.getValue(), from)) {
                words.add(new Word(text, from, scalar.getValue(), path));
            }
        }
    }

    private static Completion complete(String text, int cursor) {
        String before = text.substring(0, cursor);
        int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
        return COMPLETION.at(text, line, cursor - before.lastIndexOf('\n'));
    }

    /** At least 99.5% is found; the rest are zones, and paths in a sweep of which only a part was typed. */
    @Test
    @Tag("simulation")
    void whatWasCutOffIsProposed() {
        Random random = new Random(7);
        List<String> missing = new ArrayList<>();
        for (Word word : WORDS) {
            int typed = random.nextInt(word.value().length());
            for (boolean end : new boolean[] {true, false}) {
                if (!word.isIn(complete(word.cut(typed, end), word.from() + typed))) {
                    missing.add(word.path() + ": " + word.value());
                }
            }
        }

        assertThat(missing).hasSizeLessThan(WORDS.size() / 100);
    }

    /** An accepted key is one that the loader knows, beside the keys that are there. */
    @Property(tries = 300, seed = "5")
    @net.jqwik.api.Tag("simulation")
    void proposedKeysAreValid(@ForAll Random random) {
        Word word = WORDS.get(random.nextInt(WORDS.size()));
        String text = word.cut(0, false);
        List<Proposal> keys = complete(text, word.from()).proposals().stream()
                .filter(each -> each.type().equals("property"))
                .toList();
        if (keys.isEmpty()) {
            return;
        }
        Proposal key = keys.get(random.nextInt(keys.size()));
        String edited = text.substring(0, word.from())
                + key.insert().replace(Proposal.CURSOR, "")
                + text.substring(word.from());
        try {
            LOADER.load(new ScenarioText("x.yaml", edited), List.of());
        } catch (Mistakes e) {
            assertThat(e.all())
                    .as(edited)
                    .noneMatch(each -> each.message().startsWith("unknown key")
                            && each.path().endsWith(key.label()));
        }
    }

    @Property(tries = 300, seed = "6")
    void anyTextAndPlaceIsAllowed(@ForAll Random random) {
        StringBuilder text =
                new StringBuilder(WORDS.get(random.nextInt(WORDS.size())).text());
        for (int edits = random.nextInt(60); edits > 0; edits--) {
            int at = random.nextInt(text.length());
            text.replace(
                    at,
                    at + random.nextInt(2),
                    TYPED.substring(random.nextInt(TYPED.length())).substring(0, 1));
        }

        Completion completion = complete(text.toString(), random.nextInt(text.length() + 1));

        assertThat(completion.from()).isBetween(1, completion.to());
        assertThat(completion.proposals().stream().map(Proposal::label)).doesNotHaveDuplicates();
    }
}
