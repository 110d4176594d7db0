package dev.drydock.player.story;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.check.schedule.Dice;
import dev.drydock.player.story.Story.Answer;
import dev.drydock.player.story.Story.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonTest {
    private static final String TEXT = """
            # title: Two parts
            * First
            $ group 3
            # show: logs
            # One page.
            ~
            # Another.
            ? Which?
            - This.
            = No,
            = never.
            + That.
            = Yes.
            ? And now?
            + This.
            - That.
            = For both.
            $ start
            ! Elect
            ! n2.
            ! goal: n2 leader
            ! hint: Let it
            ! wait.
            ! hint: Deliver.
            # A student's remark.
            $ timeout n2 election

            * Second
            $ scenario
            | services:
            |   api: {}
            # show: me the way
            """;

    private static String written(Lesson lesson) {
        return lesson.chapters().stream()
                .map(chapter -> Passage.script(chapter.passages()))
                .collect(Collectors.joining());
    }

    @Test
    void chaptersHaveTheirOwnCommandsAndGoals() {
        Lesson lesson = Lesson.read(TEXT);
        assertThat(lesson.chapters()).extracting(Chapter::title).containsExactly("First", "Second");
        Chapter first = lesson.chapter(1);
        assertThat(first.setUp()).extracting(Passage::command).containsExactly("group 3", "start");
        assertThat(first.answer()).extracting(Passage::command).containsExactly("timeout n2 election");
        assertThat(first.goal().orElseThrow().task()).isEqualTo("Elect n2.");
        assertThat(first.goal().orElseThrow().hints()).containsExactly("Let it wait.", "Deliver.");
        assertThat(lesson.chapter(2).passages().getFirst().body()).containsExactly("services:", "  api: {}");
        assertThat(lesson.chapter(2).passages().getLast().pages().getFirst().say())
                .containsExactly("show: me the way");
        assertThat(written(lesson)).isEqualTo(TEXT);
        assertThatThrownBy(() -> lesson.chapter(3)).hasMessage("the chapter must be 1 to 2, not 3");
    }

    @Test
    void anExplanationBelongsToItsAnswerUnlessItIsTheOnlyOneAndLast() {
        List<Page> pages = Lesson.read(TEXT).chapter(1).passages().get(1).pages();
        assertThat(pages).hasSize(3);
        assertThat(pages.getFirst().picture()).isEqualTo("logs");
        assertThat(pages.get(1).question())
                .contains(new Question(
                        "Which?",
                        List.of(new Answer("This.", false, "No, never."), new Answer("That.", true, "Yes.")),
                        "Yes."));
        assertThat(pages.get(2).question())
                .contains(new Question(
                        "And now?",
                        List.of(new Answer("This.", true, ""), new Answer("That.", false, "")),
                        "For both."));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
            # show: log                           ; line 2: there is no picture 'log'
            ! Do it./! gaol: n1 up                ; line 3: a goal has no key 'gaol'
            ! Do it./! goal: n1 up/# More.        ; line 4: the goal of line 2 ends its chapter
            ! A./! goal: n1 up/$ start/! B.       ; line 5: a chapter has one goal
            ! goal: n1 up/! Do it.                ; line 3: the task must come first
            * A/* B                               ; line 3: the chapter before this one, 'A', must have commands
            * A                                   ; line 2: the chapter 'A' must have commands
            | a: b                                ; line 2: lines with | hold a scenario
            ~ next                                ; line 2: ~ begins a new page
            """)
    void aWrongLineIsRefusedWithItsNumber(String lines, String problem) {
        assertThatThrownBy(() -> Lesson.read("$ group 3\n" + lines.replace('/', '\n')))
                .isInstanceOf(WrongLine.class)
                .hasMessageStartingWith(problem);
    }

    @Test
    void shuffledLinesAreRefusedOrKeptWhole() {
        Dice dice = new Dice(1);
        int kept = 0;
        for (int round = 0; round < 2_000; round++) {
            List<String> lines = new ArrayList<>(TEXT.lines().toList());
            String moved = lines.remove(dice.below(lines.size()));
            lines.add(dice.below(lines.size() + 1), moved);
            String text = String.join("\n", lines) + "\n";
            try {
                assertThat(written(Lesson.read(text))).isEqualTo(text);
                kept++;
            } catch (WrongLine wrong) {
                assertThat(wrong.line()).isBetween(1, lines.size());
            }
        }
        assertThat(kept).isGreaterThan(200);
    }
}
