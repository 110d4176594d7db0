/**
 * Checks the history of a long trial while it runs. {@link dev.drydock.check.running.RunningLinearizability} passes the
 * operations to a window for each key, which puts them in order and forgets the early ones.
 */
package dev.drydock.check.running;
