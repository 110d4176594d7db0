package dev.drydock.build;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A Maven project file: of a module of the checkout, or of a library. */
public final class Pom {
    private static final Pattern EMBEDDED = Pattern.compile("META-INF/maven/[^/]+/[^/]+/pom\\.xml");

    private final Document xml;

    private final Path file;

    private Pom(InputStream in, Path file) throws IOException {
        this.file = file;
        try {
            this.xml = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(in);
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read the POM in " + file + ": " + e.getMessage(), e);
        }
    }

    /** Reads a file, or the {@code pom.xml} of a folder. */
    public static Pom of(Path path) throws IOException {
        Path file = Files.isDirectory(path) ? path.resolve("pom.xml") : path;
        try (InputStream in = Files.newInputStream(file)) {
            return new Pom(in, file);
        }
    }

    /** Reads the POM beside a jar of Maven's local repository, or else the one inside the jar. */
    public static Pom ofJar(Path jar) throws IOException {
        Path beside = jar.resolveSibling(jar.getFileName().toString().replaceFirst("\\.jar$", ".pom"));
        if (Files.exists(beside)) {
            return of(beside);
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

    /** Returns the file or the jar that it was read from. */
    public Path file() {
        return file;
    }

    /** Returns its own group, or else its parent's. */
    public String group() {
        return inherited("groupId");
    }

    public String artifact() {
        return text("/project/artifactId");
    }

    /** Returns its own version, or else its parent's. */
    public String version() {
        return inherited("version");
    }

    /** Returns the names of a library's licences, stated or inherited, among which a user may choose. */
    public List<String> licences() throws IOException {
        List<String> own = texts("/project/licenses/license/name");
        return own.isEmpty() && !texts("/project/parent").isEmpty() ? parent().licences() : own;
    }

    /** Returns the text of each element that an XPath expression selects. */
    public List<String> texts(String expression) {
        try {
            NodeList nodes = (NodeList)
                    XPathFactory.newDefaultInstance().newXPath().evaluate(expression, xml, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> nodes.item(i).getTextContent().strip())
                    .collect(Collectors.toList());
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(expression, e);
        }
    }

    /** Reads the parent from the same repository, whose layout is GROUP/ARTIFACT/VERSION/FILE. */
    private Pom parent() throws IOException {
        Path repository = file.getParent().getParent().getParent();
        for (int i = group().split("\\.", -1).length; i > 0; i--) {
            repository = repository.getParent();
        }
        String artifact = text("/project/parent/artifactId");
        String version = text("/project/parent/version");
        return of(repository
                .resolve(text("/project/parent/groupId").replace('.', '/'))
                .resolve(Path.of(artifact, version, artifact + "-" + version + ".pom")));
    }

    private String inherited(String key) {
        String own = text("/project/" + key);
        return own.isEmpty() ? text("/project/parent/" + key) : own;
    }

    private String text(String expression) {
        return String.join("", texts(expression));
    }
}
