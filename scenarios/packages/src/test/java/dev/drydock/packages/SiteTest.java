package dev.drydock.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.packages.site.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The site has the whole manual, and its links lead somewhere. */
class SiteTest {
    private static SiteOfCheckout site;

    @BeforeAll
    static void write(@TempDir Path folder) throws IOException {
        site = SiteOfCheckout.write(folder);
    }

    @Test
    void everyPageOfTheManualIsInTheSidebar() throws IOException {
        String start = Files.readString(site.page("index.html"));
        List<String> pages;
        try (Stream<Path> files = Files.list(SiteOfCheckout.CHECKOUT.resolve("docs"))) {
            pages = files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".md") && !name.equals("README.md"))
                    .map(name -> name.replaceFirst("\\.md$", ""))
                    .toList();
        }

        assertThat(found("href=\"([^\"#]+)\\.html\"", start.substring(start.indexOf("<details"))))
                .as("the pages in the parts of docs/README.md")
                .containsExactlyInAnyOrderElementsOf(pages);
    }

    @Test
    void theKeyboardCanScrollEveryCodeBlock() throws IOException {
        List<String> blocks = new ArrayList<>();
        for (Path page : site.pages()) {
            blocks.addAll(found("(<pre[^>]*>)", Files.readString(page)));
        }
        assertThat(blocks).containsOnly("<pre tabindex=\"0\">");
    }

    @Test
    void noLinkIsDead() throws IOException {
        assertThat(deadLinks(site)).isEmpty();
    }

    @Test
    void noLinkIsDeadInTheFolderForWebServers(@TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("index.html"));

        new Site(site.installation(), "1.0", SiteOfCheckout.CHECKOUT).write(folder, "index.html", Javadoc.FOLDER);

        assertThat(deadLinks(new SiteOfCheckout(folder))).isEmpty();
    }

    @Test
    void aFormerNameLeadsToItsSection() throws IOException {
        assertThat(site.page("epaxos.html")).content().contains("content=\"0; url=paxos.html#epaxos\"");
    }

    @Test
    void aPackageBeginsWithItsOwnFirstSteps() throws IOException {
        for (Path page : List.of(site.installation().resolve("README.md"), site.page("index.html"))) {
            assertThat(page).content().contains("bin/drydock run ").doesNotContain("<!-- from a clone -->");
        }
    }

    /** Checks the links of the pages, and those of the search. */
    private static List<String> deadLinks(SiteOfCheckout site) throws IOException {
        Map<Path, List<String>> links = new HashMap<>();
        Map<Path, List<String>> anchors = new HashMap<>();
        for (Path page : site.pages()) {
            links.put(page, SiteOfCheckout.addresses(page));
            anchors.put(page, found("<[^>]* id=\"([^\"]*)\"", Files.readString(page)));
            assertThat(anchors.get(page)).as("the anchors of %s", page).doesNotHaveDuplicates();
        }
        Path entrance = site.installation().resolve(Site.ENTRANCE);
        links.put(entrance, SiteOfCheckout.addresses(entrance));
        Path entries = site.page("entries.js");
        links.put(entries, found("\"address\": ?\"([^\"]*)\"", Files.readString(entries)));
        List<String> dead = new ArrayList<>();
        links.forEach((page, addresses) -> {
            assertThat(addresses).as("the links of %s", page).isNotEmpty();
            for (String address : addresses) {
                String[] parts = address.split("#", 2);
                Path target = parts[0].isEmpty()
                        ? page
                        : page.resolveSibling(parts[0].replace(':', '-')).normalize();
                // The lab page reads what follows the # itself.
                boolean isThere = anchors.containsKey(target)
                        ? parts.length == 1 || anchors.get(target).contains(parts[1])
                        : Files.isRegularFile(target);
                if (!isThere && !address.matches("(https?|data|mailto):.*")) {
                    dead.add(page.getFileName() + ": " + address);
                }
            }
        });
        return dead;
    }

    private static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(each -> each.group(1))
                .toList();
    }
}
