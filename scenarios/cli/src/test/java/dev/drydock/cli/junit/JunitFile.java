package dev.drydock.cli.junit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.dom.DOMSource;
import javax.xml.validation.SchemaFactory;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A JUnit file as a CI system reads it. */
final class JunitFile {
    private final Element suite;

    private JunitFile(Element suite) {
        this.suite = suite;
    }

    /** Reads a file that must match {@code junit.xsd}, and whose numbers must be those of its tests. */
    static JunitFile read(Path file) throws IOException, SAXException {
        Document document = parser().parse(file.toFile());
        SchemaFactory.newInstance(XMLConstants.W3C_XML_SCHEMA_NS_URI)
                .newSchema(Path.of("src/test/resources/junit.xsd").toFile())
                .newValidator()
                .validate(new DOMSource(document));
        JunitFile read = new JunitFile(
                (Element) document.getElementsByTagName("testsuite").item(0));
        read.checkCount("tests", "testcase");
        read.checkCount("failures", "failure");
        read.checkCount("errors", "error");
        read.checkCount("skipped", "skipped");
        return read;
    }

    private static DocumentBuilder parser() {
        try {
            return DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException(e);
        }
    }

    private void checkCount(String attribute, String element) {
        int found = suite.getElementsByTagName(element).getLength();
        if (!suite.getAttribute(attribute).equals(String.valueOf(found))) {
            throw new AssertionError(attribute + " is " + suite.getAttribute(attribute) + ", but there are " + found);
        }
    }

    String name() {
        return suite.getAttribute("name");
    }

    /** Each test as {@code passed NAME}, {@code failure NAME} and so on. */
    List<String> tests() {
        return all("testcase").stream()
                .map(test -> {
                    NodeList inside = test.getElementsByTagName("*");
                    return (inside.getLength() == 0 ? "passed" : inside.item(0).getNodeName()) + " "
                            + test.getAttribute("name");
                })
                .toList();
    }

    /** The texts of all elements of this name, such as {@code failure}. */
    List<String> texts(String element) {
        return all(element).stream().map(Element::getTextContent).toList();
    }

    List<String> messages(String element) {
        return all(element).stream().map(each -> each.getAttribute("message")).toList();
    }

    /** The files that tests link to. */
    List<String> files() {
        return all("testcase").stream()
                .filter(test -> test.hasAttribute("file"))
                .map(test -> test.getAttribute("file"))
                .toList();
    }

    private List<Element> all(String element) {
        NodeList found = suite.getElementsByTagName(element);
        return IntStream.range(0, found.getLength())
                .mapToObj(i -> (Element) found.item(i))
                .toList();
    }
}
