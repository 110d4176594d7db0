package dev.drydock.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.drydock.cli.Done;
import dev.drydock.report.text.TextStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reader who follows a tutorial sees what it shows. {@link Tutorial} has the conventions of the page. */
class TutorialTest {
    private static final Path PAGE = Page.DOCS.resolve("tutorial.md");

    /** Only ends a process that hangs. */
    private static final int MINUTES = 10;

    @ParameterizedTest
    @CsvSource({"tutorial.md, true", "first-protocol.md, false"})
    @Tag("process")
    void commandsPrintWhatThePageShows(String name, boolean inTerminal, @TempDir Path folder, @TempDir Path results)
            throws Exception {
        Path page = Page.DOCS.resolve(name);
        follow(page, inTerminal, folder, results);

        List<Tutorial.Step> steps = Tutorial.steps(Page.read(page));
        SoftAssertions softly = new SoftAssertions();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i) instanceof Tutorial.Command command) {
                Done done = TutorialReader.result(results, i);
                String what = (command.builds() ? "" : "drydock ") + command.arguments() + " printed:\n" + done.out()
                        + done.err();
                softly.assertThat(done.status()).as("%s", what).isEqualTo(command.status());
                softly.assertThat(shows(command.shown(), done.out().lines().toList()))
                        .withFailMessage("%s%nbut the tutorial shows:%n%s", what, String.join("\n", command.shown()))
                        .isTrue();
                if (inTerminal) {
                    softly.assertThat(new TextStyle(false, true, 80).rows(done.out()))
                            .as("%s", what)
                            .isLessThan(24);
                }
            }
        }
        softly.assertAll();
    }

    private static void follow(Path page, boolean inTerminal, Path folder, Path results)
            throws IOException, InterruptedException {
        Path log = results.resolve("log");
        Process reader = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TutorialReader.class.getName(),
                        page.toAbsolutePath().toString(),
                        results.toString(),
                        Boolean.toString(inTerminal))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(reader.waitFor(MINUTES, TimeUnit.MINUTES)).isTrue();
            assertThat(reader.exitValue()).as("%s", Files.readString(log)).isZero();
        } finally {
            reader.destroyForcibly();
        }
    }

    /** Returns true if the shown lines are the printed ones, apart from those that are marked as left out. */
    private static boolean shows(List<String> shown, List<String> printed) {
        if (shown.isEmpty()) {
            return printed.isEmpty();
        }
        List<String> rest = shown.subList(1, shown.size());
        if (shown.getFirst().equals(Tutorial.LEFT_OUT)) {
            for (int skipped = 0; skipped <= printed.size(); skipped++) {
                if (shows(rest, printed.subList(skipped, printed.size()))) {
                    return true;
                }
            }
            return false;
        }
        return !printed.isEmpty()
                && shown.getFirst().equals(printed.getFirst())
                && shows(rest, printed.subList(1, printed.size()));
    }

    @Test
    void linesAreLeftOutOnlyWhereThePageSaysSo() {
        List<String> printed = List.of("a", "b", "a", "c");

        assertThat(shows(List.of("...", "a", "c"), printed)).isTrue();
        assertThat(shows(List.of("a", "...", "c", "..."), printed)).isTrue();
        assertThat(shows(List.of("a", "b"), printed)).isFalse();
        assertThat(shows(List.of("b", "..."), printed)).isFalse();
        assertThat(shows(List.of("...", "b", "c"), printed)).isFalse();
        assertThat(shows(List.of("...", "c", "...", "b", "..."), printed)).isFalse();
    }

    @Test
    void noBlockGoesUnchecked() throws IOException {
        assertThat(Tutorial.steps(Page.read(PAGE))).hasAtLeastOneElementOfType(Tutorial.Command.class);

        for (String block : List.of("sh\ndrydock run a.yaml", "sh\nls", "diff\n+line", "yaml\nseed: 1", "\noutput")) {
            Page page = new Page(PAGE, "\n## 1. Begin\n```" + block + "\n```\n");
            assertThatIllegalArgumentException().as(block).isThrownBy(() -> Tutorial.steps(page));
        }
    }
}
