package dev.drydock.course.grade;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One check of a rubric. It earns all of its points or none.
 *
 * @param number such as {@code 2.3}
 * @param rule what must be true, in words for the student
 * @param needs names of earlier checks that must pass first
 * @param laws the laws that it is about; empty for all
 * @param members sizes of the groups
 * @param options of the protocol, as in a script
 * @param optional true if its part is
 * @param extra true if it is optional, and Gradescope adds its points to the score
 */
public record Check(
        String number,
        String name,
        BigDecimal points,
        String rule,
        List<String> needs,
        List<String> laws,
        List<Integer> members,
        List<String> options,
        boolean optional,
        boolean extra,
        Visibility visibility,
        Method method) {
    private static final int LONGEST_STEM = 40;

    /** When Gradescope shows a check to students, the earliest first. Their reports have only the visible ones. */
    public enum Visibility {
        VISIBLE,
        AFTER_DUE_DATE,
        AFTER_PUBLISHED,
        HIDDEN;

        /** Returns Gradescope's word for it, which the rubric uses too. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the name of the file of its script, without an ending. */
    public String stem() {
        String words = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
        int end = words.length() <= LONGEST_STEM ? words.length() : Math.max(0, words.lastIndexOf('-', LONGEST_STEM));
        return (number + "-" + words.substring(0, end)).replace("--", "-").replaceFirst("-$", "");
    }

    /** Returns its number and name. */
    public String label() {
        return number + " " + name;
    }

    /** Returns the scenario or script that it reads, as the rubric names it. */
    public Optional<String> file() {
        return switch (method) {
            case Method.Scenario scenario -> Optional.of(scenario.file());
            case Method.Script script -> Optional.of(script.file());
            default -> Optional.empty();
        };
    }
}
