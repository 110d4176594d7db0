package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Grade;
import dev.drydock.course.grade.Grade.Mark;
import dev.drydock.course.grade.Method;
import dev.drydock.course.grade.Outcome;
import dev.drydock.record.CommandLineText;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.text.Visible;
import dev.drydock.scenario.text.YamlPrinter;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tells a student why a check has lost its points.
 *
 * @param isSent whether it is read on another machine, which has the student's folder but not the saved scripts
 */
public record Feedback(Grade grade, TextStyle style, boolean isSent) {
    /** The style of files and of other programs' pages. */
    public static final TextStyle PLAIN = new TextStyle(false, true, 80);

    private static final int FEWEST_LINES = 4;

    /** Returns the rule, what happened, and how to see it. */
    public String of(Mark mark) {
        Screen screen = new Screen(new TextStyle(style.colour(), style.unicode(), style.width()));
        add(screen, "", mark);
        return screen.render();
    }

    /** Adds the same below a heading. Of a story that does not fit, the last steps matter most. */
    void add(Screen screen, String heading, Mark mark) {
        Outcome outcome = mark.outcome();
        screen.add(Need.ESSENTIAL, heading + words("Rule: " + mark.check().rule()));
        addFirstLines(screen, words(verdict(outcome) + outcome.reason())).joined();
        addLastLines(screen, Need.MAIN, "", asFile(story(outcome)));
        addPrinted(screen, outcome);
        command(mark).ifPresent(command -> screen.add(Need.ESSENTIAL, way(mark, command)));
    }

    /** Returns why the submission was not built. */
    public String ofBuild() {
        Screen screen = new Screen(new TextStyle(style.colour(), style.unicode(), style.width()));
        addBuild(screen);
        return screen.render();
    }

    /** Returns the files that were graded, the build's warnings, and the files that were ignored. */
    String ofFiles() {
        List<String> ignored = grade.origin().ignored();
        return (grade.build().isPassed() ? words("Graded: " + grade.build().reason()) : "")
                + (ignored.isEmpty() ? "" : words("Ignored: " + String.join(", ", ignored)));
    }

    void addFiles(Screen screen) {
        if (!ofFiles().isEmpty()) {
            addFirstLines(screen, ofFiles());
        }
    }

    void addBuild(Screen screen) {
        addFiles(screen);
        addFirstLines(screen, words(grade.build().reason()));
        addPrinted(screen, grade.build());
    }

    private static Screen.Part addFirstLines(Screen screen, String text) {
        List<String> lines = text.lines().toList();
        return screen.add(Need.ESSENTIAL, text)
                .shortly(
                        FEWEST_LINES,
                        lines.size(),
                        count -> String.join("\n", lines.subList(0, count)) + (count < lines.size() ? "\n  ..." : ""));
    }

    private static void addPrinted(Screen screen, Outcome outcome) {
        addLastLines(screen, Need.EXTRA, "Your code printed:\n", quoted(outcome.printed()));
    }

    private static void addLastLines(Screen screen, Need need, String heading, String text) {
        if (!text.isBlank()) {
            List<String> lines = text.lines().toList();
            screen.add(need, heading + text)
                    .shortly(
                            FEWEST_LINES,
                            lines.size(),
                            count -> heading
                                    + (count < lines.size() ? "...\n" : "")
                                    + String.join("\n", lines.subList(lines.size() - count, lines.size())));
        }
    }

    private static String verdict(Outcome outcome) {
        return switch (outcome.status()) {
            case PASSED -> "Passed. ";
            case FAILED -> "Failed. ";
            case NOT_CHECKED -> "Not checked. ";
            case NOT_RUN -> "Not run. ";
        };
    }

    /** Unless a script is to be copied, its comments would only repeat the reason. */
    private String story(Outcome outcome) {
        return outcome.story()
                .lines()
                .filter(line -> isSent || !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
    }

    /** A script is not indented, because the player leaves out such lines if it is copied. */
    private static String asFile(String text) {
        return text.lines().map(Feedback::safe).collect(Collectors.joining("\n", "", "\n"));
    }

    private String way(Mark mark, String command) {
        if (!isSent) {
            return style.command("To see it happen:", command);
        } else if (mark.script().isEmpty()) {
            return style.command("To see it happen, run drydock grade in your folder, and then:", command);
        }
        Outcome outcome = mark.outcome();
        boolean isAbove = outcome.story().equals(outcome.script());
        return words("To see it happen, run drydock grade in your folder, save the "
                        + (isAbove ? "script above" : "scenario below") + " there as "
                        + mark.script().get().getFileName() + ", and run:")
                + Listing.command(command, style)
                + (isAbove ? "" : "\n" + asFile(sent(outcome.script())));
    }

    /** A scenario names the folder in which the program was graded, which the student does not have. */
    private String sent(String scenario) {
        return grade.program()
                .map(folder -> scenario.replace("folder: " + YamlPrinter.flow(folder.toString()), "folder: ."))
                .orElse(scenario);
    }

    /** Wraps each line, unless a blank marks it as a quotation. */
    String words(String text) {
        return text.lines()
                .map(line ->
                        line.startsWith(" ") ? " " + safe(line) : TextStyle.wrap(style.shown(line), style.width(), ""))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private static String quoted(String text) {
        return text.lines().map(line -> "  " + safe(line)).collect(Collectors.joining("\n", "", "\n"));
    }

    /** A tab counts as one column in the line that javac marks. */
    private static String safe(String line) {
        return Visible.of(line.replace('\t', ' '));
    }

    /** Returns the command that shows a failure; empty if there is nothing to open. */
    Optional<String> command(Mark mark) {
        Outcome outcome = mark.outcome();
        if (mark.script().isPresent()) {
            Path file = mark.script().get();
            return Optional.of(command("play", isSent ? file.getFileName() : file, outcome));
        } else if (mark.check().method() instanceof Method.Scenario scenario
                && List.of(Outcome.Status.FAILED, Outcome.Status.NOT_CHECKED).contains(outcome.status())) {
            Path file = isSent ? Path.of(scenario.file()) : grade.points().beside(scenario.file());
            return Optional.of(command("run", file, outcome));
        }
        return Optional.empty();
    }

    private String command(String verb, Path file, Outcome outcome) {
        return "drydock " + verb + " " + word(file) + outcome.options()
                + grade.plugin()
                        .map(classes -> " --plugin " + word(isSent ? Path.of("build", "classes") : classes))
                        .orElse("")
                + grade.program()
                        .map(folder ->
                                folder(file, isSent ? Path.of("") : folder, verb) + " " + ProgramProvider.CONSENT)
                        .orElse("");
    }

    /** A saved scenario names the folder in which the program was graded. The teacher's names the one above its own. */
    private String folder(Path file, Path program, String verb) {
        Path from = file.toAbsolutePath().normalize().getParent();
        String way = from.relativize(program.toAbsolutePath().normalize()).toString();
        return verb.equals("play") && !isSent
                ? ""
                : " --set " + CommandLineText.quoted("nodes.program.folder=" + (way.isEmpty() ? "." : way));
    }

    private static String word(Path file) {
        return CommandLineText.quoted(file.normalize().toString());
    }
}
