/** Shared by all commands: terminal, exit statuses, signals, and quoting. */
package dev.drydock.cli.terminal;
