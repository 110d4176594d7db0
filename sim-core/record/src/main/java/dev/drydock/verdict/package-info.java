/**
 * Decides what a record shows: whether a bound holds, whether a run passes, and which variant is better. Every command,
 * JUnit and the page ask these classes; {@code report} puts their answers into words.
 */
package dev.drydock.verdict;
