package dev.drydock.player.own;

import dev.drydock.player.own.Story.Answer;
import dev.drydock.player.own.Story.Question;
import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads scripts and stories. {@code $} begins a command, {@code #} a line of text, {@code ?} a question, {@code +} and
 * {@code -} its right and wrong answers, and {@code =} what is told after them. The results in scripts of tests are left
 * out: they follow a command and begin with two spaces, {@code >} or {@code x}, or are the violated laws at the end.
 */
final class ScriptText {
    private static final String TITLE = "title:";
    private static final String ABOUT = "about:";
    private static final String PLACE = "place:";

    private final List<Passage> passages = new ArrayList<>();
    private String title = "";
    private String about = "";
    private int place = Integer.MAX_VALUE;
    private int number;

    /** True until something else than results follows a command. */
    private boolean afterCommand;

    /** The paragraph of a heading that the next line may continue; otherwise lines continue a paragraph of the text. */
    private boolean inAbout;

    private List<String> text = new ArrayList<>();
    private List<String> say = new ArrayList<>();
    private boolean inParagraph;
    private int asked;
    private String question = "";
    private List<Answer> answers = new ArrayList<>();
    private String then = "";

    private ScriptText() {}

    /**
     * Reads a text.
     *
     * @throws InputException if a line makes no sense; the message names it
     */
    static ScriptText read(String content) {
        ScriptText script = new ScriptText();
        String plain = content.startsWith("\uFEFF") ? content.substring(1) : content;
        plain.lines().map(String::stripTrailing).forEach(script::add);
        script.endPassage("");
        return script;
    }

    String title() {
        return title;
    }

    String about() {
        return about;
    }

    /** Place in lists of stories; those without one come last. */
    int place() {
        return place;
    }

    /** All commands with their text, and the text after the last one. */
    List<Passage> passages() {
        return passages;
    }

    private void add(String line) {
        number++;
        char first = line.isEmpty() ? ' ' : line.charAt(0);
        String rest = line.isEmpty() ? "" : line.substring(1).strip();
        boolean result = line.startsWith("  ") || line.startsWith("> ") || line.startsWith("x ");
        if (result && afterCommand) {
            return;
        }
        afterCommand = first == '$';
        if (afterCommand) {
            require(!rest.isEmpty(), "a command must follow $, such as $ start");
            endPassage(rest);
            return;
        }
        switch (first) {
            case ' ' -> require(line.isBlank(), "a line must not begin with a space");
            case '#' -> comment(rest);
            case '?' -> ask(rest);
            case '+', '-' -> answer(rest, first == '+');
            case '=' -> {
                require(!answers.isEmpty(), "a line with = must follow the answers to a question");
                then = joined(then, rest);
            }
            default -> {
                if (isViolation(line)) {
                    return;
                }
                throw wrong(
                        "a line must begin with $ (a command), # (text), ? (a question), + or - (its right and wrong"
                                + " answers) or = (what is told after them); this one begins with '" + first + "'");
            }
        }
        if (line.isBlank() || rest.isEmpty()) {
            inParagraph = false;
            inAbout = false;
        }
        text.add(line);
    }

    /** In scripts of tests, the violated laws follow the last command: {@code Log Matching: n1 and n2 ...}. */
    private boolean isViolation(String line) {
        return !passages.isEmpty() && line.matches("[A-Z][A-Za-z' -]+: .+");
    }

    private void comment(String words) {
        require(
                question.isEmpty(),
                "text must not come between a question (line " + asked + ") and the command that answers it");
        if (words.startsWith(TITLE) && passages.isEmpty() && title.isEmpty()) {
            title = words.substring(TITLE.length()).strip();
        } else if (words.startsWith(PLACE) && passages.isEmpty()) {
            place = number(words.substring(PLACE.length()).strip());
        } else if (words.startsWith(ABOUT) && passages.isEmpty() && about.isEmpty()) {
            about = words.substring(ABOUT.length()).strip();
            inAbout = true;
        } else if (inAbout) {
            about = joined(about, words);
        } else if (inParagraph) {
            say.set(say.size() - 1, joined(say.getLast(), words));
        } else if (!words.isEmpty()) {
            say.add(words);
            inParagraph = true;
        }
    }

    private void ask(String words) {
        require(!words.isEmpty(), "a question must follow ?");
        require(
                answers.isEmpty(),
                "a command must come between two questions, because each is answered by the next step");
        question = joined(question, words);
        asked = asked == 0 ? number : asked;
    }

    private void answer(String words, boolean right) {
        require(!question.isEmpty(), "an answer (+ or -) must follow a question (?)");
        require(then.isEmpty(), "all answers must come before the line with =");
        require(!words.isEmpty(), "an answer must have words");
        answers.add(new Answer(words, right));
    }

    private void endPassage(String command) {
        if (!question.isEmpty()) {
            boolean valid = answers.size() > 1 && answers.stream().anyMatch(Answer::right);
            if (!valid) {
                throw new InputException("line " + asked
                        + ": a question needs at least two answers, one of them right: + for right, - for wrong");
            }
        }
        passages.add(new Passage(
                number,
                text,
                say,
                question.isEmpty() ? Optional.empty() : Optional.of(new Question(question, answers, then)),
                command));
        text = new ArrayList<>();
        say = new ArrayList<>();
        inParagraph = false;
        inAbout = false;
        asked = 0;
        question = "";
        answers = new ArrayList<>();
        then = "";
    }

    private static String joined(String before, String words) {
        return before.isEmpty() || words.isEmpty() ? before + words : before + " " + words;
    }

    private void require(boolean right, String otherwise) {
        if (!right) {
            throw wrong(otherwise);
        }
    }

    private InputException wrong(String reason) {
        return new InputException("line " + number + ": " + reason);
    }

    private static int number(String words) {
        if (!words.matches("[0-9]{1,4}")) {
            throw new InputException("the place of a story must be a whole number such as 3, not '" + words + "'");
        }
        return Integer.parseInt(words);
    }
}
