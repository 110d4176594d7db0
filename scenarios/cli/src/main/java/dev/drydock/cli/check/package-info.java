/** The command {@code check}: checks client histories recorded by any program. */
package dev.drydock.cli.check;
