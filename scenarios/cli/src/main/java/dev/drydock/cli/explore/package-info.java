/** {@code drydock explore}: searches the schedules of a protocol, all of them or random ones, and words the answer. */
package dev.drydock.cli.explore;
