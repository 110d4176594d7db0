/** The command {@code place}. */
package dev.drydock.cli.place;
