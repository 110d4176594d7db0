package dev.drydock.cli.junit;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes tests as JUnit XML: a {@code testsuite} as Surefire defines it, inside the {@code testsuites} of Ant and Jenkins.
 * The only addition is GitLab's attribute {@code file}.
 *
 * <p>Checks of one command have no times of their own. The first test has the time of the whole command, so that sums
 * over the tests are right.
 */
final class JunitXml {
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final int REPLACEMENT = 0xFFFD;

    private final XMLStreamWriter xml;

    private JunitXml(XMLStreamWriter xml) {
        this.xml = xml;
    }

    static void write(TestSuite suite, Instant started, Duration taken, OutputStream out) throws IOException {
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out, "UTF-8");
            xml.writeStartDocument("UTF-8", "1.0");
            new JunitXml(xml).suites(suite, started, taken);
            xml.writeEndDocument();
            xml.writeCharacters("\n");
            xml.close();
        } catch (XMLStreamException e) {
            throw e.getNestedException() instanceof IOException io ? io : new IOException(e.getMessage(), e);
        }
    }

    private void suites(TestSuite suite, Instant started, Duration taken) throws XMLStreamException {
        start(0, "testsuites");
        counts(suite, taken);
        start(1, "testsuite");
        attribute("name", suite.name());
        counts(suite, taken);
        attribute("skipped", String.valueOf(suite.count(TestCase.Outcome.SKIPPED)));
        attribute("timestamp", TIMESTAMP.format(started));
        if (!suite.properties().isEmpty()) {
            start(2, "properties");
            for (Map.Entry<String, String> property : suite.properties().entrySet()) {
                empty(3, "property");
                attribute("name", property.getKey());
                attribute("value", property.getValue());
            }
            end(2);
        }
        Map<String, Integer> names = new HashMap<>();
        Duration time = taken;
        for (TestCase test : suite.cases()) {
            int same = names.merge(test.name(), 1, Integer::sum);
            test(test, same == 1 ? test.name() : test.name() + " (" + same + ")", suite.group(), time);
            time = Duration.ZERO;
        }
        end(1);
        end(0);
    }

    private void counts(TestSuite suite, Duration taken) throws XMLStreamException {
        attribute("tests", String.valueOf(suite.cases().size()));
        attribute("failures", String.valueOf(suite.count(TestCase.Outcome.FAILED)));
        attribute("errors", String.valueOf(suite.count(TestCase.Outcome.ERROR)));
        attribute("time", seconds(taken));
    }

    private void test(TestCase test, String name, String group, Duration time) throws XMLStreamException {
        boolean passed = test.outcome() == TestCase.Outcome.PASSED;
        if (passed) {
            empty(2, "testcase");
        } else {
            start(2, "testcase");
        }
        attribute("name", name);
        attribute("classname", group);
        if (!test.file().isEmpty()) {
            attribute("file", test.file());
        }
        attribute("time", seconds(time));
        if (!passed) {
            start(
                    3,
                    switch (test.outcome()) {
                        case FAILED -> "failure";
                        case ERROR -> "error";
                        case SKIPPED, PASSED -> "skipped";
                    });
            attribute("message", test.message());
            if (test.outcome() != TestCase.Outcome.SKIPPED) {
                attribute("type", group);
            }
            xml.writeCharacters(allowed(test.text()));
            xml.writeEndElement();
            end(2);
        }
    }

    private void start(int depth, String element) throws XMLStreamException {
        xml.writeCharacters("\n" + "  ".repeat(depth));
        xml.writeStartElement(element);
    }

    private void empty(int depth, String element) throws XMLStreamException {
        xml.writeCharacters("\n" + "  ".repeat(depth));
        xml.writeEmptyElement(element);
    }

    private void end(int depth) throws XMLStreamException {
        xml.writeCharacters("\n" + "  ".repeat(depth));
        xml.writeEndElement();
    }

    /** Writes an attribute on one line, because parsers replace its line breaks anyway. */
    private void attribute(String name, String value) throws XMLStreamException {
        xml.writeAttribute(name, allowed(value.strip().replaceAll("\\s*\\R\\s*", " ")));
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.3f", time.toMillis() / 1e3);
    }

    /** Replaces characters that XML cannot contain, even escaped. */
    static String allowed(String text) {
        return text.codePoints()
                .map(each -> isAllowed(each) ? each : REPLACEMENT)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    private static boolean isAllowed(int character) {
        return character == '\t'
                || character == '\n'
                || character == '\r'
                || (character >= 0x20 && character <= 0xD7FF)
                || (character >= 0xE000 && character <= 0xFFFD)
                || character >= 0x10000;
    }
}
