package dev.drydock.record;

import dev.drydock.protocol.text.ThrowSite;
import java.util.List;
import java.util.Optional;

/**
 * A failed trial, reduced to a few steps. A run stores it as a {@link Section}, which earlier versions can show too.
 *
 * @param summary what the story shows and how it was found; if there are no steps, why there is no story
 * @param violation the law that the last step breaks, a colon, and how
 * @param minimal true if no step can be left out
 * @param claim says that in a sentence
 * @param script the text of a file that {@code drydock play} opens: commands, or a scenario
 */
public record ShortStory(
        String summary, List<Step> steps, String violation, boolean minimal, String claim, String script) {
    /** The name of its section. */
    public static final String SECTION = "short-story";

    private static final String MINIMAL = "The shortest story";
    private static final String SHORTENED = "A shortened story";
    private static final int BLOCKS = 5;

    /** Begins a script that is a scenario file. The rest of the line has the options that play it. */
    public static final String SCENARIO_MARK = "# A short story by Drydock. Play it with";

    /** A command of the script, and what it did. */
    public record Step(String command, String text) {}

    public ShortStory {
        steps = List.copyOf(steps);
    }

    /** Returns the reason why a failure has no story. */
    public static ShortStory none(String why) {
        return new ShortStory("No counterexample is shown because " + why + ".", List.of(), "", false, "", "");
    }

    /** Returns the story of a run; empty if none was looked for. */
    public static Optional<ShortStory> of(RunRecord run) {
        return run.sections().stream().flatMap(section -> of(section).stream()).findFirst();
    }

    /** Returns the story in a section; empty for any other section. */
    public static Optional<ShortStory> of(Section section) {
        List<Block> blocks = section.blocks();
        if (!section.name().equals(SECTION) || blocks.isEmpty() || !(blocks.get(0) instanceof Block.Sentence first)) {
            return Optional.empty();
        }
        if (blocks.size() >= BLOCKS
                && blocks.get(1) instanceof Block.Table table
                && blocks.get(2) instanceof Block.Sentence violation
                && blocks.get(3) instanceof Block.Note claim
                && blocks.get(4) instanceof Block.Code script) {
            List<Step> steps = table.rows().stream()
                    .map(row -> new Step(row.getFirst().text(), row.getLast().text()))
                    .toList();
            return Optional.of(new ShortStory(
                    first.text(),
                    steps,
                    violation.text(),
                    section.title().equals(MINIMAL),
                    claim.text(),
                    script.text()));
        }
        return Optional.of(new ShortStory(first.text(), List.of(), "", false, "", ""));
    }

    /** Whether there is a story, and not only the reason why there is none. */
    public boolean isTold() {
        return !steps.isEmpty();
    }

    /** Returns true if its last step throws an exception. */
    public boolean isThrown() {
        return ThrowSite.namesException(violation.split(":", 2)[0]);
    }

    /** Returns true if its script is a scenario file, as that of guests is, and no list of commands. */
    public boolean isScenario() {
        return script.startsWith(SCENARIO_MARK);
    }

    /** Returns the options that open it at the right moment, each after a space. */
    public String playOptions() {
        String options = isScenario()
                ? script.substring(SCENARIO_MARK.length(), Math.max(SCENARIO_MARK.length(), script.indexOf('\n')))
                : "";
        // A stored run may come from anywhere, and users paste the command.
        return options.matches(" --trial \\d+ --at [0-9.]+s") ? options : "";
    }

    /** Returns it with a further sentence in its summary. */
    public ShortStory withRemark(String sentence) {
        return new ShortStory(summary + " " + sentence, steps, violation, minimal, claim, script);
    }

    /** Returns the form in which a run stores it. */
    public Section section() {
        Block table = new Block.Table(
                List.of(Column.text("Command"), Column.text("What happens")),
                steps.stream()
                        .map(step -> List.of(Cell.of(step.command()), Cell.of(step.text())))
                        .toList());
        Block first = new Block.Sentence(summary);
        List<Block> blocks = isTold()
                ? List.of(first, table, new Block.Sentence(violation), new Block.Note(claim), new Block.Code(script))
                : List.of(first);
        return new Section(SECTION, minimal ? MINIMAL : SHORTENED, 0, blocks);
    }
}
