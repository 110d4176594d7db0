package dev.drydock.player.story;

import dev.drydock.player.story.Story.Answer;
import dev.drydock.player.story.Story.Question;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a question with its answers. Lines with {@code =} explain the answer before them; if they only follow the last
 * answer, they explain all.
 */
final class QuestionText {
    private final int line;
    private final List<Answer> answers = new ArrayList<>();
    private String text = "";

    QuestionText(int line) {
        this.line = line;
    }

    boolean hasAnswers() {
        return !answers.isEmpty();
    }

    void ask(String words) {
        text = ScriptText.joined(text, words);
    }

    void answer(String words, boolean right) {
        answers.add(new Answer(words, right, ""));
    }

    void explain(String words) {
        Answer last = answers.removeLast();
        answers.add(new Answer(last.text(), last.right(), ScriptText.joined(last.why(), words)));
    }

    Question question() {
        List<Answer> right = answers.stream().filter(Answer::right).toList();
        if (answers.size() < 2 || right.isEmpty()) {
            throw new WrongLine(
                    line, "a question needs at least two answers, one of them right: + for right, - for wrong");
        }
        if (answers.subList(0, answers.size() - 1).stream()
                .anyMatch(answer -> !answer.why().isEmpty())) {
            return new Question(text, answers, right.getFirst().why());
        }
        List<Answer> plain = answers.stream()
                .map(answer -> new Answer(answer.text(), answer.right(), ""))
                .toList();
        return new Question(text, plain, answers.getLast().why());
    }
}
