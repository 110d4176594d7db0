/** How many bugs the grader of the Raft lab catches, measured with mutants of correct solutions. */
package dev.drydock.bench.grading;
