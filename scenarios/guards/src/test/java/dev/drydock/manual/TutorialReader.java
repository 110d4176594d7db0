package dev.drydock.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.Done;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Follows a tutorial in the working folder. It is a process of its own because Java cannot change that folder, and one
 * for all commands because each new JVM would take seconds to warm up.
 */
final class TutorialReader {
    private TutorialReader() {}

    /** Takes the page, a folder for what each command came to, and whether to use a terminal of 80 by 24. */
    public static void main(String[] arguments) throws IOException, ClassNotFoundException {
        List<Tutorial.Step> steps = Tutorial.steps(Page.read(Path.of(arguments[0])));
        Path results = Path.of(arguments[1]);
        boolean inTerminal = Boolean.parseBoolean(arguments[2]);
        String project = "";
        boolean edited = false;
        for (int i = 0; i < steps.size(); i++) {
            switch (steps.get(i)) {
                case Tutorial.Save save -> {
                    Path file = Path.of(save.file());
                    Files.writeString(file, (save.append() ? Files.readString(file) : "") + save.text());
                }
                case Tutorial.Edit edit -> {
                    String text = Files.readString(Path.of(edit.file()));
                    assertThat(text).containsOnlyOnce(edit.before());
                    Files.writeString(Path.of(edit.file()), text.replace(edit.before(), edit.after()));
                    edited = true;
                }
                case Tutorial.Enter enter -> {
                    project = enter.folder();
                    enter(Path.of(project));
                }
                case Tutorial.Command command -> {
                    System.setIn(new ByteArrayInputStream(
                            String.join("\n", command.typed()).getBytes(UTF_8)));
                    Object[] words = Page.words(command.arguments());
                    Done done = command.builds()
                            ? build(command, project, edited)
                            : inTerminal ? Done.inTerminal(80, 24, words) : Done.drydock(words);
                    Files.writeString(results.resolve(i + ".status"), Integer.toString(done.status()));
                    Files.writeString(results.resolve(i + ".out"), done.out());
                    Files.writeString(results.resolve(i + ".err"), done.err());
                }
            }
        }
    }

    /** Brings the files of a folder into the working folder, which has the effect of {@code cd}. */
    private static void enter(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.move(file, file.getFileName());
            }
        }
        Files.delete(folder);
    }

    /** The tests of a project that is not edited yet are left to {@code NewProjectTest}. */
    private static Done build(Tutorial.Command command, String project, boolean edited)
            throws IOException, ClassNotFoundException {
        assertThat(command.arguments()).isEqualTo("mvn package");
        ProjectBuild build = new ProjectBuild(Path.of("").toAbsolutePath());
        List<String> failures = edited ? build.test().failures() : List.of();
        if (failures.isEmpty()) {
            build.writeJar(Path.of("target", project + ".jar"));
        }
        return new Done(failures.isEmpty() ? 0 : 1, String.join("\n", failures), "");
    }

    /** Reads what the command of this step came to. */
    static Done result(Path results, int step) throws IOException {
        return new Done(
                Integer.parseInt(Files.readString(results.resolve(step + ".status"))),
                Files.readString(results.resolve(step + ".out")),
                Files.readString(results.resolve(step + ".err")));
    }
}
