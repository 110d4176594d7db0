package dev.drydock.course.grade;

/**
 * The student or team behind a submission, as far as the names of its files show.
 *
 * @param id the learning platform's, or else the name
 * @param late true if the platform marks the submission as late, which only Canvas does
 */
public record Author(String id, String name, boolean late) {
    /** Returns an author without an id from a learning platform. */
    public static Author named(String name) {
        return new Author(name, name, false);
    }
}
