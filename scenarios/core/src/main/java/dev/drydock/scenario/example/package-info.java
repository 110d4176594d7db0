/** Protocols to learn from, for scripts and {@code drydock explore}. They serve no clients, so scenarios cannot use them. */
package dev.drydock.scenario.example;
