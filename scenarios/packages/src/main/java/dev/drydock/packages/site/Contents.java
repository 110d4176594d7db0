package dev.drydock.packages.site;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.commonmark.node.BulletList;
import org.commonmark.node.Heading;
import org.commonmark.node.Link;
import org.commonmark.node.Node;

/**
 * The table of contents in {@value #SOURCE}. A heading with a list below it is a part, and the first link of each item is one
 * of its pages.
 */
record Contents(List<Part> parts) {
    static final String SOURCE = "docs/README.md";
    static final String START = "README.md";
    static final String CHANGELOG = "CHANGELOG.md";

    /** The pages that are in no part. */
    static final List<Entry> GENERAL =
            List.of(new Entry("Overview", START), new Entry("All pages", SOURCE), new Entry("Changelog", CHANGELOG));

    record Part(String title, List<Entry> pages) {}

    /** A page; its source is relative to the installation. */
    record Entry(String title, String source) {}

    static Contents read(Path installation) throws IOException {
        Node document = Markdown.read(installation.resolve(SOURCE));
        List<Part> parts = new ArrayList<>();
        for (Heading heading : Markdown.all(document, Heading.class)) {
            if (heading.getNext() instanceof BulletList list) {
                parts.add(new Part(
                        Markdown.text(heading),
                        Markdown.children(list).stream()
                                .map(item -> Markdown.all(item, Link.class).getFirst())
                                .map(link -> new Entry(Markdown.text(link), "docs/" + link.getDestination()))
                                .toList()));
            }
        }
        return new Contents(parts);
    }

    /** Returns the pages of all parts, in reading order. */
    List<Entry> pages() {
        return parts.stream().flatMap(part -> part.pages().stream()).toList();
    }

    /** Returns the Markdown files of the site. */
    List<String> sources() {
        List<Entry> all = new ArrayList<>(GENERAL);
        all.addAll(pages());
        return all.stream().map(Entry::source).toList();
    }
}
