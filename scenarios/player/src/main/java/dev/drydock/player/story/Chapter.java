package dev.drydock.player.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A part of a script with a group or a scenario of its own.
 *
 * @param title may be empty
 * @param passages all commands with their text; the last one has the text after them, and no command
 */
public record Chapter(String title, List<Passage> passages) {
    public Chapter {
        passages = List.copyOf(passages);
    }

    /** The passages that have a command. */
    public List<Passage> commands() {
        return passages.subList(0, passages.size() - 1);
    }

    /** The goal with which it ends. */
    public Optional<Goal> goal() {
        return passages.stream().flatMap(passage -> passage.goal().stream()).findFirst();
    }

    /** The commands before the goal; all if there is none. */
    public List<Passage> setUp() {
        int count = 0;
        while (count < commands().size() && passages.get(count).goal().isEmpty()) {
            count++;
        }
        return passages.subList(0, count);
    }

    /** The student's commands, which follow the goal. */
    public List<Passage> answer() {
        return commands().subList(setUp().size(), commands().size());
    }

    /** Returns the chapter without the commands after its goal. */
    public Chapter unanswered() {
        if (answer().isEmpty()) {
            return this;
        }
        List<Passage> kept = new ArrayList<>(setUp());
        kept.add(answer().getFirst().before(""));
        return new Chapter(title, kept);
    }

    /** True if it opens a scenario of services instead of a group of nodes. */
    public boolean isOfServices() {
        return passages.getFirst().verb().equals("scenario");
    }
}
