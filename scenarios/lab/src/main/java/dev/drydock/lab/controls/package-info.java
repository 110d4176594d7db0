/** Chooses the keys of a scenario that get sliders in the page, and writes their values into its text. */
package dev.drydock.lab.controls;
