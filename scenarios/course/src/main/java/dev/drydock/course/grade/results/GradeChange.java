package dev.drydock.course.grade.results;

import dev.drydock.course.grade.Grade;
import dev.drydock.protocol.text.CountText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Says under {@code --watch} which points and checks were gained or lost since the last grading. */
public final class GradeChange {
    private static final int MOST_NAMED = 3;

    /** The last grade of each submission that was built, so that a typing error in between does not hide a gain. */
    private final Map<String, Grade> last = new LinkedHashMap<>();

    /**
     * Returns the lines that compare these grades with the last ones, and keeps them for the next time.
     *
     * @param isClass whether to name the submissions, and to leave out those without a change
     */
    public List<String> next(List<Grade> grades, boolean isClass) {
        List<String> lines = new ArrayList<>();
        boolean hasCompared = false;
        last.keySet().retainAll(grades.stream().map(Grade::name).toList());
        for (Grade now : grades) {
            Grade before = now.build().isPassed() ? last.put(now.name(), now) : last.get(now.name());
            if (before == null) {
                continue;
            }
            hasCompared = true;
            String head = isClass ? now.name() + ": " : "Since the last grading: ";
            if (!now.build().isPassed()) {
                lines.add(head + "it no longer builds; it had " + before.total().text() + " points.");
                continue;
            }
            List<String> checks = checks(before, now);
            if (!before.total().text().equals(now.total().text())) {
                lines.add(head + "was " + before.total().text() + " points, now "
                        + now.total().text() + ".");
            } else if (!isClass || !checks.isEmpty()) {
                lines.add(head + "still " + now.total().text() + " points"
                        + (checks.isEmpty() ? ", from the same checks." : "."));
            }
            lines.addAll(checks);
        }
        if (isClass && hasCompared) {
            lines.addFirst("Since the last grading:" + (lines.isEmpty() ? " no check changed its result." : ""));
        }
        return lines;
    }

    /** Checks are matched by their names, because an edit of the rubric can shift their numbers. */
    private static List<String> checks(Grade before, Grade now) {
        List<String> lines = new ArrayList<>();
        add(lines, "gained", now, mark -> mark.outcome().isPassed() && has(before, mark) && !passes(before, mark));
        add(lines, "lost", now, mark -> !mark.outcome().isPassed() && passes(before, mark));
        add(lines, "new", now, mark -> !has(before, mark));
        add(lines, "removed", before, mark -> !has(now, mark));
        return lines;
    }

    private static boolean has(Grade grade, Grade.Mark mark) {
        return grade.marks().stream().anyMatch(other -> isSame(mark, other));
    }

    private static boolean passes(Grade grade, Grade.Mark mark) {
        return grade.marks().stream()
                .anyMatch(other -> isSame(mark, other) && other.outcome().isPassed());
    }

    private static boolean isSame(Grade.Mark one, Grade.Mark other) {
        return one.check().name().equals(other.check().name());
    }

    private static void add(List<String> lines, String label, Grade grade, Predicate<Grade.Mark> wanted) {
        List<String> names = grade.marks().stream()
                .filter(wanted)
                .map(mark -> mark.check().label())
                .toList();
        if (names.size() > MOST_NAMED) {
            lines.add("  " + label + ": " + String.join(", ", names.subList(0, MOST_NAMED)) + " and "
                    + CountText.of(names.size() - MOST_NAMED, "other"));
        } else if (!names.isEmpty()) {
            lines.add("  " + label + ": " + String.join(", ", names));
        }
    }
}
