package dev.drydock.cli.play;

import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.WrongLine;
import java.util.List;
import java.util.Optional;

/** A dialogue about one chapter of a lesson. */
interface ChapterDialogue extends Dialogue {

    /**
     * Shows what has been opened; if no person types and no step is given, all of it.
     *
     * @param heading the lines that come first; empty for a description of what is open
     * @param step at which it opens; negative for the usual one
     * @throws dev.drydock.protocol.InputException if there is no such step; nothing has been shown then
     */
    void begin(String heading, int step);

    /** True if all of it has been shown, and its goal is reached. */
    boolean isOver();

    /** Returns the chapter with all further commands. */
    String script();

    /** How far the student is; empty without a goal. */
    Optional<Attempt> attempt();

    /** The lines of the script that do nothing. */
    List<WrongLine> warnings();

    /** Returns what can be written for a word of a usage, such as NODE. */
    List<String> values(String word);
}
