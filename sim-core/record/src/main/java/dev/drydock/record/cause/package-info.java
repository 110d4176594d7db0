/**
 * Causes as values. One table for each model declares its kinds of causes, for simulated and live runs alike. A model only
 * chooses a kind and gives it arguments; the words are all here.
 */
package dev.drydock.record.cause;
