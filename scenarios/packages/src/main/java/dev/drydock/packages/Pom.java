package dev.drydock.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A Maven project file of the checkout. */
record Pom(Path file, Document xml) {

    /** Reads a file, or the {@code pom.xml} of a folder. */
    static Pom of(Path path) throws IOException {
        Path file = Files.isDirectory(path) ? path.resolve("pom.xml") : path;
        try {
            return new Pom(
                    file,
                    DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile()));
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + file, e);
        }
    }

    String artifact() {
        return texts("/project/artifactId").getFirst();
    }

    /** Returns its own version, or else its parent's. */
    String version() {
        return texts("/project/version | /project[not(version)]/parent/version").getFirst();
    }

    /** Returns the text of each element that an XPath expression selects. */
    List<String> texts(String expression) {
        try {
            NodeList nodes =
                    (NodeList) XPathFactory.newInstance().newXPath().evaluate(expression, xml, XPathConstants.NODESET);
            return IntStream.range(0, nodes.getLength())
                    .mapToObj(i -> nodes.item(i).getTextContent().strip())
                    .toList();
        } catch (XPathExpressionException e) {
            throw new IllegalArgumentException(expression, e);
        }
    }
}
