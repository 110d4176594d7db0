/** Limits of the model, with the conditions under which they could change an answer, and the real systems that it follows. */
package dev.drydock.scenario.limit;
