/** {@code drydock view}: the lab page, served to this machine only, with the JVM behind its player. */
package dev.drydock.cli.view;
