/**
 * The rubric, and what a submission has earned. The grader knows no protocol.
 *
 * <p>{@code submission} finds and compiles a student's files, {@code examine} runs one check on them, and {@code session}
 * runs all checks, in a child JVM. {@code results} has the outputs.
 *
 * <p>{@code submission.Export} sorts a class's files by student, and {@code submission.Selection} chooses the file to
 * grade. {@code session.Grader} orders the checks, and {@code session.ChildExaminer} keeps the child JVM, in which
 * {@code examine.Examiner} runs each under a {@code Guard}.
 *
 * <p>{@code Points} is the rubric, and {@code Grade} is what one submission has earned.
 */
package dev.drydock.course.grade;
