/** The command {@code play}: steps through a protocol in the terminal. */
package dev.drydock.cli.play;
