package dev.drydock.build.licence;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** The name and the licences of a library, as its POM states or inherits them. */
final class Pom {
    private static final Pattern EMBEDDED = Pattern.compile("META-INF/maven/[^/]+/[^/]+/pom\\.xml");

    private final Element project;

    /** The file that it was read from. */
    private final Path file;

    private Pom(InputStream in, Path file) throws IOException {
        this.file = file;
        try {
            this.project = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(in)
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read the POM in " + file + ": " + e.getMessage(), e);
        }
    }

    /** Reads the POM beside a jar of Maven's local repository, or else the one inside the jar. */
    static Pom of(Path jar) throws IOException {
        Path beside = jar.resolveSibling(jar.getFileName().toString().replaceFirst("\\.jar$", ".pom"));
        if (Files.exists(beside)) {
            return read(beside);
        }
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            ZipEntry entry = zip.stream()
                    .filter(each -> EMBEDDED.matcher(each.getName()).matches())
                    .findFirst()
                    .orElseThrow(() -> new IOException("a library must have a POM that names its licence, but " + jar
                            + " has none: take it from a Maven repository"));
            try (InputStream in = zip.getInputStream(entry)) {
                return new Pom(in, jar);
            }
        }
    }

    private static Pom read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return new Pom(in, file);
        }
    }

    String group() {
        return inherited("groupId");
    }

    String artifact() {
        return text("artifactId");
    }

    String version() {
        return inherited("version");
    }

    /** Returns the names of its licences, among which a user may choose. */
    List<String> licences() throws IOException {
        List<String> own = texts("licenses", "license", "name");
        return own.isEmpty() && !texts("parent").isEmpty() ? parent().licences() : own;
    }

    /** Reads the parent from the same repository, whose layout is GROUP/ARTIFACT/VERSION/FILE. */
    private Pom parent() throws IOException {
        Path repository = file.getParent().getParent().getParent();
        for (int i = group().split("\\.", -1).length; i > 0; i--) {
            repository = repository.getParent();
        }
        String artifact = text("parent", "artifactId");
        String version = text("parent", "version");
        return read(repository
                .resolve(text("parent", "groupId").replace('.', '/'))
                .resolve(Path.of(artifact, version, artifact + "-" + version + ".pom")));
    }

    private String inherited(String key) {
        return text(key).isEmpty() ? text("parent", key) : text(key);
    }

    private String text(String... path) {
        return String.join("", texts(path));
    }

    private List<String> texts(String... path) {
        List<Node> nodes = List.of(project);
        for (String name : path) {
            List<Node> children = new ArrayList<>();
            for (Node node : nodes) {
                for (Node child = node.getFirstChild(); child != null; child = child.getNextSibling()) {
                    if (child.getNodeName().equals(name)) {
                        children.add(child);
                    }
                }
            }
            nodes = children;
        }
        return nodes.stream().map(node -> node.getTextContent().strip()).collect(Collectors.toList());
    }
}
