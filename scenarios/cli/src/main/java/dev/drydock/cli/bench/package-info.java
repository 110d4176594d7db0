/** The command {@code bench}: runs benchmarks, and compares those of two builds. */
package dev.drydock.cli.bench;
