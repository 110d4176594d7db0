/** Resolves the arguments of commands: scenarios by file or name, recorded runs, policies. */
package dev.drydock.cli.given;
