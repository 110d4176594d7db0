package dev.drydock.cli.play.homework;

import dev.drydock.cli.junit.TestSuite;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import java.util.List;

/** The result of {@code --check} in each of its forms. */
interface Report {

    /** True if the exit status is 0. */
    boolean isGood();

    /** Returns the text for a terminal; the answer is first, and on a short screen last. */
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

    /** Adds the files that were not checked. */
    static void leftOut(Screen screen, List<Submissions.LeftOut> files) {
        Listing.of(
                screen,
                Need.MAIN,
                "Left out:\n",
                files.stream()
                        .map(each -> beside("  ", each.name() + ": " + each.reason(), screen.style()))
                        .toList());
    }

    /** Adds a command below its purpose; a terminal breaks it so that it can still be pasted. */
    static void command(Screen screen, String purpose, String command) {
        TextStyle style = screen.style();
        screen.add(Need.MAIN, purpose + "\n  " + style.shown(command)).shortly(style.command(purpose, command));
    }
}
