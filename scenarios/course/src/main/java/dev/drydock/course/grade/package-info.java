/**
 * The file of points, and what a submission has earned. The grader knows no protocol.
 *
 * <p>{@code submission} finds and compiles a student's files, {@code examine} runs one check on them, and {@code session}
 * runs all checks, in a child JVM. {@code results} has the outputs.
 */
package dev.drydock.course.grade;
