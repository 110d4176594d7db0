package dev.drydock.player.lecture;

import dev.drydock.player.own.OwnPlay;
import dev.drydock.player.story.Attempt;
import dev.drydock.player.story.Playable;
import dev.drydock.player.story.Story;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A chapter about a group of nodes. */
record GroupChapter(OwnPlay play) implements Playable {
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
        return new GroupPicture<>(play, play.protocol(), frame).json();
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
    public List<String> warnings() {
        return play.warnings();
    }
}
