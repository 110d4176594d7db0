package dev.drydock.player.lecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.player.homework.ChapterCheck;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Lesson;
import dev.drydock.player.story.Passage;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.Stories;
import dev.drydock.player.story.Story;
import dev.drydock.scenario.Protocols;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Every ready-made lesson plays, fits a projector, and has a solution to each of its goals that its text does not give away. */
class LessonsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final Path LIBRARY = Path.of("../library");
    private static final Path SOLUTIONS = Path.of("src/test/resources/solutions");

    @TestFactory
    @Tag("simulation")
    Stream<DynamicTest> everyLessonPlaysAndCanBeSolved() throws IOException {
        return Stories.in(LIBRARY).stream().map(entry -> DynamicTest.dynamicTest(entry.name(), () -> check(entry)));
    }

    /** In links and commands, a lesson with the name of a scenario would hide it, or be hidden by it. */
    @Test
    void theCourseHasItsOwnNamesAndIsInTheManual() throws IOException {
        List<Stories.Entry> course = Stories.in(LIBRARY);
        assertThat(course.stream().map(Stories.Entry::place))
                .hasSizeGreaterThanOrEqualTo(17)
                .isEqualTo(IntStream.rangeClosed(1, course.size()).boxed().toList());
        String manual = Files.readString(Path.of("../../docs/teaching.md"));
        try (Stream<Path> files = Files.walk(LIBRARY)) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).toList();
            for (Stories.Entry entry : course) {
                assertThat(names).doesNotContain(entry.name() + ".yaml");
                assertThat(manual).contains("| " + entry.place() + " | `" + entry.name() + "` |");
            }
        }
    }

    private static void check(Stories.Entry entry) throws IOException {
        Lesson lesson = Lesson.read(entry.text());
        assertThat(ChapterCheck.of(PROTOCOLS, lesson, name -> null))
                .flatMap(ChapterCheck::warnings)
                .isEmpty();
        assertThat(lesson.title()).isNotEmpty();
        assertThat(lesson.about()).isNotEmpty();
        assertThat(lesson.chapters()).anyMatch(chapter -> chapter.goal().isPresent());
        List<Story.Part> parts = new ArrayList<>();
        for (int number = 1; number <= lesson.chapters().size(); number++) {
            Chapter chapter = lesson.chapter(number);
            assertThat(chapter.commands()).extracting(Passage::verb).contains("expect");
            assertThat(chapter.answer()).isEmpty();
            Playable play = Chapters.play(PROTOCOLS, lesson, chapter, name -> null);
            IntStream.rangeClosed(0, play.lastFrame()).forEach(play::picture);
            parts.addAll(play.story().parts());
            if (chapter.goal().isPresent()) {
                solve(play, SOLUTIONS.resolve(entry.name() + "-" + number + ".txt"));
            }
        }
        assertThat(parts).anyMatch(part -> part.question().isPresent());
        for (Story.Part part : parts) {
            String asked = part.question().map(Story.Question::text).orElse("");
            assertThat(String.join(" ", part.say()) + asked).hasSizeLessThanOrEqualTo(340);
            part.question()
                    .ifPresent(question -> assertThat(question.answers())
                            .allSatisfy(answer -> assertThat(answer.why()).hasSizeBetween(1, 200)));
        }
    }

    private static void solve(Playable play, Path solution) throws IOException {
        assertThat(play.attempt().orElseThrow().goal().hints()).isNotEmpty();
        for (String line : Files.readAllLines(solution)) {
            if (line.startsWith("$ ")) {
                assertThat(play.attempt().orElseThrow().isReached())
                        .as("%s before %s", solution, line)
                        .isFalse();
                play.performAt(play.lastFrame(), line.substring(2));
            }
        }
        Attempt attempt = play.attempt().orElseThrow();
        assertThat(attempt.isReached())
                .as("%s: %s", solution, attempt.missing())
                .isTrue();
    }
}
