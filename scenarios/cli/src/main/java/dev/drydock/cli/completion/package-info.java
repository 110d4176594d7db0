/** Completion scripts for shells, generated from the program's commands and options. */
package dev.drydock.cli.completion;
