package dev.drydock.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drydock.cli.Done;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Follows the tutorial in the working folder. It is a process of its own because Java cannot change that folder, and one
 * for all commands because each new JVM would take seconds to warm up.
 */
final class TutorialReader {
    private TutorialReader() {}

    /** Takes the page, and a folder for what each command came to. */
    public static void main(String[] arguments) throws IOException {
        List<Tutorial.Step> steps = Tutorial.steps(Page.read(Path.of(arguments[0])));
        Path results = Path.of(arguments[1]);
        for (int i = 0; i < steps.size(); i++) {
            switch (steps.get(i)) {
                case Tutorial.Save save -> {
                    Path file = Path.of(save.file());
                    Files.writeString(file, (save.append() ? Files.readString(file) : "") + save.text());
                }
                case Tutorial.Command command -> {
                    System.setIn(new ByteArrayInputStream(
                            String.join("\n", command.typed()).getBytes(UTF_8)));
                    Done done = Done.drydock((Object[]) Page.words(command.arguments()));
                    Files.writeString(results.resolve(i + ".status"), Integer.toString(done.status()));
                    Files.writeString(results.resolve(i + ".out"), done.out());
                    Files.writeString(results.resolve(i + ".err"), done.err());
                }
            }
        }
    }

    /** Reads what the command of this step came to. */
    static Done result(Path results, int step) throws IOException {
        return new Done(
                Integer.parseInt(Files.readString(results.resolve(step + ".status"))),
                Files.readString(results.resolve(step + ".out")),
                Files.readString(results.resolve(step + ".err")));
    }
}
