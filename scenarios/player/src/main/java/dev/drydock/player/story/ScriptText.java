package dev.drydock.player.story;

import dev.drydock.scenario.text.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads scripts and stories, in which the first sign of a line says what it is; see {@code docs/stories.md}. The results in
 * scripts of tests are left out: they follow a command and begin with two spaces, {@code >} or {@code x}, or are the
 * violated laws at the end.
 */
final class ScriptText {
    private static final String TITLE = "title:";
    private static final String ABOUT = "about:";
    private static final String PLACE = "place:";
    private static final String REGRESSION = "regression:";
    private static final String SHOW = "show:";

    private final List<Chapter> chapters = new ArrayList<>();
    private String title = "";
    private String about = "";
    private String regression = "";
    private int place = Integer.MAX_VALUE;
    private int number;

    /** True until something else than results follows a command. */
    private boolean afterCommand;

    /** The paragraph of a heading that the next line may continue; otherwise lines continue a paragraph of the text. */
    private boolean inAbout;

    private String chapterTitle = "";
    private List<Passage> passages = new ArrayList<>();

    /** The line at which the goal of this chapter begins; 0 if it has none so far. */
    private int goalLine;

    /** The first comment after the goal; 0 if there is none. */
    private int strayLine;

    private List<String> text = new ArrayList<>();
    private List<Page> pages = new ArrayList<>();
    private GoalText goal;

    private List<String> say = new ArrayList<>();
    private boolean inParagraph;
    private QuestionText question;
    private String picture = "";
    private boolean apart;

    private ScriptText() {}

    static Lesson read(String content) {
        ScriptText script = new ScriptText();
        String plain = content.startsWith("\uFEFF") ? content.substring(1) : content;
        // In scripts of tests, indented lines are results; they have no expectations, goals or chapters.
        boolean isStory = plain.lines().anyMatch(line -> line.matches("[*!].*|\\s*\\$\\s*expect .*"));
        List<String> lines = plain.lines()
                .map(line -> isStory && line.strip().startsWith("$") ? line.strip() : line.stripTrailing())
                .toList();
        int closing = lines.size();
        while (closing > 0 && !lines.get(closing - 1).startsWith("$")) {
            closing--;
        }
        for (String line : lines) {
            // What was printed after a counterexample may have been saved with it.
            boolean printed = script.number >= closing && !script.regression.isEmpty() && !line.startsWith("#");
            script.add(printed ? "" : line);
        }
        script.endChapter();
        return new Lesson(script.title, script.about, script.place, script.regression, script.chapters);
    }

    private void add(String line) {
        number++;
        char first = line.isEmpty() ? ' ' : line.charAt(0);
        String rest = line.isEmpty() ? "" : line.substring(1).strip();
        boolean result = line.startsWith("  ") || line.startsWith("> ") || line.startsWith("x ");
        if (result && afterCommand) {
            return;
        }
        if (first == '|') {
            addToBody(line.substring(line.startsWith("| ") ? 2 : 1));
            return;
        }
        afterCommand = first == '$';
        if (afterCommand) {
            require(!rest.isEmpty(), "a command must follow $, such as $ start");
            require(
                    regression.isEmpty() || !rest.matches("scenario\\b.*"),
                    "a regression script must be about a group of nodes, not a scenario of services");
            endPassage(rest);
            return;
        }
        if (goalLine > 0 && "#?~".indexOf(first) >= 0) {
            strayLine = strayLine == 0 ? number : strayLine;
            if (first != '#') {
                throw strayText(number);
            }
            text.add(line);
            return;
        }
        require(
                regression.isEmpty() || "!*".indexOf(first) < 0,
                "a regression script must have neither goals nor chapters");
        switch (first) {
            case ' ' -> require(line.isBlank(), "a line must not begin with a space");
            case '#' -> comment(rest);
            case '?' -> ask(rest);
            case '+', '-' -> {
                require(question != null, "an answer (+ or -) must follow a question (?)");
                require(!rest.isEmpty(), "an answer must have words");
                question.answer(rest, first == '+');
            }
            case '=' -> {
                require(question != null && question.hasAnswers(), "a line with = must follow an answer to a question");
                question.explain(rest);
            }
            case '~' -> {
                require(rest.isEmpty(), "~ begins a new page of text, and must stand alone");
                endPage();
                apart = true;
            }
            case '!' -> addToGoal(rest);
            case '*' -> beginChapter(rest);
            default -> {
                if (isViolation(line)) {
                    return;
                }
                throw wrong(
                        "a line must begin with $ (a command), # (text), ? (a question), + or - (its right and wrong"
                                + " answers), = (an explanation), ! (a goal) or * (a chapter); this one begins with '"
                                + first
                                + "'");
            }
        }
        if (first != '#' || rest.isEmpty()) {
            inParagraph = false;
            inAbout = false;
        }
        text.add(line);
    }

    /** In scripts of tests, the violated laws follow the last command: {@code Log Matching: n1 and n2 ...}. */
    private boolean isViolation(String line) {
        return !passages.isEmpty() && line.matches("[A-Z][A-Za-z' -]+: .+");
    }

