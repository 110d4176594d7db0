/** The command line. Results are printed to standard output, progress and errors to standard error. */
package dev.drydock.cli;
