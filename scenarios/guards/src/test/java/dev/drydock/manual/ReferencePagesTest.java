package dev.drydock.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Drydock;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.keys.ScenarioKeys;
import dev.drydock.testing.Rewrite;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pages of the reference are what the declarations in the code say; {@link Rewrite} updates them. */
class ReferencePagesTest {
    private static final Protocols BUILT_IN = Protocols.builtIn();

    @Test
    void keys() throws IOException {
        compare(KeysPage.FILE, new KeysPage(BUILT_IN).page());
    }

    @Test
    void policies() throws IOException {
        compare(PoliciesPage.FILE, new PoliciesPage(BUILT_IN).page());
    }

    @Test
    void measures() throws IOException {
        compare(MeasuresPage.FILE, MeasuresPage.page(BUILT_IN.measures()));
    }

    @Test
    void causes() throws IOException {
        compare(CausesPage.FILE, CausesPage.page());
    }

    @Test
    void mistakes() throws IOException {
        compare(MistakesPage.FILE, MistakesPage.page(BUILT_IN));
    }

    @Test
    void incidents() throws IOException {
        compare(IncidentsPage.FILE, IncidentsPage.page());
    }

    @Test
    void limits() throws IOException {
        compare(LimitsPage.FILE, LimitsPage.page());
    }

    @Test
    void commands() throws IOException {
        compare(CommandsPage.FILE, CommandsPage.page(Drydock.commandLine()));
    }

    private static void compare(String file, String text) throws IOException {
        Page page = new Page(Page.DOCS.resolve(file), text);
        Rewrite.compare(page.file(), text);
        assertThat(page.anchors()).as("a link must lead to one heading").doesNotHaveDuplicates();
    }

    @Test
    void noKeyOfTheSchemaIsLeftOut() {
        Schema schema = new Schema(ScenarioKeys.schema(BUILT_IN));
        String pages = new KeysPage(BUILT_IN).page() + new PoliciesPage(BUILT_IN).page();

        List<String> keys = Stream.concat(Stream.of(schema), schema.named("definitions").values().stream())
                .flatMap(ReferencePagesTest::keys)
                .distinct()
                .toList();

        assertThat(keys).contains("electionTimeout", "cv2", "maxSurge");
        assertThat(keys)
                .filteredOn(key -> !pages.contains("`" + key + "`") && !pages.contains("." + key + "`"))
                .isEmpty();
    }

    private static Stream<String> keys(Schema value) {
        return Stream.concat(
                value.maps().stream().flatMap(map -> map.keys().keySet().stream()),
                value.children().flatMap(ReferencePagesTest::keys));
    }

    @Test
    void cellsCannotBreakATable() {
        Markdown page = new Markdown("Title");

        page.table(List.of("a"), List.of(List.of(Markdown.text("<b> | 2*3 `x < y|z`"))));

        assertThat(page.page()).endsWith("| a |\n|---|\n| &lt;b&gt; \\| 2\\*3 `x < y\\|z` |\n");
    }
}