    private void addToBody(String line) {
        require(
                afterCommand && passages.getLast().verb().equals("scenario"),
                "lines with | hold a scenario, and must follow $ scenario");
        Passage last = passages.removeLast();
        List<String> body = new ArrayList<>(last.body());
        body.add(line);
        passages.add(new Passage(last.line(), last.text(), last.pages(), last.goal(), last.command(), body));
    }

    private void comment(String words) {
        boolean heading = passages.isEmpty() && chapters.isEmpty();
        if (question != null) {
            endPage();
        }
        if (words.startsWith(TITLE) && heading && title.isEmpty()) {
            title = words.substring(TITLE.length()).strip();
        } else if (words.startsWith(PLACE) && heading) {
            String given = words.substring(PLACE.length()).strip();
            require(
                    given.matches("[0-9]{1,4}"),
                    "the place of a story must be a whole number such as 3, not '" + given + "'");
            place = Integer.parseInt(given);
        } else if (words.startsWith(REGRESSION) && heading && regression.isEmpty()) {
            regression = words.substring(REGRESSION.length()).strip();
            require(!regression.isEmpty(), "an invariant must follow 'regression:', such as Log Matching");
            inAbout = false;
        } else if (words.startsWith(ABOUT) && heading && about.isEmpty()) {
            about = words.substring(ABOUT.length()).strip();
            inAbout = true;
        } else if (words.startsWith(SHOW)
                && isPicture(words.substring(SHOW.length()).strip())) {
            picture = words.substring(SHOW.length()).strip();
            inAbout = false;
        } else if (inAbout) {
            about = joined(about, words);
        } else if (inParagraph) {
            say.set(say.size() - 1, joined(say.getLast(), words));
        } else if (!words.isEmpty()) {
            say.add(words);
            inParagraph = true;
        }
    }

    /** Other words after {@code show:} are text, unless they are a misspelt picture. */
    private boolean isPicture(String word) {
        boolean known = Page.PICTURES.contains(word);
        require(
                known || Nearest.to(word, Page.PICTURES).isEmpty(),
                "there is no picture '" + word + "'" + Nearest.hint(word, Page.PICTURES));
        return known;
    }

    private void ask(String words) {
        require(!words.isEmpty(), "a question must follow ?");
        if (question != null && question.hasAnswers()) {
            endPage();
        }
        if (question == null) {
            question = new QuestionText(number);
        }
        question.ask(words);
    }

    private void addToGoal(String words) {
        if (goal == null) {
            require(
                    goalLine == 0,
                    "a chapter has one goal, here that of line " + goalLine + "; begin another, such as * Part two");
            require(!passages.isEmpty(), "a goal must follow the commands that open a group or a scenario");
            endPage();
            goal = new GoalText(number);
            goalLine = number;
        }
        goal.add(number, words);
    }

    /** What comes before the first chapter belongs to it, as long as it has no command. */
    private void beginChapter(String words) {
        require(!words.isEmpty(), "a title must follow *, such as * With the rule");
        if (!passages.isEmpty()) {
            endChapter();
        }
        require(chapterTitle.isEmpty(), "the chapter before this one, '" + chapterTitle + "', must have commands");
        chapterTitle = words;
    }

    private void endPage() {
        if (!say.isEmpty() || question != null || !picture.isEmpty()) {
            pages.add(new Page(say, Optional.ofNullable(question).map(QuestionText::question), picture, apart));
            apart = false;
        }
        say = new ArrayList<>();
        inParagraph = false;
        inAbout = false;
        question = null;
        picture = "";
    }

    private void endPassage(String command) {
        endPage();
        passages.add(
                new Passage(number, text, pages, Optional.ofNullable(goal).map(GoalText::goal), command, List.of()));
        text = new ArrayList<>();
        pages = new ArrayList<>();
        goal = null;
    }

    private void endChapter() {
        require(
                !passages.isEmpty() || chapterTitle.isEmpty(),
                "the chapter '" + chapterTitle + "' must have commands, such as $ group 3");
        endPassage("");
        // A student may comment on their commands. Without any, it is a teacher's text that would never be shown.
        if (strayLine > 0 && passages.getLast().goal().isPresent()) {
            throw strayText(strayLine);
        }
        chapters.add(new Chapter(chapterTitle, passages));
        passages = new ArrayList<>();
        chapterTitle = "";
        goalLine = 0;
        strayLine = 0;
    }

    private WrongLine strayText(int line) {
        return new WrongLine(
                line,
                "the goal of line " + goalLine
                        + " ends its chapter; text after it needs a new one, such as * Part two");
    }

    static String joined(String before, String words) {
        return before.isEmpty() || words.isEmpty() ? before + words : before + " " + words;
    }

    private void require(boolean right, String otherwise) {
        if (!right) {
            throw wrong(otherwise);
        }
    }

    private WrongLine wrong(String reason) {
        return new WrongLine(number, reason);
    }
}
