package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Docs that lead readers through the code name classes and methods that are there, where they are. */
class MapsTest {
    private static final Path PROJECT = Path.of("../..");
    private static final Pattern CODE_BLOCK = Pattern.compile("```.*?```", Pattern.DOTALL);
    /**
     * Such as {@code Elections.start}, {@code engine.node.NodeEffects} and {@code sim/fault/Fault}, in backquotes. A
     * word in capitals, as in {@code NAME.pdf} or Envoy's {@code RING_HASH}, is no class.
     */
    private static final Pattern MENTION =
            Pattern.compile("`(?![A-Z_]{4,}\\b)((?:[a-z]+[./])*)([A-Z]\\w+)(?:[.#](\\w+)(?:\\([^`]*\\))?)?`");

    /** The same in a drawing, without backquotes. */
    private static final Pattern DRAWN = Pattern.compile("(?<![\\w./])((?:[a-z]+\\.)+)([A-Z]\\w+)(?:\\.([a-z]\\w+))?");

    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|enum|interface)\\s+([A-Z]\\w*)");

    private record Source(String folder, String text) {}

    private static Map<String, List<Source>> types;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "architecture",
                "raft",
                "paxos",
                "first-protocol",
                "placement",
                "orchestrators",
                "balancing",
                "comparing",
                "java"
            })
    void whatTheyNameIsThere(String map) throws IOException {
        String text = Files.readString(PROJECT.resolve("docs").resolve(map + ".md"));
        List<String> astray = new ArrayList<>();
        astray.addAll(astray(MENTION.matcher(CODE_BLOCK.matcher(text).replaceAll("")), types));
        if (map.equals("architecture")) {
            CODE_BLOCK
                    .matcher(text)
                    .results()
                    .forEach(block -> astray.addAll(astray(DRAWN.matcher(block.group()), types)));
        }
        assertThat(astray).isEmpty();
    }

    private static List<String> astray(Matcher mention, Map<String, List<Source>> types) {
        List<String> astray = new ArrayList<>();
        while (mention.find()) {
            String folder = mention.group(1).replace('.', '/');
            String member = mention.group(3);
            boolean isThere = types.getOrDefault(mention.group(2), List.of()).stream()
                    .filter(source -> source.folder().contains("/" + folder))
                    .anyMatch(source -> member == null || source.text().contains(member));
            if (!isThere) {
                astray.add(mention.group());
            }
        }
        return astray;
    }

    @BeforeAll
    static void readTypes() throws IOException {
        types = new HashMap<>();
        // Other modules may be built meanwhile, which deletes files.
        for (Path file : FileTree.find(PROJECT, Integer.MAX_VALUE, (each, attributes) -> isSource(each))) {
            String text = Files.readString(file);
            String folder = file.getParent().toString().replace('\\', '/') + "/";
            Matcher type = TYPE.matcher(text);
            while (type.find()) {
                types.computeIfAbsent(type.group(1), name -> new ArrayList<>()).add(new Source(folder, text));
            }
        }
    }

    private static boolean isSource(Path file) {
        return file.toString().endsWith(".java") && file.toString().contains("src");
    }
}
