/** Sets two stored runs side by side: a repetition beside its original, and the runs of {@code compare RUN_A RUN_B}. */
package dev.drydock.cli.stored;
