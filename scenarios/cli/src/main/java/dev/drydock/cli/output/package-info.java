/** Writes the single files that options name, without destroying a file of the user's. */
package dev.drydock.cli.output;
