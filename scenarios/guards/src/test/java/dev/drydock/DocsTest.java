package dev.drydock;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.cli.Drydock;
import dev.drydock.manual.Page;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The docs keep their promises: links lead somewhere, programs compile and print what they say, commands exist. */
class DocsTest {
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern CLASS = Pattern.compile("public class (\\w+)");

    /** Commands that end at once and need no file. */
    private static final Set<String> SHORT = Set.of("list", "schema", "help", "--version", "--help");

    private static final String SCENARIO = """
            scenario: Small
            duration: 5s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 50/s } }
            """;

    private static List<Page> pages() throws IOException {
        List<Page> pages = new ArrayList<>();
        for (Path folder : List.of(Page.PROJECT, Page.PROJECT.resolve("docs"))) {
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.filter(file -> file.toString().endsWith(".md"))
                        .sorted()
                        .toList()) {
                    pages.add(Page.read(file));
                }
            }
        }
        return pages;
    }

    @Test
    void linksLeadSomewhere() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Page page : pages()) {
            for (MatchResult link : LINK.matcher(page.prose()).results().toList()) {
                Path to = link.group(1).isEmpty()
                        ? page.file()
                        : page.file().getParent().resolve(link.group(1));
                boolean found = Files.exists(to)
                        && (link.group(2) == null || Page.read(to).anchors().contains(link.group(2)));
                if (!found) {
                    broken.add(page.file().getFileName() + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void scenariosAreValid() throws IOException {
        ScenarioLoader loader = new ScenarioLoader(Protocols.builtIn());
        List<String> wrong = new ArrayList<>();
        int checked = 0;
        for (Page page : pages()) {
            for (String block : page.blocks("yaml")) {
                if (block.startsWith("scenario:")) {
                    checked++;
                    try {
                        loader.load(new ScenarioText(page.file().toString(), block), List.of());
                    } catch (Mistakes e) {
                        wrong.add(e.text());
                    }
                }
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(checked).isPositive();
    }

    @Test
    void programsPrintWhatTheDocsSay(@TempDir Path folder) throws Exception {
        Path scenario = Files.writeString(folder.resolve("small.yaml"), SCENARIO);
        int run = 0;
        for (Page page : pages()) {
            List<Page.Block> blocks = page.blocks();
            for (int i = 0; i < blocks.size(); i++) {
                String program = blocks.get(i).text();
                if (blocks.get(i).language().equals("java") && program.contains("void main(")) {
                    run++;
                    String printed = run(program, folder, scenario.toString());
                    assertThat(printed).as(page.file() + "\n" + program).isNotEmpty();
                    if (i + 1 < blocks.size() && blocks.get(i + 1).language().isEmpty()) {
                        assertThat(printed).isEqualTo(blocks.get(i + 1).text());
                    }
                }
            }
        }
        assertThat(run).isPositive();
    }

    /** Compiles a program of one file and returns what it prints. */
    private static String run(String program, Path folder, String argument) throws Exception {
        String name = CLASS.matcher(program).results().findFirst().orElseThrow().group(1);
        Path file = Files.writeString(folder.resolve(name + ".java"), program);
        ByteArrayOutputStream problems = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, problems, problems, "-proc:none", "-d", folder.toString(), file.toString());
        assertThat(status).as(problems.toString(StandardCharsets.UTF_8)).isZero();
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream usual = System.out;
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {folder.toUri().toURL()})) {
            System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
            classes.loadClass(name).getMethod("main", String[].class).invoke(null, (Object) new String[] {argument});
        } finally {
            System.setOut(usual);
        }
        return printed.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    @Test
    void commandsExist() throws IOException {
        List<String> wrong = new ArrayList<>();
        Set<String> commands = commands();
        CommandLine program = Drydock.commandLine();
        for (String command : commands) {
            try {
                program.parseArgs(words(command));
            } catch (CommandLine.MissingParameterException e) {
                // The text names a command or an option and leaves out its arguments.
            } catch (CommandLine.ParameterException e) {
                wrong.add(command + ": " + e.getMessage());
            }
        }
        assertThat(wrong).isEmpty();
        assertThat(commands).hasSizeGreaterThan(20);
    }

    @Test
    void shortCommandsSucceed() throws IOException {
        List<String> tried = new ArrayList<>();
        for (String command : commands()) {
            String[] words = words(command);
            if (SHORT.contains(words[0]) && Stream.of(words).noneMatch(word -> word.matches("[A-Z]+"))) {
                tried.add(command);
                assertThat(Done.drydock((Object[]) words).status()).as(command).isZero();
            }
        }
        assertThat(tried).isNotEmpty();
    }

    /** What the docs tell readers to type after {@code drydock}, in blocks and in the text. */
    private static Set<String> commands() throws IOException {
        Set<String> commands = new TreeSet<>();
        Pattern inText = Pattern.compile("`(?:\\./)?drydock ([^`]+)`");
        for (Page page : pages()) {
            for (String block : page.blocks("sh")) {
                for (String line : block.replace("\\\n", " ").split("\n", -1)) {
                    String command = line.replaceFirst("^\\S*drydock ", "");
                    if (!command.equals(line)) {
                        commands.add(command);
                    }
                }
            }
            inText.matcher(page.prose())
                    .results()
                    .forEach(command -> commands.add(command.group(1).replace('\n', ' ')));
        }
        return commands;
    }

    /** The words of a command up to a comment or the end of it, without options whose value is a placeholder. */
    private static String[] words(String command) {
        return Page.words(command.replaceAll(" --\\S+ [A-Z][A-Z,]*\\b", ""));
    }
}
