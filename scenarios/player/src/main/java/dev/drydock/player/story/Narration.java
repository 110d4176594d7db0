package dev.drydock.player.story;

import dev.drydock.player.story.Story.Part;
import java.util.ArrayList;
import java.util.List;

/** Collects the parts of a story, as its commands are played. */
public final class Narration {
    private final List<Part> parts = new ArrayList<>();
    private String picture = "";

    /** Adds the text before a command. Texts of one frame become one part, up to a question. */
    public void add(Passage passage, int position, int frame) {
        for (Page page : passage.pages()) {
            picture = page.picture().isEmpty() ? picture : page.picture();
            if (!page.hasText()) {
                continue;
            }
            List<String> say = new ArrayList<>();
            if (!page.apart()
                    && !parts.isEmpty()
                    && parts.getLast().frame() == frame
                    && parts.getLast().question().isEmpty()) {
                say.addAll(parts.removeLast().say());
            }
            say.addAll(page.say());
            parts.add(new Part(position, frame, say, page.question(), picture));
        }
    }

    /** Returns all that was added. */
    public Story story(Lesson lesson) {
        return new Story(lesson.title(), lesson.about(), parts);
    }
}
