package dev.drydock.course.grade;

import java.util.Optional;

/**
 * What the provider of a lab can say about its options without a student's classes. With it, a wrong rubric is refused
 * before any submission is graded.
 *
 * @param <O> the options
 */
public interface LabOptions<O extends Record> {
    /** Throws an {@link dev.drydock.protocol.InputException} if no submission could run with these options */
    void checkOptions(O options);

    /** Returns the option that a law needs, such as {@code rules=all}, if these options keep it from checking anything. */
    Optional<String> lackingFor(String law, O options);
}
