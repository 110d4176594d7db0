/** Finds what differs between the folders of two runs, and prints their comparison: for {@code compare}, a repetition and {@code --watch}. */
package dev.drydock.cli.stored;
