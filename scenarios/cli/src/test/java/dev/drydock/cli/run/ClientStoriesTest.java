package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import dev.drydock.record.ShortStory;
import dev.example.stories.Mirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: whatever harms the clients of a trial gets a story, with the commands that it needs and no others. Method: a store
 * that is no log, with one flaw at a time; each script must fail with the flaw and pass without it.
 */
class ClientStoriesTest {
    private static final String TRIAL = """
        duration: 1s
        network: { latency: 1ms..20ms%s }
        nodes: { group: { protocol: mirror, count: 3 }, mirror: { flaw: %s } }
        workload:
          arrivals: { poisson: 60/s }
          keys: { uniform: 3 }
          operations: { %s }
          valueSize: %s
          timeout: 100ms
          giveUp: 300ms
        measure: { trials: 1, start: cold }
        """;

    private static final String MIXED = "read: 40%, write: 30%, cas: 30%";
    private static final String WRITES = "write: 100%";

    private static final String OWN_LINE = "at dev\\.example\\.stories\\.Mirror\\$Node\\.fail\\(Mirror\\.java:\\d+\\)";

    @TempDir
    Path folder;

    private Path plugin;

    @BeforeEach
    void installMirror() throws IOException {
        plugin = PlugIns.folder(folder, Mirror.class);
    }

    @Test
    void keysStayApartIfThatMatters() throws IOException {
        assertThat(commands(story("one-cell"))).contains("write n1 x:a", "read n1 y");
    }

    @Test
    void aSwapStaysASwapIfThatMatters() throws IOException {
        assertThat(commands(story("blind-swap")))
                .containsExactly("start", "cas n1 a b", "deliver-one n1 n2", "deliver-one n2 n1");
    }

    @Test
    void aValueStaysLargeIfThatMatters() throws IOException {
        assertThat(commands(story("drops-large", trial("drops-large", "4KiB"))))
                .contains("write n1 a...(4096)", "read n1");
    }

    @Test
    void aRefusedWriteIsRead() throws IOException {
        ShortStory story = story("refuses-stored");
        assertThat(commands(story)).endsWith("write n1 a", "write n1 b", "read n1");
        assertThat(story.violation()).startsWith("Linearizable Reads: aborted read");
    }

    @Test
    void aLostMessageLeavesTheGroupStuck() throws IOException {
        ShortStory story = story("waits-for-ever", TRIAL.formatted(", loss: 20%", "waits-for-ever", WRITES, "8B"));
        assertThat(story.summary()).startsWith("Trial 1 leaves the group stuck.");
        assertThat(commands(story)).containsExactly("start n1", "write n1 a", "deliver-one n1 n2");
        assertThat(story.script()).contains("$ group 2 ", "no new write").endsWith("$ expect progress\n");
        assertThat(story.steps().getLast().text())
                .isEqualTo("Receipt[id=client 1, write=a, swapped=true] from n1 to n2 is lost, because n2 is down.");
    }

    @Test
    void replayWordsMessagesThatHaveNoDisplay() throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), "scenario: A\n" + trial("none", "8B"));
        Path out = folder.resolve("out");
        assertThat(Done.drydock("replay", file, "--plugin", plugin, "--all", "--out", out)
                        .out())
                .containsPattern("send +-> n\\d +Receipt id=\\(client \\d+ #\\d+\\) write=\\(write k\\d=")
                .containsPattern("reply +<- n\\d +k\\d=\\S+ is written")
                .doesNotContainPattern("\\w\\[");
        assertThat(out.resolve("trace.jsonl")).content().contains("Receipt[id=RequestId[", "Answered[result=");
    }

    @Test
    void saysWhyAGroupThatIsNotStuckHasNone() {
        String scenario = TRIAL.formatted("", "none", WRITES, "8B").replace("1ms..20ms", "400ms");
        Answered run = Answered.by(folder, "run", scenario, "--plugin", plugin);
        assertThat(run.text()).contains("No counterexample is shown because the group is not stuck after the steps");
    }

    @Test
    void saysIfItNeedsANetworkThatTheProtocolRulesOut() throws IOException {
        String busy = trial("trusts-order", "8B").replace("60/s", "200/s");
        plugin = PlugIns.folder(folder, Mirror.InOrder.class);
        ShortStory story = story("trusts-order", busy);
        assertThat(story.summary()).contains("that the protocol's channels rule out");
        assertThat(commands(story)).startsWith("channels any");
    }

    @Test
    void everyCommandNamesTheLineOfAnException() throws IOException {
        for (String flaw : List.of("throws", "recurses")) {
            Path file = Files.writeString(folder.resolve("s.yaml"), "scenario: A\n" + trial(flaw, "8B"));
            Path out = folder.resolve(flaw);
            String told = oneLine(Done.drydock("run", file, "--plugin", plugin, "--out", out, "--jobs", 1)
                    .err());
            assertThat(told).containsPattern("The protocol throws \\w+: [^:]*, " + OWN_LINE);
            assertThat(check(Files.readString(out.resolve("exception.txt")))).containsPattern(OWN_LINE);
            assertThat(explore(flaw, "--writes", 2)).containsPattern(OWN_LINE);
        }
    }

    @Test
    void aClientHasOneNumberInTheStoryOfASearch() {
        assertThat(explore("refuses-stored", "--writes", 3, "--reads", 1))
                .contains("Client 3 asks n1 to read. n1 answers client 3");
    }

    @Test
    void aMessageToANodeThatDoesNotExistIsNoExceptionOfTheProtocol() throws IOException {
        assertThat(check("# regression: Linearizable Reads\n$ protocol mirror\n$ group 1\n$ start\n$ write n1 a\n"))
                .startsWith("Passed.");
    }

    private String explore(String flaw, Object... bounds) {
        List<Object> words = new ArrayList<>(List.of("explore", "mirror", "flaw=" + flaw, "--members", 2));
        words.addAll(List.of(bounds));
        words.addAll(List.of("--no-progress", "--jobs", 1, "--plugin", plugin));
        Done done = Done.drydock(words.toArray());
        assertThat(done.status()).as(done.out() + done.err()).isEqualTo(1);
        return oneLine(done.out());
    }

    private static String trial(String flaw, String valueSize) {
        return TRIAL.formatted("", flaw, MIXED, valueSize);
    }

    private ShortStory story(String flaw) throws IOException {
        return story(flaw, trial(flaw, "8B"));
    }

    /** Returns the story of a flaw, after checking that its script is a regression test for it. */
    private ShortStory story(String flaw, String scenario) throws IOException {
        Answered run = Answered.by(folder, "run", scenario, "--plugin", plugin);
        ShortStory story = ShortStory.of(run.run()).orElseThrow();
        assertThat(story.minimal()).as(story.summary()).isTrue();
        String law = story.violation().substring(0, story.violation().indexOf(':'));
        assertThat(check(story.script())).startsWith("Failed.").contains("the protocol breaks " + law);
        assertThat(check(story.script().replace(" flaw=" + flaw, ""))).startsWith("Passed.");
        return story;
    }

    private static List<String> commands(ShortStory story) {
        return story.steps().stream().map(ShortStory.Step::command).toList();
    }

    private String check(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("script.txt"), script);
        Done done = Done.drydock("play", file, "--check", "--plugin", plugin);
        return oneLine(done.out() + done.err());
    }

    private static String oneLine(String text) {
        return text.replace("\n# ", " ").replaceAll("\\s+", " ");
    }
}
