package dev.drydock.player.story;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A chapter that has been played to its end, and takes further commands. What a reader can stop at are its frames, counted
 * from 0: one after each event and each command that changes the picture.
 */
public interface Playable {

    /** The text of the chapter. */
    Story story();

    /** The number of the last frame. */
    int lastFrame();

    /** Returns the number that people see of a frame, as in "step 19"; it never falls. */
    int stepOf(int frame);

    /** Describes a frame as JSON. The key {@code kind} says which picture draws it. */
    Map<String, Object> picture(int frame);

    /**
     * Performs a command at a frame. All later frames are taken back, and so is the goal if it is set later.
     *
     * @throws dev.drydock.protocol.InputException if that is not possible, or the goal forbids it; nothing has changed then
     */
    void performAt(int frame, String command);

    /**
     * Takes the last command back.
     *
     * @throws dev.drydock.protocol.InputException if there is none, or none after the goal
     */
    void undo();

    /** Returns the chapter with all further commands; it opens again with the same frames. */
    String script();

    /** How far the student is; empty without a goal. */
    Optional<Attempt> attempt();

    /** The number of messages that wait at the last frame for a command to deliver them. */
    default int messagesInFlight() {
        return 0;
    }

    /** Lines that were accepted although they do nothing, each as a sentence that begins with its number. */
    default List<WrongLine> warnings() {
        return List.of();
    }
}
