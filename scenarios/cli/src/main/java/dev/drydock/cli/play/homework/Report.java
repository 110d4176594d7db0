package dev.drydock.cli.play.homework;

import dev.drydock.cli.junit.TestSuite;
import dev.drydock.report.text.TextStyle;
import java.util.List;

/** The result of {@code --check} in each of its forms. */
interface Report {

    /** True if the exit status is 0. */
    boolean isGood();

    /** Returns the text for a terminal; the first line is the answer. */
    String text(TextStyle style);

    /** Returns the record that {@code --json} prints. */
    Record json();

    TestSuite tests();

    /** Returns the rows of the CSV file, headings first. */
    List<List<String>> rows();

    /** Returns words that are wrapped beside what begins their first line. */
    static String beside(String start, String words, TextStyle style) {
        int indent = start.codePointCount(0, start.length());
        return start + TextStyle.wrap(style.shown(words), style.width() - indent, " ".repeat(indent)) + "\n";
    }
}
