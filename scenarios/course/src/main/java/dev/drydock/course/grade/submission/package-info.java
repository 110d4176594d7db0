/**
 * Finds the files that a student has handed in, and builds them.
 *
 * <p>A {@code Roster} has a {@code HandIn} for each student. That is unpacked into its {@code Contents}, of which a
 * {@code Selection} makes the {@code Submission} for the {@code Build}.
 */
package dev.drydock.course.grade.submission;
