package dev.drydock.cli.play;

import dev.drydock.check.schedule.Breach;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Regression;
import dev.drydock.player.story.Story;
import dev.drydock.player.story.Story.Answer;
import dev.drydock.player.story.Story.Part;
import dev.drydock.player.story.Story.Question;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Shows a story page by page, and asks its questions. */
final class StoryText {
    private final List<Part> pages = new ArrayList<>();
    private final Screen screen;

    /** The page that is open; -1 between pages. */
    private int page = -1;

    /** Null unless a question is open. */
    private Question asked;

    /** Shows nothing. */
    StoryText(Screen screen) {
        this.screen = screen;
    }

    /** The story stops at its goal, if need be on a page without text. */
    StoryText(Story story, Optional<Attempt> attempt, Screen screen) {
        this(screen);
        pages.addAll(story.parts());
        attempt.map(Attempt::from)
                .filter(from -> pages.isEmpty()
                        || pages.getLast().frame() != from
                        || pages.getLast().question().isPresent())
                .ifPresent(from -> pages.add(new Part(0, from, List.of(), Optional.empty(), "")));
    }

    /** If one of the last steps shows the failure of a regression script, keeps the last page from saying it twice more. */
    void leaveFailureTo(int lastStep, Regression verdict) {
        Optional<Regression.Broken> broken = verdict.broken();
        if (broken.isEmpty() || lastStep - broken.get().step() >= CourseText.MOST_STEPS) {
            return;
        }
        String skipped = verdict.skips().isEmpty()
                ? ""
                : " Skipped as no longer possible: "
                        + CountText.of(verdict.skips().size(), "command") + ".";
        String brief = verdict.outcome().sentence() + " " + broken.get().brief() + "." + skipped;
        Part last = pages.removeLast();
        List<String> say = last.say().stream()
                .filter(paragraph -> !paragraph.startsWith(new Breach(verdict.law(), "").text()))
                .map(paragraph -> paragraph.equals(verdict.text()) ? brief : paragraph)
                .toList();
        pages.add(new Part(last.position(), last.frame(), say, last.question(), last.picture()));
    }

    boolean isEmpty() {
        return pages.isEmpty();
    }

    /** True if a page is open. */
    boolean isOpen() {
        return page >= 0;
    }

    /** True if a page follows the open one, or else a frame. */
    boolean hasNext(int frame) {
        return next(frame) < pages.size();
    }

    private int next(int frame) {
        return isOpen()
                ? page + 1
                : (int) pages.stream().filter(part -> part.frame() <= frame).count();
    }

    /** Returns the frame of the next page. */
    int nextFrame(int frame) {
        return pages.get(next(frame)).frame();
    }

    /** Opens the next page, and returns its frame. */
    int turn(int frame) {
        open(next(frame));
        return pages.get(page).frame();
    }

    /** Opens the first page of a frame, if it has one. */
    void find(int frame) {
        open(pages.stream().map(Part::frame).toList().indexOf(frame));
    }

    private void open(int number) {
        page = number;
        asked = isOpen() ? pages.get(page).question().orElse(null) : null;
    }

    /** Returns the open page with its question; empty between pages. */
    String text() {
        StringBuilder text = new StringBuilder();
        if (isOpen()) {
            pages.get(page).say().forEach(each -> text.append('\n').append(screen.wrapped(each)));
        }
        if (asks()) {
            text.append('\n').append(screen.bold(asked.text()));
            int number = 0;
            for (Answer answer : asked.answers()) {
                text.append(screen.wrapped("  " + ++number + "  ", answer.text()));
            }
        }
        return text.toString();
    }

    boolean asks() {
        return asked != null;
    }

    /**
     * Closes the question, and returns what follows an answer. After a wrong one, that includes the right one.
     *
     * @throws InputException if there is no answer with this number, counted from 1
     */
    String answer(int number) {
        if (number < 1 || number > asked.answers().size()) {
            throw new InputException(
                    "the answer must be between 1 and " + asked.answers().size());
        }
        Answer given = asked.answers().get(number - 1);
        if (!given.right()) {
            return screen.wrapped("Not quite. " + given.why()) + solution();
        }
        String text = screen.wrapped("Right. " + why(given));
        asked = null;
        return text;
    }

    private String why(Answer answer) {
        return answer.why().isEmpty() ? asked.then() : answer.why();
    }

    /** Closes the question, and returns its right answers; empty if none is open. */
    String solution() {
        return solution(false);
    }

    /** Like {@link #solution()}, with the explanations of the wrong answers. */
    String wholeSolution() {
        return solution(true);
    }

    private String solution(boolean whole) {
        if (!asks()) {
            return "";
        }
        StringBuilder right = new StringBuilder();
        StringBuilder wrong = new StringBuilder();
        int number = 0;
        for (Answer answer : asked.answers()) {
            number++;
            if (answer.right()) {
                right.append(
                        screen.wrapped("Answer " + number + ". " + (right.isEmpty() ? why(answer) : answer.why())));
            } else if (whole && !answer.why().isEmpty()) {
                wrong.append(screen.wrapped("Not " + number + ". " + answer.why()));
            }
        }
        asked = null;
        return right.append(wrong).toString();
    }
}
