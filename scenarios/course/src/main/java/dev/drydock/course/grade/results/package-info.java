/** Turns grades into feedback, tables and JSON, and makes the files that Gradescope takes. */
package dev.drydock.course.grade.results;
