package dev.drydock.packages.site;

import dev.drydock.report.text.JsonMap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TableBody;
import org.commonmark.ext.gfm.tables.TableRow;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.Code;
import org.commonmark.node.Document;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;

/** One page of the site, without the frame around it. */
final class Article {
    private final String source;
    private final Node document;
    private final LabLinks lab;

    /** The anchors of headings, which are those of GitHub, and of the rows of tables that define a key, option or measure. */
    private final IdentityHashMap<Node, String> anchors = new IdentityHashMap<>();

    /** A heading below the title. */
    record Section(int level, String title, String anchor) {}

    private Article(String source, Node document, LabLinks lab) {
        this.source = source;
        this.document = document;
        this.lab = lab;
        IdGenerator ofHeadings = IdGenerator.builder().build();
        IdGenerator ofRows = IdGenerator.builder().build();
        String section = "";
        for (Node node : Markdown.all(document, Node.class)) {
            if (node instanceof Heading) {
                section = ofHeadings.generateId(Markdown.text(node));
                anchors.put(node, section);
                ofRows = IdGenerator.builder().build();
            } else if (node instanceof TableRow row && !names(row).isEmpty()) {
                // No anchor of a heading has a dot.
                anchors.put(row, section + "." + ofRows.generateId(names(row).getFirst()));
            }
        }
    }

    /** Reads a Markdown file, whose name is relative to the installation. */
    static Article read(Path installation, String source, Links links, LabLinks lab) throws IOException {
        Node document = Markdown.read(installation.resolve(source));
        for (Link link : Markdown.all(document, Link.class)) {
            links.address(source, link.getDestination()).ifPresentOrElse(link::setDestination, () -> {
                Markdown.children(link).forEach(link::insertBefore);
                link.unlink();
            });
        }
        for (Image image : Markdown.all(document, Image.class)) {
            image.setDestination(links.address(source, image.getDestination())
                    .orElseThrow(
                            () -> new IOException(source + " shows " + image.getDestination() + ", which is missing")));
            // A phone shows it too small to read.
            link(image, Optional.of(image.getDestination()));
        }
        for (TableBody table : Markdown.all(document, TableBody.class)) {
            linkColumnsOfNames(table, lab);
        }
        for (Code code : Markdown.all(document, Code.class)) {
            link(code, lab.ofCode(code.getLiteral()));
        }
        return new Article(source, document, lab);
    }

    /** Returns a page that shows a text file of the installation. */
    static Article showing(Path installation, String source, LabLinks lab) throws IOException {
        Heading title = new Heading();
        title.setLevel(1);
        title.appendChild(new Text(source));
        FencedCodeBlock text = new FencedCodeBlock();
        text.setInfo(source.endsWith(".yaml") ? "yaml" : "");
        text.setLiteral(Files.readString(installation.resolve(source)));
        Node document = new Document();
        document.appendChild(title);
        document.appendChild(text);
        return new Article(source, document, lab);
    }

    /** If all code in a column names ready-made scenarios or lessons, then even a name such as {@code election} is clear. */
    private static void linkColumnsOfNames(TableBody table, LabLinks lab) {
        List<Node> rows = Markdown.children(table);
        for (int column = 0; column < Markdown.children(rows.getFirst()).size(); column++) {
            List<Code> names = new ArrayList<>();
            for (Node row : rows) {
                names.addAll(Markdown.all(Markdown.children(row).get(column), Code.class));
            }
            if (names.size() > 2
                    && names.stream()
                            .allMatch(name -> lab.ofName(name.getLiteral()).isPresent())) {
                names.forEach(name -> link(name, lab.ofName(name.getLiteral())));
            }
        }
    }

    /** Makes a link of a node, unless it is in a link or a heading. */
    private static void link(Node node, Optional<String> address) {
        for (Node above = node.getParent(); above != null; above = above.getParent()) {
            if (above instanceof Link || above instanceof Heading) {
                return;
            }
        }
        address.map(each -> new Link(each, null)).ifPresent(link -> {
            node.insertBefore(link);
            link.appendChild(node);
        });
    }

    /** Returns what a row defines: the code in its first cell, if that has no other words. */
    private static List<String> names(TableRow row) {
        Node cell = row.getFirstChild();
        boolean hasWords = Markdown.all(cell, Text.class).stream()
                .anyMatch(text -> text.getLiteral().chars().anyMatch(Character::isLetter));
        return hasWords || !(row.getParent() instanceof TableBody)
                ? List.of()
                : Markdown.all(cell, Code.class).stream().map(Code::getLiteral).toList();
    }

    String source() {
        return source;
    }

    String address() {
        return Links.page(source);
    }

    String title() {
        return Markdown.text(Markdown.all(document, Heading.class).getFirst());
    }

    /** Returns the headings of the second and third level. */
    List<Section> sections() {
        return Markdown.all(document, Heading.class).stream()
                .filter(heading -> heading.getLevel() == 2 || heading.getLevel() == 3)
                .map(heading -> new Section(heading.getLevel(), Markdown.text(heading), anchors.get(heading)))
                .toList();
    }

    String html() {
        return ArticleHtml.of(document, anchors::get, lab);
    }

    /** Returns what the search can find: each section, and each row with an anchor. {@code globals.d.ts} has their form. */
    List<Object> searchEntries(Keywords keywords) {
        List<Object> entries = new ArrayList<>();
        String page = title();
        String chapter = page;
        for (Heading heading : Markdown.all(document, Heading.class)) {
            String title = Markdown.text(heading);
            String above = heading.getLevel() == 1 ? "" : heading.getLevel() == 2 ? page : chapter;
            if (heading.getLevel() == 2) {
                chapter = page + " › " + title;
            }
            List<String> text = new ArrayList<>();
            for (Node block = heading.getNext();
                    block != null && !(block instanceof Heading);
                    block = block.getNext()) {
                for (Node piece : block instanceof TableBlock ? Markdown.all(block, TableRow.class) : List.of(block)) {
                    if (piece instanceof TableRow row && anchors.containsKey(row)) {
                        String names = String.join(", ", names(row));
                        String meaning = Markdown.text(row).replaceFirst("^.*?( · |$)", "");
                        entries.add(entry(
                                keywords, "row", row, names, above.isEmpty() ? page : page + " › " + title, meaning));
                    } else {
                        text.add(Markdown.text(piece));
                    }
                }
            }
            entries.add(entry(
                    keywords, above.isEmpty() ? "page" : "section", heading, title, above, String.join(" ", text)));
        }
        return entries;
    }

    private Object entry(Keywords keywords, String kind, Node node, String title, String above, String text) {
        String address = kind.equals("page") ? address() : address() + "#" + anchors.get(node);
        return JsonMap.of(
                "kind",
                kind,
                "address",
                address,
                "title",
                title,
                "keywords",
                keywords.take(address),
                "above",
                above,
                "text",
                text.strip());
    }
}
