package dev.drydock.player.homework;

import dev.drydock.player.story.Chapter;
import dev.drydock.player.story.Goal;
import dev.drydock.player.story.Lesson;
import java.util.Map;
import java.util.TreeMap;

/** Finds out which of the teacher's chapters a student's chapters are copies of. */
final class Copies {
    private Copies() {}

    /** Returns the copies by the numbers of their originals. Of several copies, the last with an answer counts. */
    static Map<Integer, Chapter> in(Lesson script, Lesson lesson) {
        Map<Integer, Chapter> copies = new TreeMap<>();
        for (Chapter copy : script.chapters()) {
            int original = 0;
            int best = 0;
            for (int number = 1; number <= lesson.chapters().size(); number++) {
                int likeness = likeness(script, copy, lesson, lesson.chapter(number));
                if (likeness > best || (likeness == best && copies.containsKey(original))) {
                    best = likeness;
                    original = number;
                }
            }
            if (best > 0 && (!copies.containsKey(original) || !copy.answer().isEmpty())) {
                copies.put(original, copy);
            }
        }
        return copies;
    }

    /** Returns 0 for unrelated chapters. Titles alone prove nothing if the script names another lesson. */
    private static int likeness(Lesson script, Chapter copy, Lesson lesson, Chapter original) {
        boolean title = copy.title().equals(original.title());
        boolean setUp = Answer.haveSameSetUp(copy, original);
        boolean task = original.goal().isPresent()
                && original.goal().map(Goal::task).equals(copy.goal().map(Goal::task));
        boolean named = script.title().isEmpty()
                ? !copy.title().isEmpty() || setUp
                : script.title().equals(lesson.title());
        boolean related = (title && named) || (task && (title || setUp));
        return related ? (title ? 4 : 0) + (task ? 2 : 0) + (setUp ? 1 : 0) : 0;
    }
}
