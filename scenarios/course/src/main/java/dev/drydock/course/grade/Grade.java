package dev.drydock.course.grade;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What one submission has earned.
 *
 * @param name of the submission
 * @param build whether its files were found and compiled; if so, the reason names them
 * @param plugin the folder of its classes; empty for a program
 * @param program the folder in which its program runs; empty for Java sources
 * @param marks one for each check that was chosen, in order
 */
public record Grade(
        Points points,
        String name,
        Origin origin,
        Outcome build,
        Optional<Path> plugin,
        Optional<Path> program,
        List<Mark> marks) {
    /**
     * Whose work it is, and which of their files count.
     *
     * @param graded the files that the rubric asks for, as the student knows them; empty if one is missing
     * @param ignored other copies of them, and archives that were not opened, each with the reason
     */
    public record Origin(Author author, List<String> graded, List<String> ignored) {}

    /**
     * A check, how it came out, and where its script is saved.
     *
     * @param counts false if it ran only because a chosen check needs it
     * @param unmetNeed the check that did not pass, if this one was not run for that reason
     */
    public record Mark(Check check, Outcome outcome, Optional<Path> script, boolean counts, Optional<Check> unmetNeed) {
        public Mark(Check check, Outcome outcome, Optional<Path> script) {
            this(check, outcome, script, true, Optional.empty());
        }

        /** Returns the mark of a check that is not run, because one that it needs did not pass. */
        public static Mark needing(Check check, Check need) {
            return new Mark(
                    check, Outcome.notRun("It needs " + need.label() + "."), Optional.empty(), true, Optional.of(need));
        }

        public Mark withOutcome(Outcome other) {
            return new Mark(check, other, script, counts, unmetNeed);
        }

        public BigDecimal possible() {
            return counts ? check.points() : BigDecimal.ZERO;
        }

        public BigDecimal earned() {
            return outcome.isPassed() ? possible() : BigDecimal.ZERO;
        }
    }

    /** Points that were earned, of those that were possible. */
    public record Score(BigDecimal earned, BigDecimal possible) {
        public static Score of(List<Mark> marks) {
            return new Score(
                    marks.stream().map(Mark::earned).reduce(BigDecimal.ZERO, BigDecimal::add),
                    marks.stream().map(Mark::possible).reduce(BigDecimal.ZERO, BigDecimal::add));
        }

        /** Returns a number of points without needless zeros. */
        public static String text(BigDecimal points) {
            return points.stripTrailingZeros().toPlainString();
        }

        /** Returns words such as {@code 7 of 10}. */
        public String text() {
            return text(earned) + " of " + text(possible);
        }
    }

    public Grade {
        marks = List.copyOf(marks);
    }

    /** Returns it with points only for these checks. */
    public Grade counting(List<Check> chosen) {
        List<Mark> counted = marks.stream()
                .map(mark -> new Mark(
                        mark.check(), mark.outcome(), mark.script(), chosen.contains(mark.check()), mark.unmetNeed()))
                .toList();
        return new Grade(points, name, origin, build, plugin, program, counted);
    }

    /** Returns it without the checks that are hidden from students. */
    public Grade visible() {
        List<Mark> visible = marks.stream()
                .filter(mark -> mark.check().visibility() == Check.Visibility.VISIBLE)
                .toList();
        return new Grade(points, name, origin, build, plugin, program, visible);
    }

    /** Returns the points of the optional parts that are extra credit. */
    public Score extra() {
        return Score.of(marks.stream().filter(mark -> mark.check().extra()).toList());
    }

    /** Returns the marks of a part; empty if none of its checks was chosen. */
    public List<Mark> of(Points.Part part) {
        return marks.stream()
                .filter(mark -> part.checks().contains(mark.check()))
                .toList();
    }

    /** Returns the marks of the optional parts, or of all others. */
    public List<Mark> marks(boolean optional) {
        return marks.stream()
                .filter(mark -> mark.check().optional() == optional)
                .toList();
    }

    /** Returns the total, without the optional parts. */
    public Score total() {
        return Score.of(marks(false));
    }

    /** Returns true if it was built and every check outside the optional parts has passed. */
    public boolean isFull() {
        return build.isPassed()
                && marks(false).stream().allMatch(mark -> mark.outcome().isPassed());
    }
}
