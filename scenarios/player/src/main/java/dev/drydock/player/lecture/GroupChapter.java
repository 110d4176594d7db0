package dev.drydock.player.lecture;

import dev.drydock.player.own.Outlook;
import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.Story;
import dev.drydock.player.story.WrongLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A chapter about a group of nodes.
 *
 * @param counterexample the script of a regression as it was opened; empty for other chapters
 */
record GroupChapter(OwnPlay play, String counterexample) implements Playable {
    static GroupChapter of(OwnPlay play, boolean isRegression) {
        return new GroupChapter(play, isRegression ? play.script() : "");
    }

    /** Returns the messages that a counterexample leaves in flight; none once the reader has changed it. */
    private Set<Integer> idle() {
        return counterexample.isEmpty() || !counterexample.equals(play.script())
                ? Set.of()
                : play.frame(play.lastFrame()).messages().stream()
                        .map(Outlook.Flight::id)
                        .collect(Collectors.toSet());
    }

    @Override
    public Story story() {
        return play.story();
    }

    @Override
    public int lastFrame() {
        return play.lastFrame();
    }

    @Override
    public int stepOf(int frame) {
        return play.frame(frame).position();
    }

    @Override
    public Map<String, Object> picture(int frame) {
        return new GroupPicture<>(play, play.protocol(), frame, idle()).json();
    }

    @Override
    public void performAt(int frame, String command) {
        play.performAtFrame(frame, command);
    }

    @Override
    public void undo() {
        play.undo();
    }

    @Override
    public String script() {
        return play.script();
    }

    @Override
    public Optional<Attempt> attempt() {
        return play.attempt();
    }

    @Override
    public int messagesInFlight() {
        return play.frame(play.lastFrame()).messages().size();
    }

    @Override
    public List<WrongLine> warnings() {
        return play.warnings();
    }
}
