package dev.drydock.course.grade;

import java.util.List;

/** The provider of a lab that tries out a student's code once, before all checks. */
public interface Inspecting {
    /**
     * Returns warnings for the student, each a sentence.
     *
     * @param onStep must be called before each step of the student's code
     * @throws dev.drydock.protocol.InputException if the code is refused; the message is for the student
     */
    List<String> inspect(Runnable onStep);
}
